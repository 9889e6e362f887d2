package io.runink.relational;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * A commit log in one row of the table {@code runink_commits}, in the target's schema.
 *
 * @param sql the quoted name of that table
 * @param probes statements that change nothing, and fail unless the user can write the table
 * @param locks statements that lock the row; their parameters are the target and the issuer
 */
public record CommitTable(
        String sql, String target, String issuer, List<String> probes, List<String> locks)
        implements CommitLog {

    public static final String NAME = "runink_commits";

    /** The standard SQLSTATE of a query that finds no row. */
    private static final String NO_DATA = "02000";

    /** Selects the row; its parameters are the target and the issuer. */
    public static final String WHERE = " WHERE target = ? AND issuer = ?";

    @Override
    public void require(Connection connection) throws SQLException {
        Connections.run(connection, probes.toArray(String[]::new));
    }

    @Override
    public Entry last(Connection connection) throws SQLException {
        for (String lock : locks) {
            execute(connection, lock);
        }
        String select = "SELECT run, token FROM " + sql + WHERE;
        return Connections.list(connection, select, Entry::of, target, issuer).stream()
                .findFirst()
                .orElseThrow(() -> new SQLException("the entry was deleted", NO_DATA));
    }

    @Override
    public void write(Connection connection, Entry entry) throws SQLException {
        String update = "UPDATE " + sql + " SET run = ?, token = ?, committed = CURRENT_TIMESTAMP";
        List<Object> values = List.of(entry.run(), entry.token(), target, issuer);
        Connections.update(connection, update + WHERE, values);
    }

    /** Runs a statement whose parameters are the target and the issuer. */
    public void execute(Connection connection, String text) throws SQLException {
        Connections.update(connection, text, List.of(target, issuer));
    }
}
