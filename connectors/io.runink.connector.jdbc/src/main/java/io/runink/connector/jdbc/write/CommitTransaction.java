package io.runink.connector.jdbc.write;

import io.runink.api.run.RunReport.Changes;
import io.runink.connector.jdbc.dialect.Sql;
import io.runink.connector.jdbc.server.ConnectionFactory;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.connector.jdbc.server.ServerFailures;
import io.runink.connector.jdbc.server.Transactions;
import io.runink.relational.CommitLog;
import io.runink.relational.Connections;
import io.runink.spi.connector.SinkContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Moves the staged rows of sinks with one login into their targets. The same transaction records
 * the run in the commit log, so a retry after a crash finds it done. Statements that change a
 * schema commit implicitly, so tables are altered before it and staging tables dropped after it.
 */
final class CommitTransaction {

    private final List<TableCommit> tables;
    private final Map<TableCommit, CommitLog> logs = new HashMap<>();
    private final Map<String, Changes> changes = new HashMap<>();

    /** The table that an error is attributed to. */
    private DatasetUri current;

    CommitTransaction(List<TableCommit> tables) {
        // Concurrent runs take their locks in the same order.
        this.tables =
                tables.stream()
                        .sorted(Comparator.comparing(it -> it.address().qualified()))
                        .toList();
        this.current = this.tables.getFirst().address();
    }

    private interface Work {
        void run(Connection connection) throws SQLException;
    }

    private void connected(Work work) {
        SinkContext context = tables.getFirst().context();
        Connection connection =
                new ConnectionFactory(current, context.options(), context.secrets()).open();
        try {
            Transactions.committing(connection, current, context.configuration());
            work.run(connection);
        } catch (SQLException e) {
            throw ServerFailures.of(e, current);
        } finally {
            Connections.close(connection);
        }
    }

    private TableCommit use(Connection connection, TableCommit table) throws SQLException {
        if (!table.address().database().equals(current.database())) {
            connection.setCatalog(table.address().database());
        }
        current = table.address();
        return table;
    }

    /** Fails if a foreign key would prevent the commit. */
    void check() {
        if (tables.size() == 1 && !tables.getFirst().counted()) {
            return;
        }
        connected(connection -> {
            for (TableCommit table : tables) {
                use(connection, table).inspect(connection);
            }
            ForeignKeys.of(connection, tables).check(connection);
        });
    }

    /** Returns the changes of the counted sinks, by run. */
    Map<String, Changes> commit(long token) {
        connected(connection -> {
            for (TableCommit table : tables) {
                use(connection, table);
                logs.put(table, CommitLogs.open(connection, current, table.context().issuer()));
                if (table.counted()) {
                    // Unlike a row lock, this one outlasts the schema changes.
                    new StagingTable(current, current.table()).hold(connection);
                }
            }
            // Changes that were committed while waiting for a lock must be visible.
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            if (tables.stream().anyMatch(TableCommit::counted)) {
                for (TableCommit table : pending(connection, token)) {
                    use(connection, table).alter(connection);
                }
            }
            connection.setAutoCommit(false);
            move(connection, pending(connection, token), token);
            connection.commit();
            connection.setAutoCommit(true);
            for (TableCommit table : tables) {
                use(connection, table).staging().drop(connection);
            }
        });
        return changes;
    }

    /** Returns the tables that the run has not written yet, and fails if a later run has. */
    private List<TableCommit> pending(Connection connection, long token) throws SQLException {
        List<TableCommit> pending = new ArrayList<>();
        for (TableCommit table : tables) {
            String run = use(connection, table).context().run();
            Optional<CommitLog.Entry> done =
                    log(table)
                            .committed(
                                    connection, new CommitLog.Entry(run, token), current.errors());
            done.flatMap(CommitLog.Entry::changes).ifPresent(it -> changes.put(run, it));
            if (done.isEmpty()) {
                table.inspect(connection);
                pending.add(table);
            }
        }
        return pending;
    }

    private CommitLog log(TableCommit table) {
        return Objects.requireNonNull(logs.get(table));
    }

    private void move(Connection connection, List<TableCommit> pending, long token)
            throws SQLException {
        ForeignKeys keys = ForeignKeys.of(connection, pending);
        List<List<TableCommit>> order = keys.order();
        for (List<TableCommit> some : order) {
            if (keys.cyclic(some)) {
                keys.lock(connection, some);
            }
        }
        keys.check(connection);
        String now = pending.stream().anyMatch(TableCommit::counted) ? now(connection) : "";
        Map<TableCommit, Changes> written = new HashMap<>();
        for (List<TableCommit> some : order) {
            each(
                    connection,
                    some,
                    keys.cyclic(some),
                    it -> written.put(it, it.write(connection, now, !keys.refersTo(it))));
        }
        for (List<TableCommit> some : order.reversed()) {
            // Only the server can check hidden keys, so its checks stay on where possible.
            each(
                    connection,
                    some,
                    keys.cyclic(some) && keys.refersToMissing(connection, some),
                    it -> {
                        Changes all =
                                it.delete(connection, now, Objects.requireNonNull(written.get(it)));
                        CommitLog.Entry entry = new CommitLog.Entry(it.context().run(), token);
                        log(it).write(connection, it.counted() ? entry.with(all) : entry);
                        if (it.counted()) {
                            changes.put(entry.run(), all);
                        }
                    });
        }
    }

    private String now(Connection connection) throws SQLException {
        String select = current.dialect().statements().get(Sql.NOW);
        return MysqlSyntax.timestamp(Connections.ask(connection, select).orElseThrow());
    }

    private interface Phase {
        void run(TableCommit table) throws SQLException;
    }

    private void each(Connection connection, List<TableCommit> some, boolean unchecked, Phase phase)
            throws SQLException {
        if (unchecked) {
            Connections.run(connection, "SET foreign_key_checks = 0");
        }
        for (TableCommit table : some) {
            phase.run(use(connection, table));
        }
        if (unchecked) {
            Connections.run(connection, "SET foreign_key_checks = 1");
        }
    }
}
