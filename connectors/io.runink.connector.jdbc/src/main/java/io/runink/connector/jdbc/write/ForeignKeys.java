package io.runink.connector.jdbc.write;

import io.runink.connector.jdbc.dialect.Dialect;
import io.runink.connector.jdbc.server.ForeignKey;
import io.runink.connector.jdbc.server.ForeignKey.Table;
import io.runink.connector.jdbc.server.JdbcError;
import io.runink.relational.Connections;
import io.runink.relational.group.TableOrder;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The foreign keys from and to the tables of a transaction. MySQL checks a key for each row and
 * cannot defer it, so queries check the state after the commit instead.
 */
record ForeignKeys(List<TableCommit> tables, List<ForeignKey> keys) {

    /** Loads the keys. The server alone checks those of a single sink that is not counted. */
    static ForeignKeys of(Connection connection, List<TableCommit> tables) throws SQLException {
        boolean needed = tables.size() > 1 || tables.stream().anyMatch(TableCommit::counted);
        return new ForeignKeys(tables, needed ? ForeignKey.all(connection) : List.of());
    }

    private Optional<TableCommit> written(Table table) {
        return tables.stream().filter(it -> table.is(it.address())).findFirst();
    }

    private List<ForeignKey> from(TableCommit child) {
        return keys.stream().filter(it -> it.child().is(child.address())).toList();
    }

    /** Returns the tables with parents first. Those of a cycle share a list. */
    List<List<TableCommit>> order() {
        return TableOrder.of(
                tables,
                child ->
                        from(child).stream().flatMap(it -> written(it.parent()).stream()).toList());
    }

    /** Returns whether no order of tables satisfies the server's checks. */
    boolean cyclic(List<TableCommit> some) {
        TableCommit first = some.getFirst();
        return some.size() > 1
                || (first.counted()
                        && from(first).stream().anyMatch(it -> it.parent().is(first.address())));
    }

    boolean refersTo(TableCommit parent) {
        return keys.stream().anyMatch(it -> it.parent().is(parent.address()));
    }

    /** Returns whether a row of a cycle refers to a row of it that {@code merge} will delete. */
    boolean refersToMissing(Connection connection, List<TableCommit> cycle) throws SQLException {
        for (TableCommit child : cycle) {
            for (ForeignKey key : from(child)) {
                Optional<String> missing =
                        written(key.parent())
                                .filter(cycle::contains)
                                .flatMap(it -> it.missingRows(key.referenced()));
                String join =
                        " p JOIN " + child.rows() + " c ON " + key.match(child.address().dialect());
                if (missing.isPresent() && Connections.hasRows(connection, missing.get() + join)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Locks the rows that the server would lock if it checked the keys of a cycle. */
    void lock(Connection connection, List<TableCommit> cycle) throws SQLException {
        for (TableCommit table : cycle) {
            Connections.run(
                    connection,
                    "SELECT count(*) FROM " + table.address().qualified() + " FOR UPDATE");
            for (ForeignKey key : from(table)) {
                String parent = key.parent().sql(table.address().dialect());
                Connections.run(
                        connection, "SELECT count(*) FROM " + parent + " LOCK IN SHARE MODE");
            }
        }
    }

    /** Fails if the commit would leave a row without its parent, or cascade to another row. */
    void check(Connection connection) throws SQLException {
        List<TableCommit> cycles =
                order().stream().filter(this::cyclic).flatMap(List::stream).toList();
        for (ForeignKey found : keys) {
            TableCommit child = written(found.child()).orElse(null);
            TableCommit parent = written(found.parent()).orElse(null);
            ForeignKey key =
                    new ForeignKey(
                            found.name(),
                            found.child(),
                            found.parent(),
                            child == null ? found.columns() : child.renamed(found.columns()),
                            parent == null
                                    ? found.referenced()
                                    : parent.renamed(found.referenced()));
            if (child != null
                    && child.writes(key.columns())
                    && (child.counted() || parent != null || cycles.contains(child))) {
                requireParents(connection, key, child, parent);
            }
            if (parent != null
                    && (parent.counted() || cycles.contains(parent))
                    && parent.removes(key.referenced())) {
                requireNoChildren(connection, key, child, parent);
            }
        }
    }

    private static void requireParents(
            Connection connection, ForeignKey key, TableCommit child, @Nullable TableCommit parent)
            throws SQLException {
        Dialect dialect = child.address().dialect();
        String filled =
                key.columns().stream()
                        .map(it -> "c." + dialect.name(it) + " IS NOT NULL AND ")
                        .collect(Collectors.joining());
        String select =
                "SELECT 1 FROM %s c WHERE %s%s"
                        .formatted(child.staging().sql(), filled, orphan(dialect, key, parent));
        if (Connections.ask(connection, select).isPresent()) {
            throw JdbcError.VALUE_REFUSED.exception(
                    "rows of %s violate the foreign key '%s': '%s' would lack their parents"
                            .formatted(child.address().place(), key.name(), key.parent()),
                    "load the parents first, or reject such rows in the contract");
        }
    }

    private static void requireNoChildren(
            Connection connection, ForeignKey key, @Nullable TableCommit child, TableCommit parent)
            throws SQLException {
        Dialect dialect = parent.address().dialect();
        String children = child == null ? key.child().sql(dialect) : child.survivors(key.columns());
        // A row that has no parent now is not the fault of this run.
        String select =
                "SELECT 1 FROM %s c WHERE %s AND NOT (%s)"
                        .formatted(
                                children,
                                orphan(dialect, key, parent),
                                absent(dialect, key, parent.rows()));
        if (Connections.ask(connection, select).isPresent()) {
            throw JdbcError.VALUE_REFUSED.exception(
                    "the run would remove rows of %s to which '%s' refers by the foreign key '%s'"
                            .formatted(parent.address().place(), key.child(), key.name()),
                    "delete the referring rows first, or flag rows with deleted=\"COLUMN\"");
        }
    }

    /** Returns the condition that row {@code c} has no parent after the commit. */
    private static String orphan(Dialect dialect, ForeignKey key, @Nullable TableCommit parent) {
        if (parent == null) {
            return absent(dialect, key, key.parent().sql(dialect));
        }
        String old = absent(dialect, key, parent.survivors(key.referenced()));
        // In other columns, the staging table contains generated values.
        return parent.writes(key.referenced())
                ? absent(dialect, key, parent.staging().sql()) + " AND " + old
                : old;
    }

    private static String absent(Dialect dialect, ForeignKey key, String parents) {
        return "NOT EXISTS (SELECT 1 FROM " + parents + " p WHERE " + key.match(dialect) + ")";
    }
}
