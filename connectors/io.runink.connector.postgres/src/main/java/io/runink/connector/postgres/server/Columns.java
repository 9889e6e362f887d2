package io.runink.connector.postgres.server;

import io.runink.relational.Column;
import io.runink.relational.ContractTypes;
import io.runink.relational.ValueKind;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes the columns of tables, views and queries. */
public final class Columns {
    private Columns() {}

    /** Returns the columns of a table or view, even if the user may read only some of them. */
    public static List<Column> ofTable(Connection connection, String table) throws SQLException {
        // For columns that belong to a table, the driver would run a slow query on the catalog.
        String select = "TABLE " + table + " UNION ALL TABLE " + table;
        try (PreparedStatement statement = connection.prepareStatement(select)) {
            return of(statement.getMetaData());
        }
    }

    /** Returns the columns of a user's query, in which a question mark is an operator. */
    public static List<Column> ofQuery(Connection connection, String nested) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet none =
                        statement.executeQuery("SELECT * FROM " + nested + " AS q LIMIT 0")) {
            return of(none.getMetaData());
        }
    }

    private static List<Column> of(@Nullable ResultSetMetaData found) throws SQLException {
        List<Column> columns = new ArrayList<>();
        for (int i = 1; found != null && i <= found.getColumnCount(); i++) {
            columns.add(
                    of(
                            found.getColumnLabel(i),
                            found.getColumnTypeName(i),
                            found.getColumnType(i),
                            found.getPrecision(i),
                            found.getScale(i)));
        }
        return columns;
    }

    /** Returns whether the type considers some different values equal, such as 1.0 and 1.00. */
    public static boolean lenient(Column column) {
        return switch (column.type()) {
            case "citext", "interval", "jsonb", "float4", "float8" -> true;
            case "numeric" -> column.precision() == 0;
            // The driver qualifies a type that is outside the search path.
            default -> column.type().endsWith(".\"citext\"");
        };
    }

    public static Column of(String name, String type, int kind, int precision, int scale) {
        String contractType = contractType(type, precision, scale);
        return new Column(name, type, kind, precision, scale, false, form(type), contractType);
    }

    private static String contractType(String type, int precision, int scale) {
        return switch (type) {
            case "bool" -> "boolean";
            case "int2", "smallserial" -> "int16";
            case "int4", "serial" -> "int32";
            case "int8", "bigserial", "oid" -> "int64";
            case "float4" -> "float32";
            case "float8" -> "float64";
            case "numeric" -> ContractTypes.decimal(precision, scale);
            case "date", "time" -> type;
            case "timestamp", "timestamptz" -> "timestamp";
            case "bytea" -> "bytes";
            default -> "string";
        };
    }

    private static ValueKind form(String type) {
        return switch (type) {
            case "text", "varchar", "bpchar", "citext" -> ValueKind.TEXT;
            case "bool" -> ValueKind.BOOLEAN;
            case "int2", "int4", "int8", "serial", "bigserial", "smallserial" -> ValueKind.WHOLE;
            case "numeric" -> ValueKind.DECIMAL;
            case "float4" -> ValueKind.FLOAT;
            case "float8" -> ValueKind.DOUBLE;
            case "date" -> ValueKind.DATE;
            case "time", "timetz" -> ValueKind.TIME;
            case "timestamp" -> ValueKind.LOCAL;
            case "timestamptz" -> ValueKind.INSTANT;
            case "bytea" -> ValueKind.BYTES;
            default -> ValueKind.SPECIAL;
        };
    }
}
