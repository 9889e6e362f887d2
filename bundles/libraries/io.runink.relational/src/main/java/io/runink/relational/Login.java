package io.runink.relational;

import io.runink.spi.secret.Secrets;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Opens connections with the options and the secret of a source or sink. */
public interface Login {

    /** Statements that have a result. */
    interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    /** Statements that have no result. */
    interface Action {
        void run(Connection connection) throws SQLException;
    }

    TableUri address();

    Map<String, List<String>> options();

    Secrets secrets();

    Connection open();

    /** Runs statements on a new connection, and closes it. */
    default <T> T call(Work<T> work) {
        return call(open(), work);
    }

    private <T> T call(Connection connection, Work<T> work) {
        try {
            return work.run(connection);
        } catch (SQLException e) {
            throw address().failure(e);
        } finally {
            Connections.discard(connection);
        }
    }

    /** Like {@link #call}, without a result. */
    default void run(Action action) {
        run(open(), action);
    }

    default void run(Connection open, Action action) {
        call(
                open,
                connection -> {
                    action.run(connection);
                    return true;
                });
    }

    default String user() {
        List<String> user = options().get("user");
        if (user == null) {
            throw SqlError.OPTION.at(address(), "%s has no user", "add user=\"NAME\"");
        }
        return user.getFirst();
    }

    default boolean encrypted() {
        return !List.of("off").equals(options().get("tls"));
    }

    /** Returns the PEM certificates to trust instead of Java's. */
    default Optional<String> authority() {
        if (!encrypted() && options().containsKey("ca")) {
            throw SqlError.OPTION.at(
                    address(), "%s has both 'ca' and tls=\"off\"", "remove one of them");
        }
        return Optional.ofNullable(options().get("ca")).map(List::getFirst);
    }

    /** Returns a value that is equal for logins that connect to one server in the same way. */
    default List<Object> credentials() {
        return List.of(
                address().server().endpoint(), user(), secrets().names(), encrypted(), authority());
    }

    /** Returns a value that is equal for logins whose connections are interchangeable. */
    default List<Object> identity() {
        return List.of(credentials(), address().database());
    }

    /** Fails unless another source of a group can use this login's snapshot. */
    default void requireSame(Login other) {
        if (!identity().equals(other.identity())) {
            throw SqlError.OPTION.at(
                    other.address(),
                    "%s has another database or login than the rest of its group",
                    "read all through the same connection, or use separate groups");
        }
    }

    /** Returns the only secret. Without a password, a driver would look for a password file. */
    default String password() {
        List<String> names = secrets().names();
        if (names.size() > 1) {
            throw SqlError.OPTION.at(
                    address(),
                    "%s has the secrets " + names + ", expected one: the password",
                    "list only the password's secret");
        }
        byte[] value = names.isEmpty() ? new byte[0] : secrets().open(names.getFirst());
        try {
            return new String(value, StandardCharsets.UTF_8);
        } finally {
            Arrays.fill(value, (byte) 0);
        }
    }
}
