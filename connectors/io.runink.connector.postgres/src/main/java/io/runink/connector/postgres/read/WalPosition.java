package io.runink.connector.postgres.read;

import io.runink.connector.postgres.server.Transactions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;

/**
 * A position in the history of a server. A promoted standby keeps the system identifier and reuses
 * the transaction IDs that it never received; only its timeline differs.
 *
 * @param position the byte position in the write-ahead log
 * @param started the start time of the server process, in microseconds since the epoch
 */
record WalPosition(long timeline, long position, long started) {

    /**
     * Servers with shared storage, such as Amazon Aurora, reject the functions with one of these
     * states: not supported, not in prerequisite state, undefined function.
     */
    private static final Set<String> UNSUPPORTED = Set.of("0A000", "55000", "42883");

    /**
     * The name of a WAL file begins with the timeline, in eight hexadecimal digits. The control
     * file of a standby may show a new timeline only at the next restartpoint; the WAL receiver
     * shows it at once, but only to members of {@code pg_read_all_stats}.
     */
    private static final String CURRENT =
            """
            CASE WHEN pg_is_in_recovery()
              THEN greatest((pg_control_checkpoint()).timeline_id,
                  (pg_control_recovery()).min_recovery_end_timeline,
                  (SELECT received_tli FROM pg_stat_wal_receiver))
                || ' ' || pg_last_wal_replay_lsn() - '0/0'
              ELSE ('x' || left(pg_walfile_name(pg_current_wal_insert_lsn()), 8))::bit(32)::int
                || ' ' || pg_current_wal_insert_lsn() - '0/0'
            END || ' ' || (extract(epoch FROM pg_postmaster_start_time()) * 1000000)::bigint
            """;

    /**
     * Both functions keep their values from the promotion until a restart. After crash recovery
     * only the second has one, and that is not the point where the timeline branched.
     */
    private static final String PROMOTED_AT =
            "CASE WHEN NOT pg_is_in_recovery() AND pg_last_wal_receive_lsn() IS NOT NULL"
                    + " THEN pg_last_wal_replay_lsn() - '0/0' ELSE 0 END";

    /** Returns the server's current position, or empty if it does not expose its log. */
    static Optional<WalPosition> current(Connection connection) throws SQLException {
        return query(connection, CURRENT).map(WalPosition::parse);
    }

    /** Evaluates an expression on the log. Returns empty if the server does not expose its log. */
    static Optional<String> query(Connection connection, String expression) throws SQLException {
        return Transactions.attempt(connection, UNSUPPORTED::contains, "SELECT " + expression);
    }

    static WalPosition parse(String text) {
        String[] parts = text.split(" ", 3);
        return new WalPosition(
                Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]));
    }

    String text() {
        return timeline + " " + position + " " + started;
    }

    /** Returns whether this position is known to descend from an earlier one. */
    boolean continues(WalPosition earlier, Connection connection) throws SQLException {
        // A running server never goes back, even if it is promoted or follows a new primary.
        if (timeline == earlier.timeline || started == earlier.started) {
            return true;
        }
        return timeline == earlier.timeline + 1
                && Long.parseLong(query(connection, PROMOTED_AT).orElse("0")) >= earlier.position;
    }
}
