package io.runink.relational.commit;

import io.runink.relational.Connections;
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
 * @param kept whether the run has a table with the keys of rejected rows
 */
public record Deletions(Coverage coverage, long missing, boolean kept) {

    public static final Deletions NONE = new Deletions(Coverage.PARTIAL, 0, false);

    /** Counts the rows that a commit would delete now. */
    public static Deletions count(Connection connection, ModeStatements modes, Coverage coverage)
            throws SQLException {
        boolean deletes = modes.options().followsDeletes() && coverage != Coverage.PARTIAL;
        long missing = deletes ? Connections.count(connection, modes.countMissing()) : 0;
        return new Deletions(coverage, missing, modes.kept().isPresent());
    }

    /** Describes the effect of a commit that makes these deletions. */
    public Review review(Connection connection, Load load, String prepared) throws SQLException {
        ModeStatements modes = load.modes(kept);
        List<String> added =
                load.plan().schema().added().stream().filter(modes.columns()::contains).toList();
        if (!added.isEmpty() && !Connections.hasRows(connection, load.rows() + " t")) {
            added = List.of();
        }
        long current = missing > 0 ? Connections.count(connection, modes.countCurrent()) : 0;
        boolean excessive = modes.options().limit().exceeded(missing, current);
        return new Review(prepared, current, missing, excessive, added);
    }
}
