package io.runink.connector.jdbc.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.connector.jdbc.dialect.Sql;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.relational.Column;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Detects values that a server would silently alter, even in strict mode.
 *
 * @param characters the maximum length of a string, or 0 if unknown
 * @param bytes the maximum length of a string in UTF-8, or 0 if unknown
 * @param type the column's definition, such as {@code enum('a','b')}
 * @param members the members of an enum or set; empty for other types
 */
record ColumnLimits(Column column, long characters, long bytes, String type, Set<String> members) {

    private static final Pattern MEMBER = Pattern.compile("'((?:[^']|'')*)'");
    private static final Pattern ESCAPE = Pattern.compile("''|\\\\.");

    /** information_schema stores each of these characters as a question mark. */
    private static final Pattern SUPPLEMENTARY = Pattern.compile("[\\x{10000}-\\x{10FFFF}]");

    /** MySQL reads the years 1 to 99 as 2001 to 2069 and 1970 to 1999. */
    private static final Pattern SHORT_YEAR = Pattern.compile("[1-9][0-9]?");

    /** Returns the limits of the given columns, in the same order. */
    static List<ColumnLimits> of(Connection connection, DatasetUri target, List<Column> columns)
            throws SQLException {
        Map<String, List<String>> details = new HashMap<>();
        target.rows(connection, Sql.COLUMNS, target.table())
                .forEach(it -> details.put(it.getFirst(), it));
        return columns.stream()
                .map(it ->
                        details.containsKey(it.name())
                                ? of(it, details.get(it.name()))
                                : new ColumnLimits(it, it.precision(), 0, "", Set.of()))
                .toList();
    }

    private static ColumnLimits of(Column column, List<String> details) {
        String type = details.get(3);
        return new ColumnLimits(
                column,
                Long.parseLong(details.get(1)),
                Long.parseLong(details.get(2)),
                type,
                MEMBER.matcher(type)
                        .results()
                        .map(it -> unescape(it.group(1)))
                        .collect(Collectors.toSet()));
    }

    private static String unescape(String member) {
        return ESCAPE.matcher(member)
                .replaceAll(it ->
                        switch (it.group().charAt(1)) {
                            case 'n' -> "\n";
                            case 'r' -> "\r";
                            case '0' -> "\0";
                            default -> "\\" + it.group().charAt(1);
                        });
    }

    /** Returns whether the server would reinterpret numbers, so values must be checked as text. */
    boolean interpretsNumbers() {
        return !members.isEmpty() || type.startsWith("year");
    }

    /** Rejects a value that the column would not store unchanged. */
    void check(String value) throws UnstorableValueException {
        if (!members.isEmpty()) {
            // The server also accepts a member's position, and its name in another case.
            boolean listed =
                    type.startsWith("set")
                            ? value.isEmpty()
                                    || Arrays.stream(value.split(",", -1)).allMatch(this::member)
                            : member(value);
            if (!listed) {
                throw new UnstorableValueException("a value of the column's type");
            }
        } else if (type.startsWith("year")) {
            if (SHORT_YEAR.matcher(value).matches()) {
                throw new UnstorableValueException("a year with four digits");
            }
        } else if (truncated(value)) {
            throw new UnstorableValueException("a value as short as the column");
        }
    }

    private boolean member(String value) {
        return members.contains(value)
                || members.contains(SUPPLEMENTARY.matcher(value).replaceAll("?"));
    }

    /** Detects silent truncation, which happens if only whitespace exceeds the length limit. */
    private boolean truncated(String value) {
        return !value.isEmpty()
                && Character.isWhitespace(value.charAt(value.length() - 1))
                && ((characters > 0 && value.codePointCount(0, value.length()) > characters)
                        || (bytes > 0 && value.getBytes(UTF_8).length > bytes));
    }
}
