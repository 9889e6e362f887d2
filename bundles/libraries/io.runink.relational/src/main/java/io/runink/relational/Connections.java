package io.runink.relational;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs small statements and closes connections. */
public final class Connections {

    private Connections() {}

    /** Rolls back any transaction. A lost connection has none, and its error must not be hidden. */
    public static void rollBackIfOpen(Connection connection) throws SQLException {
        if (!connection.isClosed() && !connection.getAutoCommit()) {
            connection.rollback();
        }
    }

    /** Runs statements whose results are not needed. */
    public static void run(Connection connection, String... statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** Runs a statement, and returns the number of rows that it has changed. */
    public static long update(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            long last = -1;
            // SQL Server first reports the results of triggers.
            for (boolean query = statement.execute(sql); ; query = statement.getMoreResults()) {
                long count = query ? last : statement.getLargeUpdateCount();
                if (!query && count < 0) {
                    return last;
                }
                last = count;
            }
        }
    }

    /** Like {@link #update(Connection, String)}, with parameters. */
    public static long update(Connection connection, String sql, List<?> parameters)
            throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql, parameters)) {
            statement.execute();
            return statement.getLargeUpdateCount();
        }
    }

    /** Returns the first value of a query; empty if there is no row or the value is NULL. */
    public static Optional<String> ask(Connection connection, String select, String... parameters)
            throws SQLException {
        return ask(connection, select, Arrays.asList(parameters));
    }

    /** Returns the first value of a query whose parameters may have other types than string. */
    public static Optional<String> ask(Connection connection, String select, List<?> parameters)
            throws SQLException {
        try (PreparedStatement statement = prepare(connection, select, parameters)) {
            statement.setMaxRows(1);
            try (ResultSet answer = statement.executeQuery()) {
                return answer.next() ? Optional.ofNullable(answer.getString(1)) : Optional.empty();
            }
        }
    }

    /** Converts the current row of a result. */
    public interface Mapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    /** Returns all rows of a small result. Without parameters, a question mark is an operator. */
    public static <T> List<T> list(
            Connection connection, String select, Mapper<T> mapper, String... parameters)
            throws SQLException {
        if (parameters.length == 0) {
            try (Statement statement = connection.createStatement()) {
                return list(statement.executeQuery(select), mapper);
            }
        }
        try (PreparedStatement statement = prepare(connection, select, List.of(parameters))) {
            return list(statement.executeQuery(), mapper);
        }
    }

    /**
     * Visits the rows of a result of any size. NULL is passed as an empty string.
     *
     * @param fetchSize the value that makes the driver stream rows
     */
    public static void forEach(
            Connection connection,
            String select,
            List<?> parameters,
            int fetchSize,
            Consumer<List<String>> visitor)
            throws SQLException {
        try (PreparedStatement statement = prepare(connection, select, parameters)) {
            statement.setFetchSize(fetchSize);
            try (ResultSet result = statement.executeQuery()) {
                while (result.next()) {
                    visitor.accept(strings(result));
                }
            }
        }
    }

    /** Reads and closes a result. */
    public static <T> List<T> list(ResultSet result, Mapper<T> mapper) throws SQLException {
        try (result) {
            List<T> all = new ArrayList<>();
            while (result.next()) {
                all.add(mapper.map(result));
            }
            return all;
        }
    }

    /** Returns the only value of a query, or an empty string for NULL. */
    public static String value(Connection connection, String select) throws SQLException {
        return rows(connection, select).getFirst().getFirst();
    }

    /** Returns the result of a query that counts rows. */
    public static long count(Connection connection, String select) throws SQLException {
        return list(connection, select, it -> it.getLong(1)).getFirst();
    }

    /** Prepares a statement and binds its parameters. The caller closes it. */
    public static PreparedStatement prepare(Connection connection, String sql, List<?> parameters)
            throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        try {
            for (int i = 0; i < parameters.size(); i++) {
                if (parameters.get(i) instanceof String text) {
                    statement.setString(i + 1, text);
                } else {
                    statement.setObject(i + 1, parameters.get(i));
                }
            }
            return statement;
        } catch (SQLException e) {
            statement.close();
            throw e;
        }
    }

    /** Returns whether a FROM clause, which may have conditions, yields a row. */
    public static boolean hasRows(Connection connection, String from) throws SQLException {
        return ask(connection, "SELECT 1 FROM " + from).isPresent();
    }

    /** Returns whether a query has a row. The database must have a boolean type. */
    public static boolean any(Connection connection, String select) throws SQLException {
        return list(connection, "SELECT EXISTS (" + select + ")", it -> it.getBoolean(1))
                .getFirst();
    }

    /** Returns whether an exception or one of its causes has the given type. */
    public static boolean causedBy(Throwable thrown, Class<? extends Throwable> type) {
        for (Throwable it = thrown; it != null; it = it.getCause()) {
            if (type.isInstance(it)) {
                return true;
            }
        }
        return false;
    }

    /** Returns all rows of a small result. NULL is returned as an empty string. */
    public static List<List<String>> rows(
            Connection connection, String select, String... parameters) throws SQLException {
        return list(connection, select, Connections::strings, parameters);
    }

    private static List<String> strings(ResultSet row) throws SQLException {
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            values.add(Objects.requireNonNullElse(row.getString(i), ""));
        }
        return values;
    }

    /** Closes a connection in any state. Only for Oracle, that does not imply a rollback. */
    public static void close(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            // The connection is already closed.
        }
    }

    /** Rolls back and closes, because Oracle's driver commits when it is closed. */
    public static void discard(Connection connection) {
        try {
            if (!connection.getAutoCommit()) {
                connection.rollback();
            }
            close(connection);
        } catch (SQLException e) {
            abort(connection);
        }
    }

    /** Closes a connection at once, even during a read; {@code close} would drain the result. */
    public static void abort(Connection connection) {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            // The connection is already closed.
        }
    }
}
