package io.runink.connector.jdbc.write;

import io.runink.api.parameter.BoundValue;
import io.runink.connector.jdbc.dialect.Dialect;
import io.runink.connector.jdbc.server.Arguments;
import io.runink.connector.jdbc.server.ConnectionFactory;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.connector.jdbc.server.ServerFailures;
import io.runink.connector.jdbc.server.Transactions;
import io.runink.relational.CommitLog;
import io.runink.relational.Connections;
import io.runink.relational.task.Database;
import io.runink.relational.task.ScriptStatement;
import io.runink.relational.task.ScriptSyntax;
import io.runink.relational.task.SqlTasks;
import io.runink.spi.connector.SourceContext;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs the scripts of tasks on MySQL, MariaDB, SQL Server and Oracle. */
public final class ScriptDatabase implements Database {

    /** The length of the commit log's string columns. */
    private static final int ENTRY_LENGTH = 190;

    /** MySQL's ER_CANT_CHANGE_TX_CHARACTERISTICS. */
    private static final int TRANSACTION_IN_PROGRESS = 1568;

    /** MySQL's ER_QUERY_INTERRUPTED, after which the connection remains usable. */
    private static final int INTERRUPTED = 1317;

    private static final String NON_TRANSACTIONAL =
            "SELECT table_name FROM information_schema.tables"
                    + " JOIN information_schema.engines USING (engine)"
                    + " WHERE table_schema = ? AND transactions <> 'YES'";

    private final DatasetUri address;
    private final ConnectionFactory login;
    private final ScriptSyntax syntax;
    private volatile String session = "";

    public ScriptDatabase(SourceContext context, Dialect dialect, ScriptSyntax syntax) {
        this.address = DatasetUri.parse(context.uri(), dialect);
        this.login = new ConnectionFactory(address, context.options(), context.secrets());
        this.syntax = syntax;
        SqlTasks.requireDatabase(address);
    }

    @Override
    public ScriptSyntax syntax() {
        return syntax;
    }

    @Override
    public Connection open() {
        return login.open();
    }

    /** Statements that the server prepares use MySQL's binary protocol. */
    @Override
    public Connection openExact() {
        return login.open(
                false, Map.of("useServerPrepStmts", "true", "emulateUnsupportedPstmts", "false"));
    }

    @Override
    public CommitLog log(Connection connection, String key) throws SQLException {
        CommitLog log = CommitLogs.open(connection, address.beside(TARGET), key);
        log.require(connection);
        return log;
    }

    @Override
    public int entryLength() {
        return ENTRY_LENGTH;
    }

    @Override
    public List<String> nonTransactionalTables(Connection connection, String text)
            throws SQLException {
        List<String> tables = new ArrayList<>();
        if (syntax == ScriptSyntax.MYSQL) {
            for (List<String> row : Connections.rows(connection, "SHOW DATABASES")) {
                String name = row.getFirst();
                if (name.equalsIgnoreCase(address.database())
                        || text.contains(name + ".")
                        || text.contains(name + "`.")) {
                    Connections.rows(connection, NON_TRANSACTIONAL, name).forEach(tables::addAll);
                }
            }
        }
        return tables;
    }

    @Override
    public void begin(Connection connection, Mode mode) throws SQLException {
        if (syntax == ScriptSyntax.MYSQL) {
            session = Connections.ask(connection, "SELECT CONNECTION_ID()").orElseThrow();
            // Sinks need this mode, but scripts expect 0 to generate an AUTO_INCREMENT value.
            Connections.run(
                    connection, "SET sql_mode = REPLACE(@@sql_mode, 'NO_AUTO_VALUE_ON_ZERO', '')");
            // Releases the entry of an attempt whose node has become unreachable.
            Connections.run(connection, "SET wait_timeout = 300");
        }
        // SQL Server has no read-only transactions; there, the rollback discards any change.
        if (mode == Mode.READ_ONLY && syntax != ScriptSyntax.SQL_SERVER) {
            Transactions.beginSnapshot(connection, address.dialect().statements());
        } else {
            connection.setAutoCommit(mode == Mode.AUTO_COMMIT);
        }
    }

    @Override
    public void bind(PreparedStatement statement, int index, BoundValue value) throws SQLException {
        statement.setObject(index, Arguments.of(value));
    }

    @Override
    public boolean inTransaction(Connection connection) throws SQLException {
        if (syntax != ScriptSyntax.MYSQL) {
            return syntax == ScriptSyntax.SQL_SERVER
                    && Connections.ask(connection, "SELECT 1 WHERE @@TRANCOUNT > 0").isPresent();
        }
        try {
            // Only MariaDB has a variable for this.
            Connections.run(connection, "SET TRANSACTION READ WRITE");
            return false;
        } catch (SQLException e) {
            if (e.getErrorCode() != TRANSACTION_IN_PROGRESS) {
                throw e;
            }
            return true;
        }
    }

    @Override
    public void commit(Connection connection, CommitLog log, CommitLog.Entry entry)
            throws SQLException {
        // Fails if the script has deleted the entry, which the update would not report.
        log.last(connection);
        log.write(connection, entry);
        connection.commit();
    }

    /** MySQL's driver would reconnect with a trust store that has been deleted since the login. */
    @Override
    public void cancel(Statement statement) throws SQLException {
        if (syntax != ScriptSyntax.MYSQL) {
            statement.cancel();
            return;
        }
        try (Connection other = login.open()) {
            Connections.run(other, "KILL QUERY " + Long.parseLong(session));
        }
    }

    @Override
    public Diagnosis diagnose(SQLException failure, @Nullable ScriptStatement statement) {
        if (syntax == ScriptSyntax.MYSQL && failure.getErrorCode() == INTERRUPTED) {
            return new Diagnosis(Cause.TRANSIENT, "the statement was canceled", 0);
        }
        Cause cause =
                switch (ServerFailures.failure(failure, address.dialect())) {
                    case CONNECTION_LOST -> Cause.CONNECTION_LOST;
                    case LOCKED, SERVER_FULL -> Cause.TRANSIENT;
                    default -> Cause.PERMANENT;
                };
        return new Diagnosis(cause, ServerFailures.ofStatement(failure, address.dialect()), 0);
    }
}
