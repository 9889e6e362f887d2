package io.runink.relational.group;

import io.runink.relational.Connections;
import io.runink.relational.Login;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;

/** Idle connections, so that sinks that are written one after another share one. Thread-safe. */
public final class ConnectionPool implements AutoCloseable {
    private static final int VALIDATION_SECONDS = 10;

    private final Map<Object, Deque<Connection>> idle = new ConcurrentHashMap<>();

    /** Returns an idle connection that the server has not closed, or a new one. */
    public Connection take(Login login) {
        for (Connection it = of(login).poll(); it != null; it = of(login).poll()) {
            if (valid(it)) {
                return it;
            }
            Connections.close(it);
        }
        return login.open();
    }

    private static boolean valid(Connection connection) {
        try {
            return connection.isValid(VALIDATION_SECONDS);
        } catch (SQLException e) {
            return false;
        }
    }

    /** Returns a connection to the pool. Its transaction must have ended. */
    public void release(Login login, Connection connection) {
        of(login).push(connection);
    }

    private Deque<Connection> of(Login login) {
        return idle.computeIfAbsent(login.identity(), _ -> new ConcurrentLinkedDeque<>());
    }

    /** Closes the idle connections. The pool remains usable. */
    @Override
    public void close() {
        for (Deque<Connection> connections : idle.values()) {
            for (Connection it = connections.poll(); it != null; it = connections.poll()) {
                Connections.close(it);
            }
        }
    }
}
