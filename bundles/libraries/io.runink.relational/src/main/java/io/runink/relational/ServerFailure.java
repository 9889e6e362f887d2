package io.runink.relational;

import io.runink.api.error.RuninkException;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A classified error. The server's own message is omitted, because it may contain row values.
 *
 * @param code the server's codes in parentheses, followed by the constraint if it is known
 * @param rejection why a value was rejected; empty if the failure has another cause
 */
public record ServerFailure(FailureKind kind, String code, String rejection) {

    /** Translates the failure. The column is empty if the server names none. */
    public RuninkException at(TableUri table, String column) {
        if (!rejection.isEmpty()) {
            String subject = column.isEmpty() ? "" : "column '" + column + "' of ";
            return table.code(SqlError.VALUE_REFUSED)
                    .exception(
                            subject
                                    + table.place()
                                    + " rejected a value: "
                                    + rejection
                                    + " "
                                    + code,
                            "reject such rows in the contract, or change the column");
        }
        return switch (kind) {
            case TABLE_MISSING, DATABASE_MISSING ->
                    SqlError.TABLE_MISSING.at(
                            table,
                            "%s refers to a table that does not exist",
                            "correct the name; 'runi discover' lists the tables");
            case COLUMN_MISSING ->
                    SqlError.COLUMN_MISSING.at(
                            table,
                            "%s refers to a column that does not exist",
                            "correct the name; names can be case-sensitive");
            case NO_RIGHT, LOGIN ->
                    SqlError.NO_RIGHT.at(
                            table,
                            "permission denied for %s",
                            "ask the owner to GRANT the privileges listed in " + page(table));
            case LOCKED ->
                    SqlError.LOCKED.at(
                            table,
                            "%s is locked by another transaction",
                            "run again, or end that transaction");
            case CONNECTION_LOST ->
                    SqlError.CONNECTION_LOST.at(
                            table,
                            "the connection to %s was lost",
                            "run again once the server is back");
            case SERVER_FULL ->
                    SqlError.SERVER_FULL.at(
                            table,
                            "the server of %s is out of connections, memory or disk space " + code,
                            "free capacity on the server, then run again");
            case TOO_WIDE, UNCHANGEABLE -> unfit(table);
            case SYNTAX ->
                    SqlError.QUERY.at(
                            table,
                            "the server rejected the SQL of %s "
                                    + code
                                    + ", expected one valid SELECT",
                            "test the query as a subquery, with the database's own client");
            default ->
                    SqlError.SERVER_FAILED.at(
                            table,
                            "the server of %s failed " + code,
                            "check the server's log, then run again");
        };
    }

    private RuninkException unfit(TableUri table) {
        return kind == FailureKind.TOO_WIDE
                ? SqlError.TYPE_UNFIT.at(
                        table,
                        "%s would exceed the server's limit on the number of columns or on the size"
                                + " of a row "
                                + code,
                        "write fewer columns to each table with the step 'select', or write to a"
                                + " file")
                : SqlError.TYPE_UNFIT.at(
                        table,
                        "the definition or a trigger of %s does not allow this change " + code,
                        "write to an ordinary table, or correct the view or trigger");
    }

    private static String page(TableUri table) {
        String area = table.code(SqlError.NO_RIGHT).code().split("-", -1)[1];
        return "docs/errors/" + area.toLowerCase(Locale.ROOT) + ".md";
    }

    /** Returns the error of a SELECT if one of its expressions has failed for a row. */
    public Optional<RuninkException> ofExpression(TableUri table) {
        return switch (kind) {
            case TOO_LONG, OUT_OF_RANGE, NOT_OF_TYPE ->
                    Optional.of(
                            SqlError.QUERY.at(
                                    table,
                                    "the SQL of %s fails for a row " + code,
                                    "exclude such rows with WHERE"));
            default -> Optional.empty();
        };
    }

    /** Returns the column that a message names first in one of the formats; may be empty. */
    public static String firstNamed(String text, Collection<String> columns, String... formats) {
        TreeMap<Integer, String> found = new TreeMap<>(Map.of(text.length(), ""));
        for (String format : formats) {
            columns.forEach(it -> found.putIfAbsent(text.indexOf(format.formatted(it)), it));
        }
        return found.ceilingEntry(0).getValue();
    }
}
