package io.runink.connector.jdbc.write;

import io.runink.api.contract.DataType;
import io.runink.connector.jdbc.server.Arguments;
import io.runink.relational.SqlError;
import io.runink.relational.ValueKind;
import io.runink.relational.table.Equality;
import io.runink.relational.table.ModeStatements;
import io.runink.relational.table.SchemaPlan;
import io.runink.relational.table.TablePlan;
import io.runink.relational.table.TargetTable;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The SQL of {@code replace}, {@code merge} and {@code history} in MySQL and MariaDB.
 *
 * @param now an expression for the time of the commit
 */
record MysqlSyntax(TablePlan plan, String now) implements ModeStatements.Syntax {

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,38}(\\.[0-9]{1,38})?");

    /** Converts a user's value to SQL that contains none of its text; empty if it is invalid. */
    private static Optional<String> literal(String value, DataType type) {
        Optional<String> text = Optional.of(value);
        try {
            return switch (type.kind()) {
                case STRING ->
                        Optional.of(
                                "_utf8mb4 X'"
                                        + HexFormat.of()
                                                .formatHex(value.getBytes(StandardCharsets.UTF_8))
                                        + "'");
                case INT8, INT16, INT32, INT64, DECIMAL -> text.filter(NUMBER.asMatchPredicate());
                case BOOLEAN -> text.filter(it -> it.matches("(?i)true|false"));
                case DATE -> Optional.of("DATE '" + LocalDate.parse(value) + "'");
                case TIMESTAMP -> Optional.of(timestamp(value));
                default -> Optional.empty();
            };
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the literal for an ISO 8601 date or time, which is in UTC unless it has an offset.
     */
    static String timestamp(String value) {
        LocalDateTime utc = Arguments.localTime(value, ZoneOffset.UTC);
        return "TIMESTAMP '"
                + DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(utc).replace('T', ' ')
                + "'";
    }

    @Override
    public String name(String column) {
        return plan.table().address().name(column);
    }

    /** Uses the index's collation. The writer rejects keys that are equal only under it. */
    @Override
    public String sameKey(String column) {
        return "s." + name(column) + " = t." + name(column);
    }

    @Override
    public String same(List<String> columns) {
        return columns.stream()
                .map(it -> comparison(it).formatted(name(it)))
                .collect(Collectors.joining(" AND "));
    }

    /** Equality would ignore what a collation does, and the sign of zero, which ATAN2 reveals. */
    private String comparison(String column) {
        return switch (form(column)) {
            case TEXT, PADDED, JSON -> "CAST(s.%1$s AS BINARY) <=> CAST(t.%1$s AS BINARY)";
            case FLOAT, DOUBLE -> "s.%1$s <=> t.%1$s AND ATAN2(s.%1$s, -1) <=> ATAN2(t.%1$s, -1)";
            default -> "s.%1$s <=> t.%1$s";
        };
    }

    @Override
    public String assigned() {
        return "t.";
    }

    @Override
    public String updateJoin(String target, String staging, String on, String set, String where) {
        return "UPDATE %s t JOIN %s s ON %s SET %s WHERE %s"
                .formatted(target, staging, on, set, where);
    }

    @Override
    public String delete(String target, String where) {
        return "DELETE t FROM " + target + " t WHERE " + where;
    }

    @Override
    public String next(String time) {
        return time + " + INTERVAL 1 MICROSECOND";
    }

    /** Returns the target's rows with the columns that they will have, for a FROM clause. */
    String rows(StagingTable staging) {
        if (!plan.table().exists()) {
            return "(SELECT * FROM " + staging.sql() + " WHERE 1 = 0)";
        }
        String target = staging.target().qualified();
        SchemaPlan changes = plan.schema();
        StringJoiner select = new StringJoiner(", ", "(SELECT ", " FROM " + target + ")");
        plan.table().names().forEach(it -> select.add(name(it) + " AS " + name(changes.after(it))));
        changes.added().forEach(it -> select.add("NULL AS " + name(it)));
        return plan.alters() ? select.toString() : target;
    }

    /** Returns the kind of an existing column. A new one has no values yet, and counts as text. */
    private ValueKind form(String column) {
        TargetTable.Attribute found = plan.table().columns().get(plan.schema().before(column));
        return found == null ? ValueKind.TEXT : found.column().form();
    }

    /** Returns the condition that a row has the value of one equality of {@code where}. */
    String condition(Equality equality, String alias) {
        String column = equality.column();
        DataType type = plan.shape().columns().get(plan.shape().names().indexOf(column)).type();
        Optional<String> literal = literal(equality.value(), type);
        if (literal.isEmpty()) {
            throw SqlError.OPTION.at(
                    plan.table().address(),
                    "option 'where' of %s has no valid '" + type + "' for column '" + column + "'",
                    "compare a string, exact number, boolean, date or timestamp"
                            + " column with a value of its type");
        }
        String equal = "%1$s <=> %2$s";
        if (type.kind() == DataType.Kind.STRING
                && Set.of(ValueKind.TEXT, ValueKind.PADDED, ValueKind.JSON)
                        .contains(form(column))) {
            equal += " AND CAST(CONVERT(%1$s USING utf8mb4) AS BINARY) = CAST(%2$s AS BINARY)";
        }
        return equal.formatted(alias + "." + name(column), literal.get());
    }

    @Override
    public String partition() {
        return plan.shape().options().where().stream()
                .map(it -> " AND " + condition(it, "t"))
                .collect(Collectors.joining("", "(1 = 1", ")"));
    }
}
