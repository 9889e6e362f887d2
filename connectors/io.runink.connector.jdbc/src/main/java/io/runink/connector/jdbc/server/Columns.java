package io.runink.connector.jdbc.server;

import io.runink.connector.jdbc.dialect.ColumnType;
import io.runink.connector.jdbc.dialect.Dialect;
import io.runink.connector.jdbc.dialect.Sql;
import io.runink.relational.Column;
import io.runink.relational.Connections;
import io.runink.relational.ContractTypes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Describes the columns of tables, views and queries. */
public final class Columns {

    /** The invisible primary key that MySQL can add to a table. It contains no user data. */
    public static final String GENERATED_KEY = "my_row_id";

    /** The length of {@code 2026-01-31 09:30:00}, and the length that drivers report for a time. */
    private static final int LOCAL_LENGTH = 19;

    private static final int TIME_LENGTH = 10;

    private Columns() {}

    /** Returns the columns of a query with parameter markers. */
    public static List<Column> of(
            Connection connection, Dialect dialect, String from, List<Object> arguments)
            throws SQLException {
        return selected(connection, dialect, "SELECT * FROM " + from, arguments);
    }

    /**
     * Returns the columns of a table or view, followed by its invisible columns.
     *
     * @param generatedKey whether to include {@link #GENERATED_KEY}
     */
    public static List<Column> withInvisible(
            Connection connection, DatasetUri table, boolean generatedKey) throws SQLException {
        StringBuilder select = new StringBuilder("SELECT *");
        for (List<String> row : table.rows(connection, Sql.INVISIBLE, table.table())) {
            String name = row.getFirst();
            if (generatedKey || !name.equals(GENERATED_KEY)) {
                select.append(", ").append(table.dialect().name(name));
            }
        }
        return selected(connection, table.dialect(), select + " FROM " + table.sql(), List.of());
    }

    private static List<Column> selected(
            Connection connection, Dialect dialect, String select, List<Object> arguments)
            throws SQLException {
        List<Column> columns = new ArrayList<>();
        String none = select + " WHERE 1 = 0";
        try (PreparedStatement statement = Connections.prepare(connection, none, arguments);
                ResultSet rows = statement.executeQuery()) {
            ResultSetMetaData found = rows.getMetaData();
            for (int i = 1; i <= found.getColumnCount(); i++) {
                columns.add(of(found, i, dialect));
            }
        }
        return columns;
    }

    private static Column of(ResultSetMetaData found, int i, Dialect dialect) throws SQLException {
        int precision = found.getPrecision(i);
        ColumnType type = dialect.type(found.getColumnTypeName(i), precision);
        int scale =
                switch (type.form()) {
                    case LOCAL, INSTANT -> fraction(found.getScale(i), precision, LOCAL_LENGTH);
                    case TIME -> fraction(found.getScale(i), precision, TIME_LENGTH);
                    default -> found.getScale(i);
                };
        return new Column(
                found.getColumnLabel(i),
                found.getColumnTypeName(i),
                found.getColumnType(i),
                precision,
                scale,
                found.isNullable(i) == ResultSetMetaData.columnNoNulls,
                type.form(),
                contractType(type.contract(), precision, scale));
    }

    /** Returns the fractional digits. Drivers report them as the scale or in the text length. */
    private static int fraction(int scale, int precision, int length) {
        return scale > 0 ? scale : Math.max(0, precision - length - 1);
    }

    private static String contractType(String type, int precision, int scale) {
        if (type.equals(ColumnType.NUMBER) && scale == 0 && precision > 0 && precision < 19) {
            return precision < 10 ? "int32" : "int64";
        }
        boolean exact = type.equals("decimal") || type.equals(ColumnType.NUMBER);
        return exact ? ContractTypes.decimal(precision, scale) : type;
    }
}
