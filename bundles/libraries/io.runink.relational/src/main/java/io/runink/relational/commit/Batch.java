package io.runink.relational.commit;

import io.runink.relational.Connections;
import io.runink.relational.StagingNames;
import io.runink.spi.connector.TwoPhaseWriter.Refusals;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * A batch that is being staged.
 *
 * @param left the flags for rows that were rejected
 * @param first the number of the first row in the staging table
 */
public record Batch(VectorSchemaRoot rows, boolean[] left, long first, Refusals refused) {

    /** A staged row, by its number, and the constraint that it violates. */
    public record Violation(long number, Expected expected) {}

    public long accepted() {
        return IntStream.range(0, left.length).filter(it -> !left[it]).count();
    }

    public void refuse(int row, Expected expected) {
        refused.add(row, expected.column(), expected.text());
        left[row] = true;
    }

    /** Rejects rows. That may wait for the dead-letter queue, so end the transaction first. */
    public void refuse(List<Violation> violations) {
        violations.forEach(it -> refuse((int) (it.number() - first), it.expected()));
    }

    public List<Violation> violations(Connection connection, Staging staging, Lookup lookup)
            throws SQLException {
        String select =
                "SELECT s.%1$s FROM %2$s s WHERE s.%1$s >= %3$s AND %4$s"
                        .formatted(number(staging), staging.sql(), first, lookup.broken());
        return Connections.list(
                connection, select, it -> new Violation(it.getLong(1), lookup.expected()));
    }

    /** Deletes rows from the staging table. */
    public static void remove(Connection connection, Staging staging, List<Violation> violations)
            throws SQLException {
        if (!violations.isEmpty()) {
            StringJoiner these = new StringJoiner(",", number(staging) + " IN (", ")");
            violations.forEach(it -> these.add(Long.toString(it.number())));
            Connections.run(connection, "DELETE FROM " + staging.sql() + " WHERE " + these);
        }
    }

    private static String number(Staging staging) {
        return staging.target().name(StagingNames.ROW);
    }
}
