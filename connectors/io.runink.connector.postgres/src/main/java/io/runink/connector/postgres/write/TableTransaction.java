package io.runink.connector.postgres.write;

import io.runink.api.error.Problem;
import io.runink.connector.postgres.server.PostgresError;
import io.runink.connector.postgres.server.ServerFailures;
import io.runink.connector.postgres.server.Sql;
import io.runink.connector.postgres.server.Transactions;
import io.runink.relational.Connections;
import io.runink.relational.SinkOptions.Mode;
import io.runink.relational.SqlError;
import io.runink.relational.TableUri;
import io.runink.relational.commit.CommitSequence;
import io.runink.relational.commit.DryRun;
import io.runink.relational.commit.DryRun.Obstacle;
import io.runink.relational.commit.StagedTable.Phase;
import io.runink.relational.group.TableOrder;
import io.runink.spi.connector.TwoPhaseWriter.OtherSink;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/** The commit of the sinks that share a database and a login. */
final class TableTransaction extends CommitSequence<TableCommit> {
    /** The foreign keys of the database. The key of a partition also counts for its root table. */
    private static final String KEYS =
            """
            SELECT DISTINCT cn.nspname, c.relname, pn.nspname, p.relname, c.oid <> k.conrelid,
              k.conname
            FROM pg_constraint k,
              unnest(ARRAY[k.conrelid, pg_partition_root(k.conrelid)::oid]) child,
              unnest(ARRAY[k.confrelid, pg_partition_root(k.confrelid)::oid]) parent,
              pg_class c, pg_namespace cn, pg_class p, pg_namespace pn
            WHERE k.contype = 'f' AND c.oid = child AND cn.oid = c.relnamespace
              AND p.oid = parent AND pn.oid = p.relnamespace AND c.oid <> p.oid
            ORDER BY 1, 2, 3, 4
            """;

    private static final String FOREIGN_KEY_VIOLATION = "23503";

    private final Map<TableCommit, List<TableCommit>> parents = new HashMap<>();

    /** The tables whose foreign keys only a dry run can check. */
    private final Set<TableCommit> related = new HashSet<>();

    private boolean partitionKeys;

    TableTransaction(Connection connection, List<TableCommit> tables) throws SQLException {
        super(connection, tables);
        begin();
    }

    @Override
    protected boolean transactionalDdl() {
        return true;
    }

    @Override
    protected void begin() throws SQLException {
        connection.commit();
        Transactions.beginCommit(connection, tables.getFirst().context().configuration());
    }

    @Override
    protected void commitDurably() throws SQLException {
        Transactions.commitDurably(connection);
    }

    /**
     * Checks the foreign keys that the writers could not: those that are part of a cycle, belong to
     * a partition, or refer to a table that loses rows. A dry run runs column defaults twice, so
     * sinks that only append, upsert or replace unreferenced tables are checked by queries instead.
     */
    void checkKeys(List<OtherSink> sinks) throws SQLException {
        List<List<TableCommit>> order = order(tables);
        Set<TableCommit> found = new HashSet<>();
        parents.values().forEach(found::addAll);
        for (TableCommit table : tables) {
            if (table.mode() == Mode.MERGE
                    && table.removesRows()
                    && !MissingKeys.referring(connection, table.address()).isEmpty()) {
                found.add(table);
            }
        }
        boolean removes = found.stream().anyMatch(TableCommit::removesRows);
        if (!removes && !partitionKeys && order.size() == tables.size()) {
            return;
        }
        found.addAll(parents.keySet());
        if (removes || found.stream().anyMatch(TableCommit::counted)) {
            related.addAll(found);
            return;
        }
        // The writers skipped the keys of cycles, because a parent was incomplete.
        for (List<TableCommit> cycle : order) {
            for (TableCommit table : cycle.size() > 1 ? cycle : List.<TableCommit>of()) {
                table.keys(connection, sinks).requireParents(connection, new Companions());
            }
        }
    }

    /**
     * Moves the rows of the tables that need it, and rolls that back.
     *
     * @param needs what the writers have found, by the quoted name of the table
     * @return the warnings about dry runs that were omitted or ended early
     */
    List<Problem> dryRun(Map<String, DryRun> needs) throws SQLException {
        Set<TableCommit> linked = new HashSet<>(parents.keySet());
        parents.values().forEach(linked::addAll);
        List<Problem> warnings =
                DryRun.run(
                        tables,
                        it ->
                                needs.getOrDefault(it.address().sql(), DryRun.none(it.address()))
                                        .requiredIf(related.contains(it)),
                        linked::contains,
                        (some, absent) ->
                                new TableTransaction(connection, some).moveAndRollBack(absent));
        connection.rollback();
        return warnings;
    }

    private Optional<Obstacle> moveAndRollBack(List<TableUri> absent) throws SQLException {
        try {
            moveProvisionally();
            Connections.run(connection, "SET CONSTRAINTS ALL IMMEDIATE");
            return Optional.empty();
        } catch (SQLException e) {
            if (!FOREIGN_KEY_VIOLATION.equals(e.getSQLState())) {
                throw failure(e);
            }
            connection.rollback();
            begin();
            if (connects(ServerFailures.constraint(e), absent)) {
                return Optional.of(Obstacle.OTHER_ROWS);
            }
            if (tables.size() == 1) {
                throw failure(e);
            }
            String database = tables.getFirst().address().database();
            throw PostgresError.VALUE_REFUSED.exception(
                    "together, the rows of the run violate the foreign key '%s' in database '%s'"
                            .formatted(ServerFailures.constraint(e), database),
                    "correct the rows that refer to a missing or rejected row, and run again");
        } finally {
            Connections.rollBackIfOpen(connection);
        }
    }

    /** Returns whether a foreign key of this name leads from or to one of some tables. */
    private boolean connects(String constraint, List<TableUri> some) throws SQLException {
        Set<String> names = Set.copyOf(some.stream().map(TableUri::sql).toList());
        return Connections.rows(connection, KEYS).stream()
                .filter(it -> it.getLast().equals(constraint))
                .anyMatch(it ->
                        names.contains(Sql.name(it.get(0), it.get(1)))
                                || names.contains(Sql.name(it.get(2), it.get(3))));
    }

    @Override
    protected List<List<TableCommit>> order(List<TableCommit> pending) throws SQLException {
        if (pending.size() == 1) {
            return List.of(pending);
        }
        Map<String, TableCommit> byName = new HashMap<>();
        for (TableCommit table : pending) {
            if (byName.put(table.address().sql(), table) != null) {
                throw SqlError.ADDRESS.at(
                        table.address(), "two sinks write %s", "combine their rows in one sink");
            }
        }
        for (List<String> key : Connections.rows(connection, KEYS)) {
            TableCommit child = byName.get(Sql.name(key.get(0), key.get(1)));
            TableCommit parent = byName.get(Sql.name(key.get(2), key.get(3)));
            if (child != null && parent != null) {
                parents.computeIfAbsent(child, _ -> new ArrayList<>()).add(parent);
                partitionKeys |= key.get(4).equals("t");
            }
        }
        List<List<TableCommit>> order =
                TableOrder.of(pending, it -> parents.getOrDefault(it, List.of()));
        for (List<TableCommit> cycle : order) {
            for (TableCommit table : cycle) {
                // The steps of a history must see each other's rows, so cannot be one statement.
                if (cycle.size() > 1 && table.mode() == Mode.HISTORY) {
                    throw PostgresError.OPTION.exception(
                            "the history '" + table.address() + "' is in a cycle of foreign keys",
                            "drop one of the foreign keys, or load the tables in separate runs");
                }
            }
        }
        return order;
    }

    @Override
    protected void beforeDeletions() throws SQLException {
        TableCommit.requireNoCascade(connection, tables);
    }

    /** The server checks keys at the end of a statement, so a single one changes a whole cycle. */
    @Override
    protected void run(List<TableCommit> cycle, Phase phase) throws SQLException {
        List<String> statements =
                cycle.stream().flatMap(it -> it.write(phase).statements().stream()).toList();
        if (cycle.size() == 1 || statements.size() < 2) {
            super.run(cycle, phase);
            return;
        }
        StringJoiner parts = new StringJoiner(", ", "WITH ", "");
        StringJoiner select = new StringJoiner(", ", " SELECT ", "");
        for (int i = 0; i < statements.size(); i++) {
            parts.add("runink_" + i + " AS (" + statements.get(i) + " RETURNING 1)");
            select.add("(SELECT count(*) FROM runink_" + i + ")");
        }
        use(cycle.getFirst());
        List<String> row = Connections.rows(connection, parts.toString() + select).getFirst();
        List<Long> counts = row.stream().map(Long::valueOf).toList();
        int first = 0;
        for (TableCommit table : cycle) {
            int end = first + table.write(phase).statements().size();
            use(table).require(connection, phase, counts.subList(first, end));
            first = end;
        }
    }
}
