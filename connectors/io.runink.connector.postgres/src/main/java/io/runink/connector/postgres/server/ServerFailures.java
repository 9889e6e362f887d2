package io.runink.connector.postgres.server;

import io.runink.api.error.RuninkException;
import io.runink.relational.FailureKind;
import io.runink.relational.ServerFailure;
import io.runink.relational.SqlError;
import java.sql.SQLException;
import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/**
 * Translates server errors by SQLSTATE. The server's messages are omitted, because they may contain
 * row values and are localized.
 */
public final class ServerFailures {

    private static final Pattern LINE = Pattern.compile("COPY [^ ,]+,\\D{0,20}(\\d{1,9})");

    private static final String READ_ONLY = "25006";

    private ServerFailures() {}

    /** Translates the failure of a SELECT, where a value error means that an expression failed. */
    public static RuninkException reading(SQLException e, DatasetUri address) {
        if (READ_ONLY.equals(e.getSQLState())) {
            return SqlError.QUERY.at(
                    address,
                    "the SQL of %s modifies the database or locks rows (SQLSTATE 25006),"
                            + " but sources are read-only",
                    "remove the function call or clause that writes");
        }
        return classify(e).ofExpression(address).orElseGet(() -> address.failure(e));
    }

    /** Translates a failure that one of the columns may have caused. */
    public static RuninkException of(
            SQLException e, DatasetUri address, Collection<String> columns) {
        if (READ_ONLY.equals(e.getSQLState())) {
            return SqlError.SERVER_FAILED.at(
                    address,
                    "the server of %s is read-only (SQLSTATE 25006)",
                    "write to the primary server, as a user for whom"
                            + " default_transaction_read_only is off");
        }
        if ("23514".equals(e.getSQLState()) && constraint(e).isEmpty()) {
            return SqlError.VALUE_REFUSED.at(
                    address,
                    "%s has no partition for a row (SQLSTATE 23514)",
                    "create the missing partition, or a default partition");
        }
        return classify(e).at(address, column(e, columns));
    }

    private static ServerFailure classify(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        FailureKind kind =
                switch (state) {
                    case "42P01", "3F000" -> FailureKind.TABLE_MISSING;
                    case "42703" -> FailureKind.COLUMN_MISSING;
                    case "42501" -> FailureKind.NO_RIGHT;
                    case "28000", "28P01", "40000", "40002", "40003" -> FailureKind.OTHER;
                    case "55P03" -> FailureKind.LOCKED;
                    case "22001" -> FailureKind.TOO_LONG;
                    case "22003" -> FailureKind.OUT_OF_RANGE;
                    case "23502" -> FailureKind.VALUE_MISSING;
                    case "23001", "23503" -> FailureKind.NO_SUCH_ROW;
                    case "23505" -> FailureKind.DUPLICATE;
                    default -> FailureKind.ofState(state);
                };
        String rejection =
                switch (state) {
                    case "22007", "22008" -> "it is not a valid date or time";
                    case "22021", "22P05" ->
                            "it contains a character that the database cannot store";
                    case "23P01" -> "it conflicts with another row";
                    default -> kind.rejection();
                };
        String detail =
                switch (state) {
                    case "53100" -> ": it has no disk space left";
                    case "53200" -> ": it has no memory left";
                    case "53300" -> ": it has no connection left";
                    default ->
                            constraint(e).isEmpty() ? "" : ", constraint '" + constraint(e) + "'";
                };
        return new ServerFailure(kind, "(SQLSTATE " + state + ")" + detail, rejection);
    }

    /** Describes the failure of a script's statement, without the server's message. */
    public static String ofStatement(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        String reason =
                switch (state) {
                    case "22012" -> "division by zero";
                    case "25001", "2D000" -> "the statement requires transaction=\"off\"";
                    case READ_ONLY -> "the statement writes, but the transaction is read-only";
                    case "40001", "40P01", "55P03" -> "another transaction is in conflict";
                    case "42501" -> "permission denied";
                    case "42P01", "3F000", "42703", "42704", "42883" -> "an object does not exist";
                    case "42P06", "42P07", "42701", "42710", "42723" -> "an object already exists";
                    case "57014" -> "the server canceled the statement";
                    case "P0001", "P0004" -> "the SQL raised an exception";
                    default ->
                            refusesRow(e)
                                    ? "a value was rejected: " + classify(e).rejection()
                                    : state.matches("08(?!P01).*|57P0.")
                                            ? "the connection was lost"
                                            : "the statement failed";
                };
        return reason + " " + classify(e).code();
    }

    /** Returns the constraint or unique index that a row violates, or an empty string. */
    public static String constraint(SQLException e) {
        ServerErrorMessage message = message(e);
        String name = message == null ? null : message.getConstraint();
        return name == null ? "" : name;
    }

    /** Returns whether a row caused the error, rather than the table, the user or the server. */
    public static boolean refusesRow(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        return state.startsWith("22") || state.startsWith("23");
    }

    /**
     * Returns the one-based line at which a COPY failed, taken from the first number after the
     * table name. Returns 0 if the server's language puts the number elsewhere.
     */
    public static int line(SQLException e) {
        ServerErrorMessage message = message(e);
        Matcher found = LINE.matcher(message == null ? "" : String.valueOf(message.getWhere()));
        return found.find() ? Integer.parseInt(found.group(1)) : 0;
    }

    private static @Nullable ServerErrorMessage message(SQLException e) {
        return e instanceof PSQLException it ? it.getServerErrorMessage() : null;
    }

    /**
     * Returns the column that an error names. For COPY, it is the first column name in a localized
     * context such as {@code COPY t, line 3, column price: "12,50"}.
     */
    public static String column(SQLException e, Collection<String> columns) {
        ServerErrorMessage message = message(e);
        if (message == null) {
            return "";
        }
        if (message.getColumn() != null) {
            return message.getColumn();
        }
        return ServerFailure.firstNamed(String.valueOf(message.getWhere()), columns, " %s:");
    }
}
