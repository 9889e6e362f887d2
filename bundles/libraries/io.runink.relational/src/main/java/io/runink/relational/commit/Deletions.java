package io.runink.relational.commit;

import io.runink.relational.Connections;
import io.runink.relational.SqlError;
import io.runink.relational.table.DeletionLimit;
import io.runink.relational.table.ModeStatements;
import io.runink.spi.connector.TwoPhaseWriter.Coverage;
import io.runink.spi.connector.TwoPhaseWriter.Review;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The deletions that a run's review found, and that a limit or a user then allowed.
 *
 * @param missing the number of rows that the commit was expected to delete
 * @param kept whether the run has a table with the keys of rejected or deleted rows
 */
public record Deletions(Coverage coverage, long missing, boolean kept) {

    public static final Deletions NONE = new Deletions(Coverage.PARTIAL, 0, false);

    /** Counts the rows that a commit would delete now. */
    public static Deletions count(Connection connection, Load load, Coverage coverage, boolean kept)
            throws SQLException {
        Deletions scope = new Deletions(coverage, 0, kept);
        if (scope.listed() && !load.plan().table().exists()) {
            throw SqlError.OPTION.at(
                    load.staging().target(),
                    "%s no longer exists, so it would receive only the latest changes",
                    "copy all rows with 'runi run --again'");
        }
        return load.options().followsDeletes() && scope.possible()
                ? new Deletions(
                        coverage,
                        Connections.count(connection, load.modes(scope).countMissing()),
                        kept)
                : scope;
    }

    /** Returns whether a change log names the keys to delete. */
    public boolean listed() {
        return coverage == Coverage.CHANGES;
    }

    /** Returns whether the commit may delete rows. */
    public boolean possible() {
        return listed() ? kept : coverage != Coverage.PARTIAL;
    }

    /** Describes the effect of a commit that makes these deletions. */
    public Review review(Connection connection, Load load, String prepared) throws SQLException {
        ModeStatements modes = load.modes(this);
        List<String> added =
                load.plan().schema().added().stream().filter(modes.columns()::contains).toList();
        if (!added.isEmpty() && !Connections.hasRows(connection, load.rows() + " t")) {
            added = List.of();
        }
        // The default limit guards against incomplete reads, and counting would scan the table.
        if (listed() && modes.options().limit().equals(DeletionLimit.DEFAULT)) {
            return new Review(prepared, missing, missing, false, added);
        }
        long current = missing > 0 ? Connections.count(connection, modes.countCurrent()) : 0;
        boolean excessive = modes.options().limit().exceeded(missing, current);
        return new Review(prepared, current, missing, excessive, added);
    }
}
