package io.runink.connector.jdbc.server;

import io.runink.api.error.RuninkException;
import io.runink.connector.jdbc.dialect.Dialect;
import io.runink.relational.Connections;
import io.runink.relational.FailureKind;
import io.runink.relational.ServerFailure;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates server errors by vendor code or, failing that, by SQLSTATE. The server's messages are
 * omitted, because they may contain row values.
 */
public final class ServerFailures {

    private static final Pattern CONSTRAINT =
            Pattern.compile("(?i)(?:constraint|key) [`'\"]([^`'\"]+)[`'\"]");

    /** Matches the whole of MySQL's messages that name a column, and contain no value. */
    private static final Pattern OVERFLOW =
            Pattern.compile(
                    "(?:\\(conn=\\d+\\) |Data truncation: )?(?:Data too long|Out of range value)"
                            + " for column '(.{1,64})' at row \\d+");

    private static final String DIVISION_BY_ZERO = "22012";

    /** MySQL's driver replaces the SQLSTATE of this error. */
    private static final int MYSQL_DIVISION_BY_ZERO = 1365;

    private ServerFailures() {}

    /**
     * Translates a failure.
     *
     * @param columns the columns that may have caused it
     */
    public static RuninkException of(
            SQLException e, DatasetUri address, Collection<String> columns) {
        ServerFailure failure = classify(e, address);
        if (failure.kind() == FailureKind.SNAPSHOT_OFF) {
            String database = address.name(address.database());
            return JdbcError.SNAPSHOT_OFF.exception(
                    "the database of %s does not allow snapshot".formatted(address.place())
                            + " isolation, which consistent reads require",
                    "ALTER DATABASE " + database + " SET ALLOW_SNAPSHOT_ISOLATION ON");
        }
        if (failure.kind() == FailureKind.STATEMENT_LOGGING) {
            return JdbcError.STATEMENT_LOGGING.exception(
                    "the server of %s has binlog_format STATEMENT, expected MIXED or ROW"
                            .formatted(address.place()),
                    "change binlog_format on the server");
        }
        // A generated column is not among those that are written.
        Matcher overflow = OVERFLOW.matcher(String.valueOf(root(e).getMessage()));
        return failure.at(address, overflow.matches() ? overflow.group(1) : column(e, columns));
    }

    /** Translates the failure of a statement that stages rows or moves them to their table. */
    public static RuninkException writing(
            SQLException e, DatasetUri address, Collection<String> columns) {
        // SIGNAL can choose its error number, but conventionally has this SQLSTATE.
        boolean raised =
                failure(e, address.dialect()) == FailureKind.RAISED
                        || String.valueOf(root(e).getSQLState()).startsWith("45");
        return raised ? address.errors().raised("(" + code(e) + ")") : of(e, address, columns);
    }

    private static ServerFailure classify(SQLException e, DatasetUri address) {
        FailureKind kind = failure(e, address.dialect());
        return new ServerFailure(kind, "(" + code(e) + ")", rejection(e, kind));
    }

    private static String rejection(SQLException e, FailureKind kind) {
        if (DIVISION_BY_ZERO.equals(root(e).getSQLState())
                || (kind == FailureKind.NOT_OF_TYPE
                        && root(e).getErrorCode() == MYSQL_DIVISION_BY_ZERO)) {
            return "an expression of the table divides by zero";
        }
        boolean index = String.valueOf(root(e).getMessage()).contains(" for functional index '");
        return index && !kind.rejection().isEmpty()
                ? "it does not fit the expression of an index"
                : kind.rejection();
    }

    /** Translates the failure of a SELECT, where a value error means that an expression failed. */
    public static RuninkException reading(SQLException e, DatasetUri address) {
        return classify(e, address).ofExpression(address).orElseGet(() -> address.failure(e));
    }

    /** Describes the failure of a script's statement, without the server's message. */
    public static String ofStatement(SQLException e, Dialect dialect) {
        FailureKind failure = failure(e, dialect);
        String reason =
                switch (failure) {
                    case TABLE_MISSING, DATABASE_MISSING -> "a table does not exist";
                    case COLUMN_MISSING -> "a column does not exist";
                    case NO_RIGHT, LOGIN -> "permission denied";
                    case LOCKED -> "another transaction is in conflict";
                    case CONNECTION_LOST -> "the connection was lost";
                    case SYNTAX -> "the statement is invalid";
                    case TOO_WIDE -> "a table or row is too large";
                    case SERVER_FULL,
                            SNAPSHOT_OFF,
                            STATEMENT_LOGGING,
                            RAISED,
                            UNCHANGEABLE,
                            OTHER ->
                            "the statement failed";
                    default -> "a value was rejected: " + rejection(e, failure);
                };
        return reason + " (" + code(e) + ")";
    }

    /** Describes the values that the column accepts. Empty if no single value caused the error. */
    public static Optional<String> expected(SQLException e, DatasetUri address) {
        return switch (failure(e, address.dialect())) {
            case TOO_LONG -> Optional.of("a value as short as the column");
            case OUT_OF_RANGE -> Optional.of("a number in the range of the column's type");
            case NOT_OF_TYPE -> Optional.of("a value of the column's type");
            case VALUE_MISSING -> Optional.of("a value");
            default -> Optional.empty();
        };
    }

    private static String code(SQLException e) {
        return "error " + root(e).getErrorCode() + ", SQLSTATE " + root(e).getSQLState();
    }

    /** Unwraps the statement's exception from that of a batch. */
    private static SQLException root(SQLException e) {
        SQLException root = e;
        while (root.getErrorCode() == 0 && root.getCause() instanceof SQLException cause) {
            root = cause;
        }
        return root;
    }

    /**
     * Returns the unqualified name of the check or unique index in an error message, or an empty
     * string. The last match is used, because row values precede it.
     */
    public static String constraint(SQLException e) {
        Matcher found = CONSTRAINT.matcher(String.valueOf(root(e).getMessage()));
        String name = "";
        while (found.find()) {
            name = found.group(1);
        }
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** Classifies a failure. */
    public static FailureKind failure(SQLException e, Dialect dialect) {
        SQLException root = root(e);
        Optional<FailureKind> known = dialect.failure(root.getErrorCode());
        return known.orElseGet(() ->
                Connections.causedBy(e, IOException.class)
                        ? FailureKind.CONNECTION_LOST
                        : FailureKind.ofState(String.valueOf(root.getSQLState())));
    }

    /**
     * Returns the column that an error message refers to, or an empty string. This is the first
     * quoted column name after the word "column".
     */
    public static String column(SQLException e, Collection<String> columns) {
        String message = String.valueOf(root(e).getMessage());
        int from = message.indexOf("olumn ");
        return from < 0
                ? ""
                : ServerFailure.firstNamed(
                        message.substring(from), columns, "'%s'", "`%s`", "\"%s\"");
    }
}
