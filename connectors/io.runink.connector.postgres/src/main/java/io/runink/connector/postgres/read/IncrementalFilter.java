package io.runink.connector.postgres.read;

import io.runink.api.error.RuninkException;
import io.runink.connector.postgres.server.DatasetUri;
import io.runink.connector.postgres.server.PostgresError;
import io.runink.connector.postgres.server.Sql;
import io.runink.relational.Column;
import io.runink.relational.Connections;
import io.runink.relational.SourceOptions;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SplitSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Selects the rows added since the last run. Comparing with the last value is not enough, because
 * transactions do not commit in the order in which they obtain their values. New rows are
 * identified in one of two ways:
 *
 * <ul>
 *   <li>By the transaction that wrote them. All transactions before the oldest running one have
 *       finished, and a run reads what they wrote since the last run's oldest transaction.
 *   <li>By their time, if a lag is specified. A run reads up to the current time minus the lag, by
 *       which all transactions have committed.
 * </ul>
 *
 * @param condition the SQL condition
 * @param bookmark the bookmark for the next run, or empty if every run reads all rows
 */
record IncrementalFilter(String condition, String bookmark) {

    private static final IncrementalFilter ALL = new IncrementalFilter("true", "");

    private static final Pattern TIME = Pattern.compile("time ([0-9 :.+-]+)");

    /** The SQLSTATE class for values that are invalid for their type. */
    private static final String DATA_EXCEPTION = "22";

    /**
     * Returns an SQL expression for the time up to which all commits are visible on the server. A
     * standby's clock keeps running while its replay lags.
     */
    static String visibleUntil(Connection connection, SourceContext context) throws SQLException {
        if (context.option(SourceOptions.LAG_NAME).isEmpty()) {
            return "now()";
        }
        String replayed =
                WalPosition.query(
                                connection,
                                "CASE WHEN pg_is_in_recovery() THEN pg_last_xact_replay_timestamp()"
                                        + " ELSE 'infinity' END")
                        .orElse("infinity");
        if (replayed.isEmpty()) {
            throw PostgresError.REPLAY_UNKNOWN.exception(
                    "the server of '"
                            + context.uri()
                            + "' is a standby that has replayed no transaction since it started, so"
                            + " its delay is unknown",
                    "run again after the next commit on the primary, or read from the primary");
        }
        return "least(now(), " + instant(replayed) + ")";
    }

    /**
     * Determines the rows to read.
     *
     * @param from the SQL that follows FROM
     * @param reference the function that returns the SQL name of a column by index
     * @param table whether rows have the ID of the transaction that wrote them
     * @param snapshot the snapshot that the rows are read in
     */
    static IncrementalFilter of(
            Connection connection,
            SourceContext context,
            String from,
            List<Column> columns,
            IntFunction<String> reference,
            boolean table,
            Snapshot snapshot)
            throws SQLException {
        List<String> share = context.options().get(SplitSource.SHARE);
        if (share != null) {
            return new IncrementalFilter(share.get(1), "");
        }
        DatasetUri uri = DatasetUri.parse(context.uri());
        Optional<Column> since =
                SourceOptions.since(
                        context,
                        uri,
                        name -> columns.stream().filter(it -> it.name().equals(name)).findFirst());
        if (since.isEmpty()) {
            return ALL;
        }
        int column = columns.indexOf(since.get());
        Optional<Duration> lag = SourceOptions.lag(context, uri);
        if (lag.isPresent()) {
            if (!columns.get(column).type().equals("timestamptz")) {
                throw option(
                        context,
                        "has 'lag' with a column of type '" + columns.get(column).type() + "'",
                        "use a column of type timestamptz, or remove 'lag'");
            }
            String until = snapshot.visible() + " - interval " + Sql.text(lag.get().toString());
            return byTime(connection, context, from, reference.apply(column), until);
        }
        if (!table) {
            throw option(
                    context,
                    "is not a table, so 'since' requires 'lag'",
                    "specify how late rows may be committed: lag=\"5m\"");
        }
        String cursor = reference.apply(column);
        return TransactionWindow.of(
                connection,
                context,
                from,
                cursor,
                again(connection, context, from, cursor),
                snapshot.ended());
    }

    /** Returns the {@code OR} clause for rows to read again, or an empty string. */
    private static String again(
            Connection connection, SourceContext context, String from, String column)
            throws SQLException {
        Optional<String> first = context.option(SourceOptions.AGAIN_NAME);
        if (first.isEmpty()) {
            return "";
        }
        String condition = column + " >= " + Sql.text(first.get());
        try {
            // Make the server parse the value without reading any rows.
            String tried = "SELECT FROM " + from + " WHERE " + condition + " LIMIT 0";
            Connections.value(connection, "SELECT count(*) FROM (" + tried + ") none");
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith(DATA_EXCEPTION)) {
                throw option(
                        context,
                        "has the 'again-from' value '"
                                + first.get()
                                + "', which is not valid for column "
                                + column,
                        "specify it in the server's format");
            }
            throw e;
        }
        return " OR " + condition;
    }

    private static IncrementalFilter byTime(
            Connection connection, SourceContext context, String from, String column, String until)
            throws SQLException {
        String missing = "SELECT EXISTS (SELECT FROM " + from + " WHERE " + column + " IS NULL)";
        if (Connections.value(connection, missing).equals("t")) {
            throw option(
                    context,
                    "has rows without a value in the 'since' column",
                    "set their values, and declare the column NOT NULL");
        }
        if (context.bookmark().isEmpty()) {
            String end = Connections.value(connection, "SELECT " + until);
            reportLagging(connection, context, from, column, end);
            return new IncrementalFilter(column + " <= " + instant(end), "time " + end);
        }
        Matcher last = TIME.matcher(context.bookmark());
        if (!last.matches()) {
            throw foreign(context);
        }
        String begin = instant(last.group(1));
        String again = again(connection, context, from, column);
        boolean future = Connections.any(connection, "SELECT WHERE " + begin + " > now()");
        if (future && again.isEmpty()) {
            throw discontinuity(context, "is later than the server's clock");
        }
        // A greater lag or standby delay must not cause rows to be read twice.
        String limit = future ? until : "greatest(" + begin + ", " + until + ")";
        String end = Connections.value(connection, "SELECT " + limit);
        reportLagging(connection, context, from, column, end);
        return new IncrementalFilter(
                "(" + column + " > " + begin + again + ") AND " + column + " <= " + instant(end),
                "time " + end);
    }

    /** Rows with a future time do not count, because no wait for the lag would deliver them. */
    private static void reportLagging(
            Connection connection, SourceContext context, String from, String column, String end)
            throws SQLException {
        String select =
                "SELECT FROM %s WHERE %s > %s AND %s <= now()"
                        .formatted(from, column, instant(end), column);
        if (Connections.any(connection, select)) {
            SourceOptions.reportLagging(context, DatasetUri.parse(context.uri()));
        }
    }

    private static String instant(String text) {
        return "timestamptz " + Sql.text(text);
    }

    private static RuninkException option(SourceContext context, String found, String remedy) {
        return PostgresError.OPTION.exception("'" + context.uri() + "' " + found, remedy);
    }

    static RuninkException discontinuity(SourceContext context, String problem) {
        return PostgresError.DISCONTINUITY.exception(
                "the bookmark of '" + context.uri() + "' " + problem + ", so rows could be skipped",
                "read all rows with 'runi run --again', or start at a value of the"
                        + " 'since' column with 'runi run --again-from VALUE'");
    }

    static RuninkException foreign(SourceContext context) {
        return PostgresError.BOOKMARK.exception(
                "the bookmark of '"
                        + context.uri()
                        + "' belongs to another server, or was created with different options",
                "restore the options, or read all rows again with 'runi run --again'");
    }
}
