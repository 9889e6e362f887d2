package io.runink.relational.table;

import io.runink.relational.Connections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Statements that change a table, with the evidence that they did. Policies, rules and triggers can
 * skip rows without an error. They can also change a correct count, as when a trigger routes rows
 * to a child table, so the table's content decides if the counts differ from the prediction.
 */
public record CheckedWrite(List<String> statements, Evidence evidence) {
    public static final CheckedWrite NONE = new CheckedWrite(List.of(), (_, _) -> 0);

    /** Determines the number of skipped rows from the row count of each statement. */
    public interface Evidence {
        long skipped(Connection connection, List<Long> counts) throws SQLException;
    }

    /** Returns one statement, given its row count and a query that counts the rows it has left. */
    public static CheckedWrite of(String statement, long rows, String unfinished) {
        return new CheckedWrite(
                List.of(statement),
                (on, counts) -> counts.getFirst() == rows ? 0 : Connections.count(on, unfinished));
    }

    /** Runs the statements, and returns their row counts. */
    public List<Long> run(Connection connection) throws SQLException {
        List<Long> counts = new ArrayList<>();
        for (String statement : statements) {
            counts.add(Connections.update(connection, statement));
        }
        return counts;
    }

    public CheckedWrite also(Evidence more) {
        return new CheckedWrite(
                statements,
                (on, counts) -> Math.max(evidence.skipped(on, counts), more.skipped(on, counts)));
    }
}
