package io.runink.connector.jdbc.server;

import io.runink.connector.jdbc.dialect.Sql;
import io.runink.connector.jdbc.dialect.Statements;
import io.runink.relational.Connections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;

/** Begins transactions and checks that tables support them. */
public final class Transactions {

    /** Shorter than the lock timeouts, so that a waiting client succeeds. */
    private static final int IDLE_SECONDS = 30;

    private Transactions() {}

    /** Returns whether the storage engine of a table supports transactions. */
    public static boolean transactional(Connection connection, DatasetUri table)
            throws SQLException {
        String select = table.dialect().statements().get(Sql.TRANSACTIONAL);
        return select.isEmpty() || Connections.ask(connection, select, table.table()).isPresent();
    }

    /**
     * Sets whether the following statements never wait for other work. If their node then freezes
     * or is partitioned, the server closes the connection and so releases its locks.
     */
    public static void uninterrupted(Connection connection, DatasetUri server, boolean on)
            throws SQLException {
        setIdleTimeout(connection, server, on ? Sql.IDLE_BRIEFLY : Sql.IDLE_LONG, IDLE_SECONDS);
    }

    /** Makes the statements of a commit {@link #uninterrupted}, with the configured timeout. */
    public static void committing(
            Connection connection, DatasetUri server, Map<String, String> configuration)
            throws SQLException {
        int seconds = JdbcConfiguration.of(configuration).commitIdleSeconds();
        setIdleTimeout(connection, server, Sql.IDLE_BRIEFLY, seconds);
    }

    private static void setIdleTimeout(
            Connection connection, DatasetUri server, Sql purpose, int seconds)
            throws SQLException {
        String set = server.dialect().statements().get(purpose);
        if (!set.isEmpty()) {
            Connections.run(connection, Statements.fill(set, "seconds", Integer.toString(seconds)));
        }
    }

    /** Begins a transaction that sees a consistent snapshot of all tables. */
    public static void beginSnapshot(Connection connection, Statements statements)
            throws SQLException {
        if (!statements.get(Sql.ISOLATION).isEmpty()) {
            Connections.run(connection, statements.get(Sql.ISOLATION));
        }
        connection.setAutoCommit(false);
        Connections.run(connection, statements.get(Sql.SNAPSHOT));
    }
}
