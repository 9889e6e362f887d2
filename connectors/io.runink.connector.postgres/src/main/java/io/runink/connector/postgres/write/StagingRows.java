package io.runink.connector.postgres.write;

import io.runink.connector.postgres.server.ServerFailures;
import io.runink.connector.postgres.server.Transactions;
import io.runink.relational.Connections;
import io.runink.relational.commit.Batch;
import io.runink.relational.commit.Expected;
import io.runink.relational.commit.Lookup;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

/**
 * Copies rows into a staging table. If the server cannot reject any row, a single COPY sends them
 * all. Otherwise each batch is one COPY, or several if rows are rejected.
 */
final class StagingRows {

    /**
     * Forces index scans. The planner has no statistics for new rows, and would scan whole tables
     * for each batch. JIT is disabled because the cost penalties would trigger it for every query.
     */
    private static final String BY_INDEX =
            "SET LOCAL enable_seqscan = off; SET LOCAL enable_hashjoin = off;"
                    + " SET LOCAL enable_mergejoin = off; SET LOCAL jit = off";

    /** The minimum size of a part. Sending fewer rows saves no time. */
    private static final int PART_MIN = 32;

    private final StagingTable staging;
    private final Connection connection;
    private final CopyEncoder encoder;
    private final String copy;
    private final RowConstraints rules;
    private final List<Lookup> lookups;
    private final ForeignKeys references;

    private @Nullable CopyIn endless;

    /**
     * Adds what the rules need to the staging table, in the current transaction.
     *
     * @param filled the columns that require a value
     */
    StagingRows(
            Connection connection,
            ForeignKeys references,
            RowConstraints rules,
            List<Lookup> lookups,
            Map<String, ColumnLimit> limits,
            Predicate<String> filled)
            throws SQLException {
        boolean numbered = !lookups.isEmpty() || references.anyVisible();
        boolean[] required = new boolean[rules.columns().size()];
        for (int i = 0; i < required.length; i++) {
            required[i] = filled.test(rules.columns().get(i));
        }
        this.staging = references.staging();
        this.connection = connection;
        List<ColumnLimit> ordered =
                rules.columns().stream().map(it -> Objects.requireNonNull(limits.get(it))).toList();
        this.encoder = new CopyEncoder(ordered, required, numbered);
        this.copy = staging.copy(rules.columns(), numbered);
        this.rules = rules;
        this.lookups = lookups;
        this.references = references;
        staging.createIndexes(connection, rules, numbered);
    }

    private CopyIn copy() throws SQLException {
        Transactions.begin(connection);
        return connection.unwrap(PGConnection.class).getCopyAPI().copyIn(copy);
    }

    /** Stages a batch, except for the rows that it rejects. */
    void write(Batch all) throws SQLException {
        if (rules.none() && lookups.isEmpty() && !references.anyVisible()) {
            CopyIn current = endless == null ? copy() : endless;
            endless = current;
            encoder.write(current, all, 0, all.left().length);
        } else {
            send(all);
            lookUp(all);
        }
    }

    /**
     * Sends a batch in parts. The server reports the first row that it rejects, and the part is
     * resent without it. Rows after a rejected one are sent in vain, so the next part's size
     * follows the distance to that row, and doubles while parts succeed.
     */
    private void send(Batch batch) throws SQLException {
        int all = batch.left().length;
        int next = 0;
        int length = all;
        while (next < all) {
            int end = length < all - next ? next + length : all;
            SQLException failure = trySend(batch, next, end);
            if (failure == null) {
                next = end;
                length = 2 * Math.min(length, all);
                continue;
            }
            int row = end - next == 1 ? next : row(batch, next, end, ServerFailures.line(failure));
            if (row < 0) {
                length = (end - next) / 2;
            } else {
                refuse(batch, row, failure);
                length = Math.max(PART_MIN, 2 * (row - next));
            }
        }
    }

    /** Sends a range of rows. Returns the error if the server rejects a row, otherwise null. */
    private @Nullable SQLException trySend(Batch batch, int from, int to) throws SQLException {
        CopyIn part = copy();
        try {
            encoder.write(part, batch, from, to);
            part.endCopy();
            Transactions.commitLazily(connection);
            return null;
        } catch (SQLException e) {
            if (!ServerFailures.refusesRow(e)) {
                throw e;
            }
            connection.rollback();
            return e;
        }
    }

    /** Maps a COPY line to a row. Negative if the line is unknown due to the server's language. */
    private static int row(Batch batch, int from, int to, int line) {
        int sent = 0;
        for (int row = from; line > 0 && row < to; row++) {
            sent += batch.left()[row] ? 0 : 1;
            if (sent == line) {
                return row;
            }
        }
        return -1;
    }

    private void refuse(Batch batch, int row, SQLException failure) throws SQLException {
        Expected expected = rules.expected(failure, staging);
        if (expected == null) {
            throw failure;
        }
        batch.refuse(row, expected);
    }

    /** Removes the staged rows of a batch that violate a constraint involving other rows. */
    private void lookUp(Batch batch) throws SQLException {
        if (lookups.isEmpty() && !references.anyVisible()) {
            return;
        }
        Transactions.beginUninterrupted(connection);
        List<Lookup> all = new ArrayList<>(references.lookups(connection));
        all.addAll(lookups);
        Connections.run(connection, BY_INDEX);
        List<Batch.Violation> violations = new ArrayList<>();
        for (Lookup lookup : all) {
            violations.addAll(batch.violations(connection, staging, lookup));
        }
        Batch.remove(connection, staging, violations);
        Transactions.commitLazily(connection);
        batch.refuse(violations);
    }

    /** Commits the last rows. */
    void end() throws SQLException {
        if (endless != null) {
            endless.endCopy();
            Transactions.commitLazily(connection);
        }
    }
}
