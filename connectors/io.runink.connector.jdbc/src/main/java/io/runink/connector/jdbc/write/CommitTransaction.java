package io.runink.connector.jdbc.write;

import io.runink.api.error.Problem;
import io.runink.connector.jdbc.dialect.Sql;
import io.runink.connector.jdbc.server.ForeignKey;
import io.runink.connector.jdbc.server.ServerFailures;
import io.runink.connector.jdbc.server.Transactions;
import io.runink.relational.Connections;
import io.runink.relational.FailureKind;
import io.runink.relational.TableUri;
import io.runink.relational.commit.CommitSequence;
import io.runink.relational.commit.DryRun;
import io.runink.relational.commit.DryRun.Obstacle;
import io.runink.relational.commit.StagedTable.Phase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The commit of the sinks that share a login. */
final class CommitTransaction extends CommitSequence<TableCommit> {

    /** A dry run does not change a table, because a rollback would not undo that. */
    private static final Obstacle UNALTERED =
            Obstacle.of(
                    "the rows need a change of a table that only the commit makes",
                    "change the table before the run");

    /** ER_NO_REFERENCED_ROW and ER_ROW_IS_REFERENCED, without and with the details. */
    private static final Set<Integer> FOREIGN_KEY_VIOLATIONS = Set.of(1216, 1217, 1451, 1452);

    private boolean provisional;
    private ForeignKeys keys = new ForeignKeys(List.of(), List.of());

    /** Takes a connection to the database of the first table. */
    CommitTransaction(Connection connection, List<TableCommit> tables) throws SQLException {
        super(connection, tables);
        TableCommit first = tables.getFirst();
        Transactions.committing(connection, first.address(), first.context().configuration());
        // Changes that were committed while waiting for a lock must be visible.
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    }

    /** Fails if a foreign key would prevent the commit. */
    void check() {
        try {
            for (TableCommit table : tables) {
                use(table).inspect(connection);
            }
            ForeignKeys.of(connection, tables).check(connection);
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /**
     * Moves the rows of the tables that need it, and rolls that back.
     *
     * @param needs what the writers have found, by run
     * @return the warnings about dry runs that were omitted or ended early
     */
    List<Problem> dryRun(Map<String, DryRun> needs) throws SQLException {
        Function<TableCommit, DryRun> need =
                it -> needs.getOrDefault(it.context().run(), DryRun.none(it.address()));
        if (tables.stream().map(need).noneMatch(DryRun::needed)) {
            return List.of();
        }
        for (TableCommit table : tables) {
            use(table).inspect(connection);
        }
        return DryRun.run(
                tables,
                it -> it.writableAsItIs() ? need.apply(it) : need.apply(it).with(UNALTERED),
                ForeignKeys.of(connection, tables)::linked,
                (some, absent) -> new CommitTransaction(connection, some).moveAndRollBack(absent));
    }

    private Optional<Obstacle> moveAndRollBack(List<TableUri> absent) throws SQLException {
        provisional = true;
        connection.setAutoCommit(true);
        try {
            connection.setCatalog(tables.getFirst().address().database());
            moveProvisionally();
            return Optional.empty();
        } catch (SQLException e) {
            FailureKind kind = ServerFailures.failure(e, tables.getFirst().address().dialect());
            if (tables.stream().anyMatch(it -> it.changePrevents(kind))) {
                return Optional.of(UNALTERED);
            }
            if (violatesKeyOf(absent, e)) {
                return Optional.of(Obstacle.OTHER_ROWS);
            }
            throw failure(e);
        } finally {
            Connections.rollBackIfOpen(connection);
        }
    }

    /** Returns whether an error is about a foreign key that leads from or to one of some tables. */
    private boolean violatesKeyOf(List<TableUri> some, SQLException e) throws SQLException {
        if (some.isEmpty() || !FOREIGN_KEY_VIOLATIONS.contains(e.getErrorCode())) {
            return false;
        }
        // The server omits the name of a key if the user lacks privileges on one of its tables.
        String message = String.valueOf(e.getMessage());
        return !message.contains("CONSTRAINT")
                || ForeignKey.all(connection).stream()
                        .filter(it -> message.contains(it.name()))
                        .flatMap(it -> Stream.of(it.child(), it.parent()))
                        .anyMatch(it -> some.stream().anyMatch(it::is));
    }

    @Override
    protected boolean transactionalDdl() {
        return false;
    }

    @Override
    protected void begin() throws SQLException {
        connection.setAutoCommit(false);
    }

    @Override
    protected void commitDurably() throws SQLException {
        connection.commit();
    }

    @Override
    protected List<List<TableCommit>> order(List<TableCommit> pending) throws SQLException {
        keys = ForeignKeys.of(connection, pending);
        List<List<TableCommit>> order = keys.order();
        for (List<TableCommit> some : order) {
            if (keys.cyclic(some)) {
                keys.lock(connection, some);
            }
        }
        // The keys were checked before, with the columns that the tables will have.
        if (!provisional) {
            keys.check(connection);
        }
        if (pending.stream().anyMatch(TableCommit::counted)) {
            String select = tables.getFirst().address().dialect().statements().get(Sql.NOW);
            String now = MysqlSyntax.timestamp(Connections.value(connection, select));
            pending.forEach(it -> it.begin(now, keys.refersTo(it)));
        }
        return order;
    }

    /** Only the server can check hidden keys, so its checks stay on for deletions if possible. */
    @Override
    protected void run(List<TableCommit> cycle, Phase phase) throws SQLException {
        boolean unchecked =
                keys.cyclic(cycle)
                        && (phase != Phase.DELETE || keys.refersToMissing(connection, cycle));
        if (unchecked) {
            Connections.run(connection, "SET foreign_key_checks = 0");
        }
        super.run(cycle, phase);
        if (unchecked) {
            Connections.run(connection, "SET foreign_key_checks = 1");
        }
    }
}
