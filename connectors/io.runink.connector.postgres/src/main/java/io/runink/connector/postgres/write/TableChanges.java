package io.runink.connector.postgres.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.connector.postgres.server.Column;
import io.runink.connector.postgres.server.PostgresError;
import io.runink.connector.postgres.server.Sql;
import io.runink.connector.postgres.write.TargetTable.UniqueKey;
import io.runink.relational.Connections;
import io.runink.relational.table.SchemaPlan;
import io.runink.relational.table.SchemaPlan.Change;
import io.runink.relational.table.SchemaPlan.Fit;
import io.runink.relational.table.TableColumn;
import io.runink.relational.table.TableOptions;
import io.runink.relational.table.TableOptions.SchemaPolicy;
import io.runink.relational.table.TableShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * A schema plan for an existing table, and its SQL.
 *
 * @param types the SQL type of each column of the shape
 */
record TableChanges(TargetTable table, SchemaPlan plan, Map<String, String> types) {

    /** Finds a column that must remain NOT NULL: an identity column, or the replica identity. */
    private static final String IDENTITY =
            """
            SELECT 1 FROM pg_attribute WHERE attrelid = ?::regclass AND attname = ?
              AND (attidentity <> '' OR EXISTS (SELECT FROM pg_index
                WHERE indrelid = attrelid AND indisreplident AND attnum = ANY (indkey)))
            """;

    /** Returns the query for the objects that prevent a change of a column's type. */
    private static String blockers(String table, String column) {
        return """
        SELECT pg_describe_object(d.classid, d.objid, d.objsubid) FROM pg_attribute a
        JOIN pg_depend d ON d.refclassid = 'pg_class'::regclass
          AND d.refobjid = a.attrelid AND d.refobjsubid = a.attnum
        WHERE a.attrelid IN %1$s AND a.attname = %2$s AND (d.objsubid > 0
          OR d.classid::regclass::text IN
            ('pg_rewrite', 'pg_trigger', 'pg_policy', 'pg_proc', 'pg_publication_rel')
          OR d.classid = 'pg_attrdef'::regclass
            AND d.objid IN (SELECT oid FROM pg_attrdef WHERE adnum <> a.attnum))
        UNION ALL SELECT 'the partitioning or inheritance of the table' FROM pg_attribute a
        WHERE a.attrelid IN %1$s AND a.attname = %2$s
          AND (a.attinhcount > 0 AND a.attrelid = %3$s::regclass OR EXISTS (
            SELECT FROM pg_partitioned_table
            WHERE partrelid = a.attrelid AND a.attnum = ANY (partattrs)))
        """
                .formatted(Sql.tree(table), Sql.text(column), Sql.text(table));
    }

    /**
     * Plans the changes, and fails if there are conflicts.
     *
     * @param fits whether an existing column stores the values of a needed one
     */
    static TableChanges of(
            TargetTable table,
            TableShape shape,
            Map<String, String> types,
            BiPredicate<TableColumn, Column> fits) {
        List<SchemaPlan.Existing> existing =
                table.columns().keySet().stream()
                        .map(it ->
                                new SchemaPlan.Existing(
                                        it,
                                        table.filled().contains(it),
                                        !table.required().contains(it)))
                        .toList();
        SchemaPlan plan =
                SchemaPlan.of(
                        shape,
                        existing,
                        table.keys().stream().map(UniqueKey::columns).toList(),
                        (column, name) -> {
                            Column old = Objects.requireNonNull(table.columns().get(name));
                            if (shape.options().schema() == SchemaPolicy.EVOLVE
                                    && !table.checked().contains(name)
                                    && widens(ColumnCompatibility.type(old), column.type())) {
                                return Fit.WIDEN;
                            }
                            return fits.test(column, old) ? Fit.FITS : Fit.INCOMPATIBLE;
                        });
        TableChanges changes = new TableChanges(table, plan, types);
        if (!plan.conflicts().isEmpty()) {
            throw changes.refuse(plan.problem());
        }
        return changes;
    }

    /** Returns whether a column that another run may have added stores the staged values. */
    static boolean stores(TableColumn staged, Column column) {
        DataType type = ColumnCompatibility.type(column);
        return type.equals(staged.type()) || widens(staged.type(), type);
    }

    private static boolean widens(DataType from, DataType to) {
        DataType one = from.element();
        DataType other = to.element();
        return (one != null && other != null && to.kind() == Kind.LIST)
                ? SchemaPlan.widens(one, other)
                : SchemaPlan.widens(from, to);
    }

    private RuntimeException refuse(String problem) {
        return refuse(problem, "review and run");
    }

    private RuntimeException refuse(String problem, String action) {
        List<String> all = new ArrayList<>(statements(table.address().sql()));
        plan.conflicts().forEach(it -> all.add(statement(table.address().sql(), it)));
        return PostgresError.SCHEMA_CONFLICT.exception(
                "'" + table.address() + "' does not match the contract and the options: " + problem,
                "write to another table, or " + action + ": " + String.join("; ", all));
    }

    /** Fails if the server would reject the changes in the commit. */
    void requirePossible(Connection connection) throws SQLException {
        String name = table.address().sql();
        String fixed =
                "SELECT FROM pg_class WHERE (NOT pg_has_role(relowner, 'USAGE') OR relispartition"
                        + " OR relkind NOT IN ('r', 'p') OR reloftype <> 0) AND oid = "
                        + Sql.text(name)
                        + "::regclass";
        if (!plan.changes().isEmpty() && Connections.any(connection, fixed)) {
            throw refuse("the user does not own it, or it is not an independent table");
        }
        for (Change change : plan.changes()) {
            if (change instanceof SchemaPlan.Relax(String column)
                    && Connections.ask(connection, IDENTITY, name, plan.before(column))
                            .isPresent()) {
                throw refuse("'" + column + "' is an identity, so the contract must require it");
            }
            if (change instanceof SchemaPlan.Retype(TableColumn column)) {
                String old = plan.before(column.name());
                Optional<String> blocker = Connections.ask(connection, blockers(name, old));
                if (blocker.isPresent()) {
                    throw refuse(
                            "'%s' cannot be widened while %s depends on it"
                                    .formatted(old, blocker.get()),
                            "drop the dependent object, and create it again after you run");
                }
            }
        }
    }

    /** Returns the statements that apply the changes to the table, or to a copy of it. */
    List<String> statements(String name) {
        return plan.changes().stream().map(it -> statement(name, it)).toList();
    }

    private String statement(String name, Change change) {
        String action =
                switch (change) {
                    case SchemaPlan.Rename(String from, String to) ->
                            "RENAME COLUMN " + Sql.name(from) + " TO " + Sql.name(to);
                    // The existing rows need a start, because it becomes part of the key.
                    case SchemaPlan.Add(TableColumn it) ->
                            "ADD COLUMN "
                                    + definition(it, types)
                                    + (it.name().equals(TableOptions.VALID_FROM)
                                                    && !plan.conflicts().isEmpty()
                                            ? " DEFAULT now()"
                                            : "");
                    case SchemaPlan.Retype(TableColumn it) ->
                            "ALTER COLUMN %1$s TYPE %2$s USING %1$s::%2$s"
                                    .formatted(Sql.name(it.name()), types.get(it.name()));
                    case SchemaPlan.Relax(String it) ->
                            "ALTER COLUMN " + Sql.name(it) + " DROP NOT NULL";
                    case SchemaPlan.Rekey(List<String> key) -> rekey(key);
                };
        return "ALTER TABLE " + name + " " + action;
    }

    private String rekey(List<String> key) {
        List<String> actions = new ArrayList<>();
        table.keys().stream()
                .filter(it -> it.primary() || key.isEmpty())
                .limit(1)
                .forEach(it -> actions.add("DROP CONSTRAINT " + Sql.name(it.name())));
        if (!key.isEmpty()) {
            actions.add("ADD PRIMARY KEY (" + Sql.names(key) + ")");
        }
        return String.join(", ", actions);
    }

    /** Returns the name and type of a new column. */
    static String definition(TableColumn column, Map<String, String> types) {
        if (column.name().getBytes(UTF_8).length > StagingTable.NAME_BYTES_MAX) {
            throw PostgresError.SCHEMA_CONFLICT.exception(
                    "the column name '" + column.name() + "' is longer than PostgreSQL allows",
                    "rename it to at most " + StagingTable.NAME_BYTES_MAX + " bytes in a step");
        }
        return Sql.name(column.name()) + " " + types.get(column.name());
    }

    /** Returns the SQL types of the columns that the sink maintains. */
    static Map<String, String> managedTypes(TableShape shape) {
        Map<String, String> types = new LinkedHashMap<>();
        shape.managed().forEach(it -> types.put(it.name(), ColumnCompatibility.sqlType(it.type())));
        return types;
    }
}
