package io.runink.connector.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.contract.Contract;
import io.runink.spi.connector.FileFormat;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.connector.StagingFile;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.secret.Secrets;
import io.runink.tck.StepSuite;
import io.runink.tck.sharing.Rows;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Reads and writes topics of the shared server as a slice does. */
final class Topics {

    static final KafkaServer SERVER = KafkaServer.shared();
    static final KafkaConnector CONNECTOR = new KafkaConnector();

    private Topics() {}

    /** Returns a network that allows only the URI's host. */
    static Network network(String uri) {
        return host -> {
            int colon = host.indexOf(':');
            if (!uri.startsWith("kafka://" + host + "/")) {
                return Network.NONE.connect(host);
            }
            Socket socket =
                    new Socket(
                            host.substring(0, colon), Integer.parseInt(host.substring(colon + 1)));
            return new Network.Connection() {
                @Override
                public InputStream input() {
                    throw new UnsupportedOperationException("Kafka's clients have their own");
                }

                @Override
                public OutputStream output() {
                    throw new UnsupportedOperationException("Kafka's clients have their own");
                }

                @Override
                public void close() throws IOException {
                    socket.close();
                }
            };
        };
    }

    /** A run's rows and its bookmark. */
    record Run(Rows rows, String bookmark) {

        List<String> all() {
            return rows.all();
        }
    }

    static Secrets password(String value) {
        return new Secrets() {
            @Override
            public byte[] open(String name) {
                return value.getBytes(UTF_8);
            }

            @Override
            public List<String> names() {
                return List.of("password");
            }
        };
    }

    /** Returns the default options plus those given as {@code name=value}. */
    static Map<String, List<String>> options(String... others) {
        Map<String, List<String>> options = new HashMap<>();
        options.put("tls", List.of("off"));
        for (String other : others) {
            int equals = other.indexOf('=');
            options.put(other.substring(0, equals), List.of(other.substring(equals + 1)));
        }
        return options;
    }

    static SourceContext source(
            String uri,
            Contract contract,
            Secrets secrets,
            Map<String, List<String>> options,
            String bookmark) {
        return new SourceContext(
                uri,
                InputStream.nullInputStream(),
                contract,
                Map.of("batch-rows", "100", "split-records", "2", "continuous-records", "3"),
                secrets,
                network(uri),
                options,
                SourceColumns.of(contract),
                bookmark);
    }

    /** Reads from a bookmark. */
    static Run read(String topic, Contract contract, String bookmark, String... options)
            throws IOException {
        SourceContext context =
                source(SERVER.address(topic), contract, Secrets.NONE, options(options), bookmark);
        Rows rows = new Rows(contract.fields().size(), Integer.MAX_VALUE);
        try (SplitSource source = CONNECTOR.splits(context).orElseThrow()) {
            for (int i = 0; i < source.splits(); i++) {
                try (SourceReader reader = source.open(i)) {
                    while (reader.read(rows)) {
                        rows.take();
                    }
                }
            }
            return new Run(rows, source.bookmark());
        }
    }

    static SinkContext sink(String topic, String run, String... options) {
        return sink(SERVER.address(topic), run, Secrets.NONE, options(options));
    }

    static SinkContext sink(
            String uri, String run, Secrets secrets, Map<String, List<String>> options) {
        return new SinkContext(
                run,
                "barn",
                uri,
                OutputStream.nullOutputStream(),
                Map.of(),
                secrets,
                network(uri),
                options,
                FileFormat.NONE,
                Map.of(),
                new MemoryFile());
    }

    private static final class MemoryFile implements StagingFile {
        private byte[] bytes = {};

        @Override
        public void write(long position, byte[] from, int offset, int length) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length, (int) position + length));
            System.arraycopy(from, offset, bytes, (int) position, length);
        }

        @Override
        public void read(long position, byte[] into, int offset, int length) throws IOException {
            if (position + length > bytes.length) {
                throw new EOFException();
            }
            System.arraycopy(bytes, (int) position, into, offset, length);
        }

        @Override
        public void force() {}
    }

    /** Runs the prepare phase. */
    static String prepare(SinkContext context, Contract contract, List<List<@Nullable String>> rows)
            throws IOException {
        try (TwoPhaseWriter writer = CONNECTOR.writer(context);
                BufferAllocator allocator = new RootAllocator();
                VectorSchemaRoot batch =
                        StepSuite.batch(
                                new StepSuite.Table(contract, rows),
                                0,
                                0,
                                rows.size(),
                                allocator)) {
            // Two origin columns follow the data columns.
            VectorSchemaRoot columns =
                    new VectorSchemaRoot(
                            batch.getFieldVectors().subList(0, contract.fields().size()));
            columns.setRowCount(rows.size());
            writer.write(columns);
            return writer.prepare();
        }
    }

    /** Runs the commit phase. */
    static void commit(SinkContext context, String prepared, long token) throws IOException {
        try (SinkCommitter committer = CONNECTOR.committer(context)) {
            committer.commit(prepared, token);
        }
    }
}
