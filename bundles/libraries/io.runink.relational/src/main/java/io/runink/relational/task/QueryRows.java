package io.runink.relational.task;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.Location;
import io.runink.api.error.RuninkException;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.contract.ValueText;
import io.runink.spi.task.TaskResult;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.TimeZone;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects the rows of a query, in the formats that contracts accept. */
final class QueryRows implements Session.Reader {

    private static final DataType BOOLEAN = DataType.parse("boolean");

    private static final Pattern MYSQL_TYPES = Pattern.compile("YEAR|TIMESTAMP|FLOAT.*|DOUBLE.*");

    private final ScriptSyntax syntax;
    private final List<Field> fields;
    private final Location place;
    private final List<String> columns = new ArrayList<>();
    private final List<List<@Nullable String>> rows = new ArrayList<>();
    private long characters;
    private boolean floats;

    QueryRows(ScriptSyntax syntax, List<Field> fields, Location place) {
        this.fields = fields;
        this.syntax = syntax;
        this.place = place;
    }

    @Override
    public long read(ResultSet found) throws SQLException {
        ResultSetMetaData types = found.getMetaData();
        columns.clear();
        rows.clear();
        for (int i = 1; i <= types.getColumnCount(); i++) {
            columns.add(types.getColumnLabel(i));
            floats |=
                    types.getColumnType(i) == Types.REAL
                            && new ColumnNames(fields).find(columns.getLast()) >= 0;
        }
        // MySQL has no boolean type, and a contract does not accept 0 and 1 as booleans.
        List<Boolean> booleans =
                columns.stream()
                        .map(new ColumnNames(fields)::find)
                        .map(it -> it >= 0 && fields.get(it).type().equals(BOOLEAN))
                        .toList();
        while (found.next()) {
            List<@Nullable String> row = new ArrayList<>();
            for (int i = 1; i <= columns.size(); i++) {
                String value = text(syntax, found, i);
                if (booleans.get(i - 1) && ("0".equals(value) || "1".equals(value))) {
                    value = Boolean.toString("1".equals(value));
                }
                characters += value == null ? 0 : value.length();
                row.add(value);
            }
            rows.add(row);
            if (rows.size() > TaskResult.ROWS_MAX || characters > TaskResult.BYTES_MAX) {
                throw new RuninkException(
                        ScriptError.RESULT_TOO_LARGE.at(
                                place,
                                "the final query returns more than %s rows or %s MiB"
                                        .formatted(TaskResult.ROWS_MAX, TaskResult.BYTES_MAX >> 20),
                                "read these rows with a @source in another scenario; any preceding"
                                        + " statements are committed"));
            }
        }
        return rows.size();
    }

    static @Nullable String text(ScriptSyntax syntax, ResultSet row, int column)
            throws SQLException {
        int type = row.getMetaData().getColumnType(column);
        // The drivers report TINYINT(1) as a boolean, and MariaDB's formats a BIT as b'101'.
        if (syntax == ScriptSyntax.MYSQL && (type == Types.BIT || type == Types.BOOLEAN)) {
            long number = row.getLong(column);
            return row.wasNull() ? null : Long.toString(number);
        }
        String name =
                syntax == ScriptSyntax.MYSQL ? row.getMetaData().getColumnTypeName(column) : "";
        if (MYSQL_TYPES.matcher(name).matches()) {
            String value = row.getString(column);
            return value == null ? null : mysqlText(name, value, row, column);
        }
        return switch (type) {
            case Types.BIT, Types.BOOLEAN ->
                    row.getObject(column) instanceof Boolean truth
                            ? truth.toString()
                            : row.getString(column);
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> {
                byte[] bytes = row.getBytes(column);
                yield bytes == null ? null : Base64.getEncoder().encodeToString(bytes);
            }
            case Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> {
                String time = row.getString(column);
                yield time == null ? null : time.replaceFirst(" (\\S+)\\+00$", "T$1Z");
            }
            default -> row.getString(column);
        };
    }

    /** Removes what drivers add to years and whole numbers, and adds the session's time zone. */
    private static String mysqlText(String type, String value, ResultSet row, int column)
            throws SQLException {
        return switch (type) {
            case "YEAR" -> value.replaceFirst("-01-01$", "");
            // MariaDB's driver formats its string in the JVM's zone, which may skip that time.
            case "TIMESTAMP" ->
                    value.startsWith("0000")
                            ? value
                            : row.getTimestamp(
                                            column,
                                            new GregorianCalendar(
                                                    TimeZone.getTimeZone(ZoneOffset.UTC)))
                                    .toInstant()
                                    .toString();
            default ->
                    (type.startsWith("FLOAT") ? ValueText.text(row.getFloat(column)) : value)
                            .replaceFirst("\\.0$", "");
        };
    }

    /**
     * Returns whether the result has a MySQL FLOAT, of which the text protocol sends six digits.
     */
    boolean hasRoundedFloats() {
        return floats && syntax == ScriptSyntax.MYSQL;
    }

    TaskResult result() {
        return new TaskResult.Done(columns, rows);
    }
}
