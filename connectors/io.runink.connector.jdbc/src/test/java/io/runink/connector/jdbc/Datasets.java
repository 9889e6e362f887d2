package io.runink.connector.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.Problem;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.contract.Lexemes;
import io.runink.spi.contract.TextColumn;
import io.runink.spi.contract.TypedColumns;
import io.runink.spi.contract.ValueText;
import io.runink.spi.secret.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes tables through a connector, as a slice does.
 *
 * @param addresses maps table names to URIs
 */
record Datasets(Connector connector, UnaryOperator<String> addresses) {

    static final MariadbServer SERVER = MariadbServer.shared();

    /** Two drivers that differ in value conversion and error reporting. */
    static final List<Datasets> BOTH =
            List.of(new Datasets(new MariadbConnector()), new Datasets(new MysqlConnector()));

    /** Uses the shared server. */
    private Datasets(Connector connector) {
        this(connector, table -> SERVER.address(connector.scheme(), table));
    }

    String address(String table) {
        return addresses.apply(table);
    }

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
        options.put("user", List.of(MariadbServer.USER));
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
                Map.of("batch-rows", "100"),
                password(MariadbServer.PASSWORD),
                Network.NONE,
                options,
                SourceColumns.of(contract),
                bookmark);
    }

    /** The rows of a table, by a single reader. */
    List<String> read(String table, Contract contract, String... options) throws IOException {
        SourceContext context = source(address(table), contract, options(options), "");
        try (SourceReader reader = connector.source(context)) {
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

    SinkContext sink(String table, String run, String... options) {
        return new SinkContext(
                run,
                "barn",
                address(table),
                OutputStream.nullOutputStream(),
                Map.of(),
                password(MariadbServer.PASSWORD),
                Network.NONE,
                options(options));
    }

    /** Runs the prepare phase and returns its result. */
    String prepare(SinkContext context, Contract contract, List<List<@Nullable String>> rows)
            throws IOException {
        try (TwoPhaseWriter writer = connector.writer(context)) {
            write(writer, contract, rows);
            return writer.prepare();
        }
    }

    static void write(TwoPhaseWriter writer, Contract contract, List<List<@Nullable String>> rows)
            throws IOException {
        write(rows, contract, writer::write);
    }

    /** Writes a batch. */
    interface Target {
        void write(VectorSchemaRoot rows) throws IOException;
    }

    static void write(List<List<@Nullable String>> rows, Contract contract, Target target)
            throws IOException {
        try (BufferAllocator allocator = new RootAllocator()) {
            List<FieldVector> columns = new ArrayList<>();
            for (int i = 0; i < contract.fields().size(); i++) {
                columns.add(column(contract.fields().get(i), i, rows, allocator));
            }
            try (VectorSchemaRoot root = new VectorSchemaRoot(columns)) {
                root.setRowCount(rows.size());
                target.write(root);
            }
        }
    }

    private static FieldVector column(
            Field field, int place, List<List<@Nullable String>> rows, BufferAllocator allocator) {
        FieldVector typed = TypedColumns.field(field.name(), field.type()).createVector(allocator);
        try (VarCharVector lexical = new VarCharVector(field.name(), allocator)) {
            for (int row = 0; row < rows.size(); row++) {
                String value = rows.get(row).get(place);
                if (value != null) {
                    lexical.setSafe(row, value.getBytes(UTF_8));
                }
            }
            lexical.setValueCount(rows.size());
            TextColumn text = new TextColumn();
            text.load(lexical, rows.size());
            TypedColumns.cast(text, Lexemes.of(field.type()), typed);
        }
        for (int row = 0; row < rows.size(); row++) {
            String value = rows.get(row).get(place);
            // These cannot be parsed from a row, but steps can compute them.
            if (value != null && value.matches("NaN|-?Infinity")) {
                if (typed instanceof Float4Vector numbers) {
                    numbers.set(row, Float.parseFloat(value));
                } else if (typed instanceof Float8Vector numbers) {
                    numbers.set(row, Double.parseDouble(value));
                }
            }
        }
        return typed;
    }

    /** Normalizes values, so that {@code 1.5} and {@code 1.50} compare equal. */
    static List<List<@Nullable String>> normal(
            Contract contract, List<List<@Nullable String>> rows) {
        List<List<@Nullable String>> normal = new ArrayList<>();
        rows.forEach(_ -> normal.add(new ArrayList<>()));
        ValueText text = new ValueText();
        try (BufferAllocator allocator = new RootAllocator()) {
            for (int i = 0; i < contract.fields().size(); i++) {
                try (FieldVector column = column(contract.fields().get(i), i, rows, allocator)) {
                    for (int row = 0; row < rows.size(); row++) {
                        String value = null;
                        if (!column.isNull(row)) {
                            text.load(column, row);
                            value = new String(text.bytes(), 0, text.length(), UTF_8);
                        }
                        normal.get(row).add(value);
                    }
                }
            }
        }
        return normal;
    }

    /** Runs the commit phase. */
    void commit(SinkContext context, String prepared, long token) throws IOException {
        try (SinkCommitter committer = connector.committer(context)) {
            committer.commit(prepared, token);
        }
    }

    /** Prepares and commits. */
    void write(
            SinkContext context, Contract contract, long token, List<List<@Nullable String>> rows)
            throws IOException {
        commit(context, prepare(context, contract, rows), token);
    }

    /** Returns a context that collects the problems passed to one method of its columns. */
    static SourceContext reporting(SourceContext it, String name, List<Problem> problems) {
        SourceColumns columns =
                (SourceColumns)
                        Proxy.newProxyInstance(
                                Datasets.class.getClassLoader(),
                                new Class<?>[] {SourceColumns.class},
                                (_, method, arguments) ->
                                        method.getName().equals(name)
                                                ? problems.add((Problem) arguments[0])
                                                : method.invoke(it.columns(), arguments));
        return new SourceContext(
                it.uri(),
                it.input(),
                it.contract(),
                it.configuration(),
                it.secrets(),
                it.network(),
                it.options(),
                columns,
                it.bookmark());
    }
}
