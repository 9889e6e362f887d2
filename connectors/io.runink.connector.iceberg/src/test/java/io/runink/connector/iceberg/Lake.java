package io.runink.connector.iceberg;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.connector.parquet.ParquetConnector;
import io.runink.connector.s3.ObjectStore;
import io.runink.connector.s3.S3Connector;
import io.runink.spi.connector.NeededConnector;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.contract.NestedTypes;
import io.runink.spi.secret.Secrets;
import io.runink.tck.ConnectorSuite;
import io.runink.tck.sharing.TypedRows;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Reads and writes tables as a slice does. */
final class Lake {

    static final CatalogServer SERVER = CatalogServer.shared();

    private static final int BATCH_ROWS = 4_096;

    private static final IcebergConnector CONNECTOR = new IcebergConnector();

    private Lake() {}

    /** Returns the default options plus those given as {@code name=value}. */
    static Map<String, List<String>> options(String... others) {
        Map<String, List<String>> options = new HashMap<>();
        options.put("tls", List.of("off"));
        options.put("store", List.of("127.0.0.1:" + ObjectStore.shared().port()));
        for (String other : others) {
            int equals = other.indexOf('=');
            options.put(other.substring(0, equals), List.of(other.substring(equals + 1)));
        }
        return options;
    }

    /** Secrets by their names. */
    static Secrets secrets(Map<String, String> values) {
        return new Secrets() {
            @Override
            public byte[] open(String name) {
                return values.getOrDefault(name, "").getBytes(UTF_8);
            }

            @Override
            public List<String> names() {
                return values.keySet().stream().sorted().toList();
            }
        };
    }

    static Map<String, NeededConnector> needed() {
        return Map.of(
                "parquet", new NeededConnector(new ParquetConnector(), Map.of()),
                "s3", new NeededConnector(new S3Connector(), Map.of()));
    }

    static SourceContext source(
            String uri,
            Contract contract,
            Secrets secrets,
            String bookmark,
            Map<String, List<String>> options) {
        return new SourceContext(
                uri,
                InputStream.nullInputStream(),
                contract,
                Map.of(),
                secrets,
                Network.NONE,
                options,
                SourceColumns.of(contract),
                bookmark,
                io.runink.spi.connector.FileFormat.NONE,
                needed());
    }

    /** A run's rows and its bookmark. */
    record Run(List<String> rows, String bookmark) {}

    /** Reads a table; values are separated by bars, with {@code -} for null. */
    static Run read(String table, Contract contract, String bookmark, String... options)
            throws IOException {
        SourceContext context =
                source(
                        SERVER.address("sales." + table),
                        contract,
                        Secrets.NONE,
                        bookmark,
                        options(options));
        List<String> rows = new ArrayList<>();
        try (SplitSource source = CONNECTOR.splits(context).orElseThrow()) {
            for (int split = 0; split < source.splits(); split++) {
                try (SourceReader reader = source.open(split)) {
                    ConnectorSuite.readAll(reader, contract, 1_000)
                            .rows()
                            .forEach(it -> rows.add(text(it.values())));
                }
            }
            return new Run(rows, source.bookmark());
        }
    }

    static String text(List<@Nullable String> row) {
        return row.stream().map(it -> it == null ? "-" : it).collect(Collectors.joining("|"));
    }

    /** Returns the catalog listing, keyed by column name. */
    static List<Map<String, @Nullable String>> catalogue(String name, Contract columns)
            throws IOException {
        SourceContext context = source(SERVER.address(name), columns, Secrets.NONE, "", options());
        List<Map<String, @Nullable String>> found = new ArrayList<>();
        try (SourceReader reader = CONNECTOR.catalogue(context)) {
            for (ConnectorSuite.Row row : ConnectorSuite.readAll(reader, columns, 1_000).rows()) {
                Map<String, @Nullable String> values = new HashMap<>();
                for (int i = 0; i < columns.fields().size(); i++) {
                    values.put(columns.fields().get(i).name(), row.values().get(i));
                }
                found.add(values);
            }
        }
        return found;
    }

    static SinkContext sink(
            String table, String run, Map<String, String> settings, String... options) {
        return new SinkContext(
                run,
                "barn",
                SERVER.address("sales." + table),
                OutputStream.nullOutputStream(),
                settings,
                Secrets.NONE,
                Network.NONE,
                options(options),
                io.runink.spi.connector.FileFormat.NONE,
                needed());
    }

    /** Runs the prepare phase and returns its result. */
    static String prepare(SinkContext context, Contract contract, List<List<@Nullable String>> rows)
            throws IOException {
        try (TwoPhaseWriter writer = CONNECTOR.writer(context)) {
            batches(contract, rows, writer::write);
            return writer.prepare();
        }
    }

    /** A receiver of batches. */
    interface Batches {
        void accept(VectorSchemaRoot batch) throws IOException;
    }

    /** Converts rows to batches, of which there is at least one. */
    static void batches(Contract contract, List<List<@Nullable String>> rows, Batches receiver)
            throws IOException {
        try (BufferAllocator allocator = new RootAllocator()) {
            for (int from = 0; from == 0 || from < rows.size(); from += BATCH_ROWS) {
                List<List<@Nullable String>> some =
                        rows.subList(from, Math.min(rows.size(), from + BATCH_ROWS));
                List<FieldVector> columns = new ArrayList<>();
                for (int i = 0; i < contract.fields().size(); i++) {
                    columns.add(column(contract.fields().get(i), i, some, allocator));
                }
                try (VectorSchemaRoot root = new VectorSchemaRoot(columns)) {
                    root.setRowCount(some.size());
                    receiver.accept(root);
                }
            }
        }
    }

    private static FieldVector column(
            Field field, int place, List<List<@Nullable String>> rows, BufferAllocator allocator) {
        FieldVector typed = TypedRows.column(field, place, rows, allocator);
        if (!field.type().nested()) {
            return typed;
        }
        try (typed) {
            return NestedTypes.attach(typed, field.type());
        }
    }

    /** Runs the commit phase. */
    static void commit(SinkContext context, String prepared, long token) throws IOException {
        try (SinkCommitter committer = CONNECTOR.committer(context)) {
            committer.commit(prepared, token);
        }
    }

    /** Parses rows of bar-separated values, with {@code -} for null. */
    static List<List<@Nullable String>> rows(String... rows) {
        List<List<@Nullable String>> all = new ArrayList<>();
        for (String row : rows) {
            List<@Nullable String> values = new ArrayList<>();
            for (String value : row.split("\\|", -1)) {
                values.add(value.equals("-") ? null : value);
            }
            all.add(values);
        }
        return all;
    }
}
