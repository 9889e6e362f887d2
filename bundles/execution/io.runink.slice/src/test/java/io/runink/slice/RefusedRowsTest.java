package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows that a sink's system cannot store are rejected, and the others are written. */
final class RefusedRowsTest {

    private static final Contract ITEM =
            Fixture.contract(
                    "Item",
                    List.of(
                            Fixture.field("id", "int64", false, null, null),
                            Fixture.field("name", "string", false, null, null)),
                    List.of());

    @TempDir Path folder;

    /** A system whose names have three letters. */
    private static final class Shelf implements Connector {

        private final List<String> names = new ArrayList<>();

        @Override
        public String scheme() {
            return "shelf";
        }

        @Override
        public TwoPhaseWriter writer(SinkContext context) {
            return new TwoPhaseWriter() {
                @Override
                public void write(VectorSchemaRoot rows) {
                    writeFitting(
                            rows,
                            (_, _, _) -> {
                                throw new IllegalStateException("nobody takes the row");
                            });
                }

                @Override
                public void writeFitting(VectorSchemaRoot rows, Refusals refused) {
                    VarCharVector texts = (VarCharVector) rows.getVector("name");
                    for (int row = 0; row < rows.getRowCount(); row++) {
                        if (texts.getValueLength(row) > 3) {
                            refused.add(row, 1, "at most 3 characters");
                        } else {
                            names.add(String.valueOf(texts.getObject(row)));
                        }
                    }
                }

                @Override
                public String prepare() {
                    return "";
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public SinkCommitter committer(SinkContext context) {
            return new SinkCommitter() {
                @Override
                public void commit(String prepared, long token) {}

                @Override
                public void abort() {}

                @Override
                public void close() {}
            };
        }
    }

    private TestPipeline pipeline(Shelf shelf) throws Exception {
        return new TestPipeline(folder)
                .contract(ITEM)
                .with(it -> it.withConnector(shelf))
                .source(
                        "in",
                        "Item",
                        true,
                        "{\"id\":1,\"name\":\"one\"}",
                        "{\"id\":2,\"name\":\"three\"}",
                        "{\"id\":3,\"name\":\"two\"}",
                        "{\"id\":\"x\",\"name\":\"ten\"}")
                .remoteSink("shelf", "shelf://db:5000/names", "Item")
                .sink("file", "Item")
                .edge("in", "shelf", "Item")
                .edge("in", "file", "Item");
    }

    private static void check(TestPipeline ran, Shelf shelf) throws Exception {
        assertThat(shelf.names).containsExactly("one", "two");
        assertThat(ran.lines("file")).hasSize(3);
        assertThat(ran.figures("shelf")).containsExactly(3L, 2L, 1L, 0L);
        assertThat(ran.faults()).isEmpty();
        assertThat(ran.lines("dlq"))
                .hasSize(2)
                .anySatisfy(it ->
                        assertThat(it)
                                .contains(
                                        "\"line\":2,\"step\":\"shelf\"",
                                        "\"rule\":\"name.storable\"",
                                        "\"expected\":\"at most 3 characters\"",
                                        "\"actual\":\"three\""));
    }

    @Test
    void theQueueIsInAnotherSlice() throws Exception {
        Shelf shelf = new Shelf();
        check(pipeline(shelf).run(), shelf);
    }

    @Test
    void theQueueIsInTheSameSlice() throws Exception {
        Shelf shelf = new Shelf();
        check(pipeline(shelf).together("all", "in", "shelf", "file", "dlq").run(), shelf);
    }
}
