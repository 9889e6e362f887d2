package io.runink.connector.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.secret.Secrets;
import io.runink.tck.sharing.Rows;
import io.runink.tck.sharing.TypedRows;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads and writes tables of the shared server as a slice does. */
final class Datasets {

    static final PostgresServer SERVER = PostgresServer.shared();
    static final PostgresConnector CONNECTOR = new PostgresConnector();

    private Datasets() {}

    /** Creates a contract from {@code name type} columns; {@code list} and {@code struct} nest. */
    static Contract contract(String... columns) {
        List<Field> fields = new ArrayList<>();
        for (String column : columns) {
            String name = column.substring(0, column.lastIndexOf(' '));
            fields.add(
                    new Field(
                            name,
                            name,
                            type(column.substring(name.length() + 1)),
                            false,
                            null,
                            null));
        }
        return new Contract(
                "Sample", "sample", "1.0.0", "", "Sample", fields, List.of(), null, null, null);
    }

    private static DataType type(String text) {
        DataType string = DataType.of(DataType.Kind.STRING);
        return switch (text) {
            case "list" -> DataType.list(string);
            case "struct" ->
                    DataType.struct(List.of(new Field("a", "a", string, false, null, null)));
            default -> DataType.parse(text);
        };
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
        options.put("user", List.of(PostgresServer.USER));
        options.put("tls", List.of("off"));
        for (String other : others) {
            int equals = other.indexOf('=');
            options.put(other.substring(0, equals), List.of(other.substring(equals + 1)));
        }
        return options;
    }

    static SourceContext source(
            String uri, Contract contract, Map<String, List<String>> options, String bookmark) {
        return new SourceContext(
                uri,
                InputStream.nullInputStream(),
                contract,
                Map.of("batch-rows", "100", "split-blocks", "2"),
                password(PostgresServer.PASSWORD),
                Network.NONE,
                options,
                SourceColumns.of(contract),
                bookmark);
    }

    /** The rows of a table, by a single reader. */
    static List<String> read(String table, Contract contract, String... options)
            throws IOException {
        SourceContext context = source(SERVER.address(table), contract, options(options), "");
        try (SourceReader reader = CONNECTOR.source(context)) {
            return all(reader, contract).all();
        }
    }

    static Rows all(SourceReader reader, Contract contract) throws IOException {
        Rows rows = new Rows(contract.fields().size(), reader.batchRows());
        while (reader.read(rows)) {
            rows.take();
        }
        return rows;
    }

    /** The rows of all splits, in their order. */
    static Rows splits(SplitSource source, Contract contract) throws IOException {
        Rows rows = new Rows(contract.fields().size(), Integer.MAX_VALUE);
        for (int i = 0; i < source.splits(); i++) {
            try (SourceReader reader = source.open(i)) {
                while (reader.read(rows)) {
                    rows.take();
                }
            }
        }
        return rows;
    }

    static SinkContext sink(String table, String run, String... options) {
        return sinkAt(SERVER.address(table), run, options);
    }

    static SinkContext sinkAt(String uri, String run, String... options) {
        return new SinkContext(
                run,
                "barn",
                uri,
                OutputStream.nullOutputStream(),
                Map.of(),
                password(PostgresServer.PASSWORD),
                Network.NONE,
                options(options));
    }

    /** Runs the prepare phase and returns its result. */
    static String prepare(SinkContext context, Contract contract, List<List<@Nullable String>> rows)
            throws IOException {
        try (TwoPhaseWriter writer = CONNECTOR.writer(context)) {
            write(writer, contract, rows);
            return writer.prepare();
        }
    }

    static void write(TwoPhaseWriter writer, Contract contract, List<List<@Nullable String>> rows)
            throws IOException {
        TypedRows.write(rows, contract, writer::write);
    }

    /** Rows from their values, which are separated by bars; {@code -} stands for null. */
    static List<List<@Nullable String>> rows(String... lines) {
        List<List<@Nullable String>> rows = new ArrayList<>();
        for (String line : lines) {
            List<@Nullable String> row = new ArrayList<>();
            for (String value : line.split("\\|", -1)) {
                row.add(value.equals("-") ? null : value);
            }
            rows.add(row);
        }
        return rows;
    }

    /** Runs the commit phase. */
    static void commit(SinkContext context, String prepared, long token) throws IOException {
        try (SinkCommitter committer = CONNECTOR.committer(context)) {
            committer.commit(prepared, token);
        }
    }

    /** Prepares and commits. */
    static void write(
            SinkContext context, Contract contract, long token, List<List<@Nullable String>> rows)
            throws IOException {
        commit(context, prepare(context, contract, rows), token);
    }
}
