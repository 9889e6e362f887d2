package io.runink.relational.task;

import io.runink.api.parameter.BoundValue;
import io.runink.relational.CommitLog;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parts of running a script that differ between databases. */
public interface Database {

    /** The column {@code target} of the rows that tasks add to the commit log. */
    String TARGET = "@task";

    /** How statements are committed. */
    enum Mode {
        TRANSACTION,
        AUTO_COMMIT,
        READ_ONLY
    }

    /** Whether a failure can pass. */
    enum Cause {
        PERMANENT,
        TRANSIENT,
        /** The server may still complete the statement. */
        CONNECTION_LOST
    }

    /**
     * A failure.
     *
     * @param reason a description without row values
     * @param lines the number of lines of the statement that precede the error
     */
    record Diagnosis(Cause cause, String reason, int lines) {}

    ScriptSyntax syntax();

    /** Opens a connection, or throws the connector's error. */
    Connection open();

    /** Opens a connection whose prepared statements return unrounded numbers. */
    default Connection openExact() {
        return open();
    }

    /** Opens the commit log's entry for a key, and creates the log if necessary. */
    CommitLog log(Connection connection, String key) throws SQLException;

    /** Returns the maximum length of {@link CommitLog.Entry#run}. */
    int entryLength();

    /** Returns the tables whose changes cannot be rolled back, if a text might name them. */
    default List<String> nonTransactionalTables(Connection connection, String text)
            throws SQLException {
        return List.of();
    }

    void begin(Connection connection, Mode mode) throws SQLException;

    void bind(PreparedStatement statement, int index, BoundValue value) throws SQLException;

    /** Returns whether a script in {@link Mode#AUTO_COMMIT} has left a transaction open. */
    boolean inTransaction(Connection connection) throws SQLException;

    /** Writes the entry and commits the transaction durably. */
    void commit(Connection connection, CommitLog log, CommitLog.Entry entry) throws SQLException;

    /** Stops a statement on the server. Called from another thread. */
    default void cancel(Statement statement) throws SQLException {
        statement.cancel();
    }

    /**
     * Describes a failure.
     *
     * @param statement the script's statement that failed, if any
     */
    Diagnosis diagnose(SQLException failure, @Nullable ScriptStatement statement);
}
