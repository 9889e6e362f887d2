package io.runink.spi.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.spi.connector.FileFormat;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SinkWriter;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.contract.NestedTypes;
import io.runink.spi.secret.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.FieldType;
import org.apache.arrow.vector.types.pojo.Schema;
import org.junit.jupiter.api.Test;

final class FileWriterTest {
    /** Accepts files, but refuses to list them. */
    private static final class WriteOnly implements Storage {
        @Override
        public void list(String prefix, Consumer<StoredFile> found) {
            throw new RuninkException(
                    new Problem(
                            "RNK-TEST-001",
                            ErrorType.USER,
                            ExitStatus.BAD_INPUT,
                            null,
                            "listing is denied",
                            "allow it"));
        }

        @Override
        public byte[] read(StoredFile file, long from, int length) {
            throw new AssertionError("no file was listed");
        }

        @Override
        public StagedFile stage(SinkFile file) throws IOException {
            throw new IOException("the layout has been chosen");
        }

        @Override
        public void close() {}
    }

    private static final class Parquet implements FileFormat {
        @Override
        public String scheme() {
            return "parquet";
        }

        @Override
        public SourceReader source(
                String uri, InputStream input, Contract contract, SourceColumns columns) {
            throw new AssertionError("no file was listed");
        }

        @Override
        public SinkWriter sink(String uri, OutputStream output) {
            throw new AssertionError("no file was staged");
        }
    }

    @Test
    void anUnknownLayoutOfNestedColumnsIsReported() throws IOException {
        StorageConnector connector =
                new StorageConnector() {
                    @Override
                    protected Storage storage(StorageContext context) {
                        return new WriteOnly();
                    }

                    @Override
                    public String scheme() {
                        return "memory";
                    }
                };
        SinkContext sink =
                new SinkContext(
                        "r1",
                        "barn",
                        "memory://host:1/lake/",
                        OutputStream.nullOutputStream(),
                        Map.of(),
                        Secrets.NONE,
                        Network.NONE,
                        Map.of("mode", List.of("append")),
                        new Parquet());
        FieldType nested =
                new FieldType(
                        true,
                        ArrowType.Utf8.INSTANCE,
                        null,
                        Map.of(NestedTypes.KEY, "list<string>"));
        Schema schema = new Schema(List.of(new Field("tags", nested, null)));

        try (TwoPhaseWriter writer = connector.writer(sink);
                RootAllocator allocator = new RootAllocator();
                VectorSchemaRoot rows = VectorSchemaRoot.create(schema, allocator)) {
            assertThatThrownBy(() -> writer.write(rows)).hasMessage("the layout has been chosen");
            assertThat(writer.warnings())
                    .singleElement()
                    .asString()
                    .contains("listing is denied", "nested=");
        }
    }
}
