package io.runink.step.gather;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.tck.StepSuite.Table;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** A database that computes the expected result in SQL. */
final class Oracle implements AutoCloseable {

    private final Connection connection;

    /** The comparable form of each value seen, for the types that have one. Most values recur. */
    private final Map<DataType.Kind, Map<String, String>> converted =
            Map.of(
                    DataType.Kind.TIMESTAMP,
                    new HashMap<>(),
                    DataType.Kind.TIME,
                    new HashMap<>(),
                    DataType.Kind.DECIMAL,
                    new HashMap<>(),
                    DataType.Kind.FLOAT32,
                    new HashMap<>(),
                    DataType.Kind.FLOAT64,
                    new HashMap<>());

    Oracle() throws SQLException {
        connection = DriverManager.getConnection("jdbc:duckdb:");
        run("SET threads = 1");
        run("SET TimeZone = 'UTC'");
    }

    /** Creates a table whose rows are numbered from 1 in {@code n}. */
    Oracle with(String name, Table table) throws SQLException {
        List<Field> fields = table.contract().fields();
        run(
                fields.stream()
                        .map(it ->
                                '"'
                                        + it.name()
                                        + "\" "
                                        + (wide(it.type()) ? decimal(it.type()) : "VARCHAR"))
                        .collect(Collectors.joining(", ", "CREATE TABLE texts (n BIGINT, ", ")")));
        try (DuckDBAppender appender =
                connection.unwrap(DuckDBConnection.class).createAppender("main", "texts")) {
            for (int row = 0; row < table.rows().size(); row++) {
                appender.beginRow();
                appender.append(row + 1L);
                for (int i = 0; i < fields.size(); i++) {
                    String text = table.rows().get(row).get(i);
                    DataType type = fields.get(i).type();
                    if (text == null) {
                        appender.appendNull();
                    } else if (wide(type)) {
                        appender.append(new BigDecimal(text).setScale(type.scale()));
                    } else {
                        appender.append(text);
                    }
                }
                appender.endRow();
            }
        }
        run(
                fields.stream()
                        .map(it -> typed(it.type(), '"' + it.name() + '"'))
                        .collect(
                                Collectors.joining(
                                        ", ",
                                        "CREATE TABLE " + name + " AS SELECT n, ",
                                        " FROM texts")));
        run("DROP TABLE texts");
        return this;
    }

    /** Whether a type has 128 bits, which DuckDB is slow to parse. */
    private static boolean wide(DataType type) {
        return type.kind() == DataType.Kind.DECIMAL && type.precision() > 18;
    }

    private static String decimal(DataType type) {
        return "DECIMAL(" + type.precision() + "," + type.scale() + ")";
    }

    private void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static String typed(DataType type, String column) {
        String sql =
                switch (type.kind()) {
                    case STRING, STRUCT, LIST, MAP, BYTES -> "VARCHAR";
                    case BOOLEAN -> "BOOLEAN";
                    case INT8 -> "TINYINT";
                    case INT16 -> "SMALLINT";
                    case INT32 -> "INTEGER";
                    case INT64 -> "BIGINT";
                    case FLOAT32 -> "FLOAT";
                    case FLOAT64 -> "DOUBLE";
                    case DECIMAL -> decimal(type);
                    case DATE -> "DATE";
                    case TIME -> "TIME";
                    case TIMESTAMP -> "TIMESTAMPTZ";
                };
        return type.kind() == DataType.Kind.BYTES
                ? "from_base64(" + column + ") AS " + column
                : "CAST(" + column + " AS " + sql + ") AS " + column;
    }

    /** Returns the rows of a query as comparable strings of the contract's types. */
    private List<List<@Nullable String>> rows(String sql, Contract contract) throws SQLException {
        List<List<@Nullable String>> rows = new ArrayList<>();
        String columns =
                contract.fields().stream()
                        .map(it -> read(it.type(), '"' + it.name() + '"'))
                        .collect(Collectors.joining(", "));
        try (Statement statement = connection.createStatement();
                ResultSet result =
                        statement.executeQuery("SELECT " + columns + " FROM (" + sql + ")")) {
            while (result.next()) {
                List<@Nullable String> row = new ArrayList<>();
                for (int i = 0; i < contract.fields().size(); i++) {
                    row.add(value(contract.fields().get(i).type(), result, i + 1));
                }
                rows.add(row);
            }
        }
        return rows;
    }

    /** Returns the single number that a query yields. */
    long number(String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            result.next();
            return result.getLong(1);
        }
    }

    private static String read(DataType type, String column) {
        return switch (type.kind()) {
            case TIMESTAMP, TIME -> "epoch_us(" + column + ")";
            case BYTES -> "to_base64(" + column + ")";
            case FLOAT32, FLOAT64, DECIMAL -> column;
            default -> "CAST(" + column + " AS VARCHAR)";
        };
    }

    private static @Nullable String value(DataType type, ResultSet result, int column)
            throws SQLException {
        Object value = result.getObject(column);
        if (value == null) {
            return null;
        }
        return switch (type.kind()) {
            case FLOAT32 -> Float.toString(result.getFloat(column) + 0f);
            case FLOAT64 -> Double.toString(result.getDouble(column) + 0.0);
            case TIMESTAMP, TIME -> Long.toString(result.getLong(column));
            case DECIMAL -> value instanceof BigDecimal it ? it.toPlainString() : value.toString();
            default -> (String) value;
        };
    }

    /** Converts rows to comparable strings: times in microseconds, zero without a sign. */
    private List<List<@Nullable String>> comparable(
            List<List<@Nullable String>> rows, Contract contract) {
        List<List<@Nullable String>> copies = new ArrayList<>();
        rows.forEach(row -> copies.add(new ArrayList<>(row)));
        for (int i = 0; i < contract.fields().size(); i++) {
            DataType type = contract.fields().get(i).type();
            Map<String, String> known = converted.get(type.kind());
            if (known != null) {
                UnaryOperator<String> convert = text -> comparable(text, type);
                for (List<@Nullable String> copy : copies) {
                    String text = copy.get(i);
                    if (text != null) {
                        copy.set(i, known.computeIfAbsent(text, convert));
                    }
                }
            }
        }
        return copies;
    }

    private static String comparable(String text, DataType type) {
        return switch (type.kind()) {
            case TIMESTAMP ->
                    Long.toString(ChronoUnit.MICROS.between(Instant.EPOCH, Instant.parse(text)));
            case TIME -> Long.toString(LocalTime.parse(text).toNanoOfDay() / 1000);
            case DECIMAL -> new BigDecimal(text).toPlainString();
            case FLOAT32 -> Float.toString(Float.parseFloat(text) + 0f);
            case FLOAT64 -> Double.toString(Double.parseDouble(text) + 0.0);
            default -> text;
        };
    }

    /** Compares rows with those of a query, and reports the first difference. */
    void answers(String sql, Contract contract, List<List<@Nullable String>> rows)
            throws SQLException {
        List<List<@Nullable String>> expected = rows(sql, contract);
        List<List<@Nullable String>> actual = comparable(rows, contract);
        for (int row = 0; row < Math.min(expected.size(), actual.size()); row++) {
            if (!actual.get(row).equals(expected.get(row))) {
                throw new AssertionError(
                        "row " + row + " is " + actual.get(row) + ", not " + expected.get(row));
            }
        }
        if (actual.size() != expected.size()) {
            throw new AssertionError(actual.size() + " rows, not " + expected.size());
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
