package io.runink.relational.commit;

import io.runink.relational.Connections;
import io.runink.relational.TableUri;
import io.runink.relational.table.ModeStatements;
import io.runink.relational.table.ModeStatements.Syntax;
import io.runink.relational.table.TableShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The table that stores the rows of a run until its commit. It is in the target's schema and has
 * the same types and checks, so invalid rows are rejected immediately.
 */
public interface Staging {
    TableUri target();

    String name();

    /** Returns the table for the keys of the run's rejected rows, or of a log's deletions. */
    Staging kept();

    boolean exists(Connection connection) throws SQLException;

    /** Drops the table, and that of its kept keys. */
    void drop(Connection connection) throws SQLException;

    /** Drops both tables in a separate transaction, after any crashed client has finished. */
    void abort(Connection connection) throws SQLException;

    default String sql() {
        return target().beside(name()).qualified();
    }

    default long count(Connection connection) throws SQLException {
        return Connections.count(connection, "SELECT count(*) FROM " + sql());
    }

    /** Returns the statements for the target, or for a subquery in its place. */
    default ModeStatements modes(Syntax syntax, String rows, TableShape shape, Deletions scope) {
        Optional<String> keys = scope.kept() ? Optional.of(kept().sql()) : Optional.empty();
        return new ModeStatements(
                syntax,
                rows,
                sql(),
                keys,
                scope.listed(),
                shape.names(),
                shape.identity(),
                shape.options());
    }
}
