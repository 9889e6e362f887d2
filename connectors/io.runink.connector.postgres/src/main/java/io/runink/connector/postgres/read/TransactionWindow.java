package io.runink.connector.postgres.read;

import io.runink.connector.postgres.server.PostgresError;
import io.runink.connector.postgres.server.Sql;
import io.runink.relational.Connections;
import io.runink.relational.SourceOptions;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SplitSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Selects the rows of the transactions that ended since the last run: those from the oldest
 * transaction that was running then, up to the oldest that is running now. The rows of a partition
 * also count as written by the transaction that attached it.
 */
final class TransactionWindow {

    /**
     * Matches the system identifier and the oldest running transaction, followed by the table's OID
     * and the write-ahead log position, which stored bookmarks may lack.
     */
    private static final Pattern BOOKMARK =
            Pattern.compile(
                    "transaction (?<server>[0-9]+) (?<oldest>[0-9]{1,18})"
                            + "(?: table (?<table>[0-9]+))?(?: log (?<log>[0-9]+ [0-9]+ [0-9]+))?");

    /** Transaction IDs have 32 bits and are compared modulo 2^32. */
    private static final long TRANSACTIONS = 1L << 32;

    /** Waits 250 ms in total, which outlasts the ordinary transactions of a busy application. */
    private static final int POLLS = 10;

    private static final String PAUSE = "SELECT pg_sleep(0.025)";

    private TransactionWindow() {}

    static boolean usedBy(SourceContext source) {
        return source.option(SourceOptions.SINCE_NAME).isPresent()
                && source.option(SourceOptions.LAG_NAME).isEmpty()
                && !source.options().containsKey(SplitSource.SHARE);
    }

    /**
     * Waits briefly for the open transactions that would keep committed rows out of the window. The
     * connection must be in a READ COMMITTED transaction.
     *
     * @return an ID above those of all transactions that had ended before the call
     */
    static long awaitOlder(Connection connection) throws SQLException {
        long ended =
                Long.parseLong(
                        Connections.value(
                                connection, "SELECT txid_snapshot_xmax(txid_current_snapshot())"));
        for (int i = 0; i < POLLS && oldest(connection) < ended; i++) {
            Connections.run(connection, PAUSE);
        }
        return ended;
    }

    private static long oldest(Connection connection) throws SQLException {
        return Long.parseLong(
                Connections.value(
                        connection, "SELECT txid_snapshot_xmin(txid_current_snapshot())"));
    }

    /**
     * Returns the increment of a table, in the snapshot of the current transaction.
     *
     * @param cursor the column of {@code since}, in SQL
     * @param again the rows to read again, as {@code OR condition}; empty if there are none
     * @param ended the result of {@link #awaitOlder}
     */
    static IncrementalFilter of(
            Connection connection,
            SourceContext context,
            String table,
            String cursor,
            String again,
            long ended)
            throws SQLException {
        requireLocal(connection, context, table);
        String server =
                Connections.value(connection, "SELECT system_identifier FROM pg_control_system()");
        long oldest = oldest(connection);
        String oid = Connections.value(connection, "SELECT " + Sql.text(table) + "::regclass::oid");
        Optional<WalPosition> log = WalPosition.current(connection);
        String bookmark =
                "transaction %s %s table %s%s"
                        .formatted(
                                server, oldest, oid, log.map(it -> " log " + it.text()).orElse(""));
        String settled = "(age(xmin) < 0 OR age(xmin) > " + age(oldest) + ")";
        String all = settled + " AND " + in(connection, table, settled, "false", "settled");
        if (oldest < ended) {
            reportDeferred(connection, context, table, all);
        }
        if (context.bookmark().isEmpty()) {
            return new IncrementalFilter(all, bookmark);
        }
        Matcher last = BOOKMARK.matcher(context.bookmark());
        if (!last.matches() || !last.group("server").equals(server)) {
            throw IncrementalFilter.foreign(context);
        }
        long from = Long.parseLong(last.group("oldest"));
        if (oldest - from >= TRANSACTIONS / 2) {
            throw IncrementalFilter.foreign(context);
        }
        Optional<String> gap =
                oldest < from
                        ? Optional.of(
                                "is ahead of the server (a failover, restore or delayed standby)")
                        : branched(connection, last, log);
        if (gap.isPresent() && again.isEmpty()) {
            throw IncrementalFilter.discontinuity(context, gap.get());
        }
        if (last.group("table") != null && !last.group("table").equals(oid)) {
            // Another table now has this name, so all of its rows are unread.
            return new IncrementalFilter(all, bookmark);
        }
        String recent = "age(xmin) BETWEEN 0 AND " + age(from);
        return new IncrementalFilter(
                "%s AND (%s OR %s%s%s)"
                        .formatted(
                                all,
                                recent,
                                in(connection, table, settled, recent, "added"),
                                again,
                                gap.isPresent() ? " OR " + cursor + " IS NULL" : ""),
                bookmark);
    }

    private static void reportDeferred(
            Connection connection, SourceContext context, String table, String readable)
            throws SQLException {
        if (Connections.any(connection, "SELECT FROM " + table + " WHERE NOT (" + readable + ")")) {
            context.columns()
                    .deferred(
                            PostgresError.DEFERRED.problem(
                                    "an older transaction is still open on the server",
                                    "to load them, run again when it has ended"));
        }
    }

    /** The rows of a foreign table have no transaction ID, so none would ever count as new. */
    private static void requireLocal(Connection connection, SourceContext context, String table)
            throws SQLException {
        String foreign = "SELECT FROM pg_foreign_table WHERE ftrelid IN " + Sql.tree(table);
        if (Connections.any(connection, foreign)) {
            throw PostgresError.OPTION.exception(
                    "'"
                            + context.uri()
                            + "' has a foreign table as a partition or child, whose new rows"
                            + " 'since' cannot find without 'lag'",
                    "add lag=\"5m\" with a column of type timestamptz, or remove 'since'");
        }
    }

    private static Optional<String> branched(
            Connection connection, Matcher last, Optional<WalPosition> log) throws SQLException {
        if (last.group("log") == null || log.isEmpty()) {
            return Optional.empty();
        }
        WalPosition earlier = WalPosition.parse(last.group("log"));
        return log.get().continues(earlier, connection)
                ? Optional.empty()
                : Optional.of(
                        "is from timeline %s, but the server is on timeline %s (a failover)"
                                .formatted(earlier.timeline(), log.get().timeline()));
    }

    private static String age(long transaction) {
        return "age('" + transaction % TRANSACTIONS + "'::xid)";
    }

    /**
     * Returns the condition that a row belongs to certain tables among a table and its descendants.
     *
     * @param wanted {@code settled} if all inheritance links must predate the window's end, or
     *     {@code added} if one of them must have been created within the window
     */
    private static String in(
            Connection connection, String table, String settled, String recent, String wanted)
            throws SQLException {
        String select =
                """
                WITH RECURSIVE tree(id, settled, added) AS (
                  SELECT %s::regclass::oid, true, false
                  UNION
                  SELECT inhrelid, settled AND %s, added OR %s
                  FROM pg_inherits, tree WHERE inhparent = id)
                SELECT coalesce(array_agg(id), '{}') FROM tree WHERE %s
                """
                        .formatted(Sql.text(table), settled, recent, wanted);
        return "tableoid = ANY (" + Sql.text(Connections.value(connection, select)) + "::oid[])";
    }
}
