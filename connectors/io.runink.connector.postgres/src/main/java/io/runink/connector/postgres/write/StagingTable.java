package io.runink.connector.postgres.write;

import io.runink.connector.postgres.server.Columns;
import io.runink.connector.postgres.server.DatasetUri;
import io.runink.connector.postgres.server.PostgresError;
import io.runink.connector.postgres.server.ServerFailures;
import io.runink.connector.postgres.server.Sql;
import io.runink.connector.postgres.server.Transactions;
import io.runink.relational.Column;
import io.runink.relational.Connections;
import io.runink.relational.SqlError;
import io.runink.relational.StagingNames;
import io.runink.relational.commit.Load;
import io.runink.relational.commit.Staging;
import io.runink.relational.table.TableColumn;
import io.runink.relational.table.TargetTable;
import io.runink.relational.table.TargetTable.Trait;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * If the server supports logical replication, the staging table is unlogged while its rows change.
 * A change to it would stop a subscriber that lacks it. Making it logged afterward copies its rows.
 */
record StagingTable(DatasetUri target, String name) implements Staging {
    /** The row number column, which is added if batches need lookups. */
    static final String ROW = Sql.name(StagingNames.ROW);

    /** The check that represents the bounds of the target's partitions, which LIKE omits. */
    static final String PARTITION = "runink_partition";

    /** The check that rejects rows outside the partition that the option 'where' specifies. */
    static final String WHERE = "runink_where";

    /** The newest partitions come first, since most rows belong to them. */
    private static final String BOUNDS =
            "SELECT coalesce(string_agg(coalesce("
                    + "pg_get_partition_constraintdef(relid), 'true'), ' OR '"
                    + " ORDER BY relid::oid DESC) FILTER (WHERE isleaf), 'false')"
                    + " FROM pg_partition_tree(to_regclass(?)) HAVING count(*) > 0";

    /** Has a row if logical replication cannot see any table. */
    static final String UNPUBLISHED =
            "SELECT WHERE current_setting('wal_level') <> 'logical'"
                    + " AND NOT EXISTS (SELECT FROM pg_publication)";

    /**
     * Returns the indexes of a table that differs from a new target only in its name. Subscribers
     * and event triggers must see the creation of the target and its rows.
     */
    private static final String RENAMABLE =
            """
            SELECT ARRAY(SELECT (SELECT relname::text FROM pg_class WHERE oid = indexrelid)
                FROM pg_index WHERE indrelid = c.oid) AS indexes
            FROM pg_class c WHERE oid = ?::regclass AND relchecks = 0 AND relpersistence = 'p'
                AND to_regclass(?) IS NULL AND NOT EXISTS (SELECT FROM pg_event_trigger) AND EXISTS
            """
                    + "("
                    + UNPUBLISHED
                    + ")";

    /** Follows the number of rows in the table's comment, which versions up to 1.0.0 lack. */
    private static final String COMMENT = " rows of a Runink run that is not yet committed";

    /** The longest name that PostgreSQL does not truncate. */
    static final int NAME_BYTES_MAX = 63;

    @Override
    public boolean exists(Connection connection) throws SQLException {
        return Catalog.exists(connection, target.beside(name));
    }

    @Override
    public StagingTable kept() {
        return new StagingTable(target, StagingNames.PREFIX + StagingNames.digest(name) + "_kept");
    }

    /** Returns the name of the staging table's copy of a unique index. */
    String index(int number) {
        return StagingNames.PREFIX + StagingNames.digest(name) + "_" + number;
    }

    /**
     * Creates the table for rows of this schema. Dropping a column drops the checks that use it.
     */
    void create(Connection connection, Load load, TableChanges planned, boolean unpublished)
            throws SQLException {
        List<String> statements = new ArrayList<>(List.of(dropping()));
        List<String> names = load.columns();
        boolean exists = load.plan().table().exists();
        List<String> parts = new ArrayList<>();
        if (exists) {
            parts.add("LIKE " + target.sql() + " INCLUDING CONSTRAINTS");
            bounds(connection)
                    .ifPresent(it -> parts.add("CONSTRAINT " + PARTITION + " CHECK (" + it + ")"));
        } else {
            for (TableColumn it : load.plan().shape().all()) {
                parts.add(planned.definition(it) + (it.required() ? " NOT NULL" : ""));
            }
        }
        String create = unpublished ? "CREATE TABLE " : "CREATE UNLOGGED TABLE ";
        statements.add(create + sql() + " (" + String.join(", ", parts) + ")");
        statements.addAll(planned.statements(sql()));
        List<String> changes = new ArrayList<>();
        for (Column it : load.table().names().stream().map(load.table()::column).toList()) {
            String column = Sql.name(it.name());
            // COPY has a special syntax for arrays and composites, so stage them as JSON.
            if (!names.contains(it.name())) {
                changes.add("DROP COLUMN " + column);
            } else if (it.nested() && !exists) {
                changes.add("ALTER COLUMN " + column + " TYPE jsonb USING NULL");
            } else if (it.nested()) {
                changes.add("DROP COLUMN " + column);
                changes.add("ADD COLUMN " + column + " jsonb");
            }
        }
        if (!changes.isEmpty()) {
            statements.add("ALTER TABLE " + sql() + " " + String.join(", ", changes));
        }
        Sql.run(connection, statements.toArray(String[]::new));
        if (!load.options().where().isEmpty()) {
            restrict(connection, load.syntax().partition());
        }
    }

    private void restrict(Connection connection, String partition) throws SQLException {
        try {
            Sql.run(
                    connection,
                    "ALTER TABLE %s ADD CONSTRAINT %s CHECK ((%s) IS TRUE)"
                            .formatted(sql(), WHERE, partition));
        } catch (SQLException e) {
            if (!ServerFailures.refusesRow(e) && !"42883".equals(e.getSQLState())) {
                throw e;
            }
            throw PostgresError.OPTION.exception(
                    "option 'where' of '"
                            + target
                            + "' has a value that is not of its column's type",
                    "correct the value, such as day = '2026-01-31'");
        }
    }

    /** Creates the target's schema if it is missing, because this table is stored in it. */
    void createSchema(Connection connection) throws SQLException {
        String name = Sql.text(target.schema());
        if (!Connections.any(
                connection, "SELECT FROM pg_namespace WHERE nspname = " + name + "::name")) {
            Sql.run(
                    connection,
                    Sql.lock(target.schema()),
                    // Taking a lock on a relation also refreshes the session's catalog cache.
                    "SELECT FROM pg_catalog.pg_am",
                    "CREATE SCHEMA IF NOT EXISTS " + Sql.name(target.schema()));
        }
    }

    /** Returns the condition under which a partition accepts a row; empty if not partitioned. */
    Optional<String> bounds(Connection connection) throws SQLException {
        return Connections.ask(connection, BOUNDS, target.sql());
    }

    /** Returns the names of a table's columns. */
    static List<String> columns(Connection connection, String table) throws SQLException {
        return Columns.ofTable(connection, table).stream().map(Column::name).toList();
    }

    /**
     * Creates the indexes that are needed while rows arrive.
     *
     * @param numbered whether rows have numbers
     */
    void createIndexes(Connection connection, RowConstraints rules, boolean numbered)
            throws SQLException {
        if (numbered) {
            Sql.run(
                    connection,
                    "ALTER TABLE " + sql() + " ADD COLUMN " + ROW + " bigint",
                    "CREATE INDEX ON " + sql() + " (" + ROW + ")");
        }
        for (int i = 0; i < rules.keys().size(); i++) {
            String on = " ON " + sql() + " (" + Sql.names(rules.keys().get(i).columns()) + ")";
            Sql.run(connection, "CREATE UNIQUE INDEX " + Sql.name(index(i)) + on);
        }
    }

    /** Makes the rows durable once the transaction commits. They must not change afterward. */
    void seal(Connection connection, long rows) throws SQLException {
        Sql.run(
                connection,
                "ALTER TABLE " + sql() + " DROP COLUMN IF EXISTS " + ROW + ", SET LOGGED",
                "COMMENT ON TABLE " + sql() + " IS " + Sql.text(rows + COMMENT));
        // A server empties unlogged tables when it recovers from a crash.
        if (count(connection) != rows) {
            throw SqlError.CONNECTION_LOST.at(
                    target,
                    "the server of %s lost staged rows, which happens in a crash or failover",
                    "run the scenario again");
        }
    }

    /** Returns the number of rows that {@link #seal} has recorded. */
    OptionalLong sealedRows(Connection connection) throws SQLException {
        String rows = comment(connection).replace(COMMENT, "");
        return rows.matches("\\d+") ? OptionalLong.of(Long.parseLong(rows)) : OptionalLong.empty();
    }

    String comment(Connection connection) throws SQLException {
        String select = "SELECT obj_description(?::regclass, 'pg_class')";
        return Connections.ask(connection, select, sql()).orElse("");
    }

    /** Converts the columns that were staged as JSON to the target's types. */
    void convert(Connection connection, Load load) throws SQLException {
        TargetTable table = load.table();
        for (Column column : load.columns().stream().map(table::column).toList()) {
            if (!column.nested()) {
                continue;
            }
            String name = Sql.name(column.name());
            String alter = "ALTER TABLE " + sql() + " ALTER COLUMN " + name;
            String type = table.type(column.name());
            // The function needs a row type, and the target may not have the column yet.
            String row =
                    Sql.name(target.schema(), StagingNames.PREFIX + StagingNames.digest(sql()));
            requireUnrounded(connection, column, type);
            Sql.run(
                    connection,
                    "CREATE TYPE " + row + " AS (v " + type + ")",
                    alter
                            + " TYPE "
                            + type
                            + " USING (jsonb_populate_record(NULL::"
                            + row
                            + ", jsonb_build_object('v', "
                            + name
                            + "))).v",
                    "DROP TYPE " + row);
            if (table.has(column.name(), Trait.NOT_NULL)) {
                Sql.run(connection, alter + " SET NOT NULL");
            }
        }
    }

    /** JSON from a string column has no declared precision, so only its values can be checked. */
    private void requireUnrounded(Connection connection, Column column, String type)
            throws SQLException {
        String rounded =
                "SELECT FROM %s s, jsonb_to_record(jsonb_build_object('v', s.%s)) r(v %s)"
                                .formatted(sql(), Sql.name(column.name()), column.type())
                        + " WHERE r.v <> r.v::"
                        + type;
        if (type.matches("(numeric|time|timestamp|interval)\\(.*")
                && Connections.any(connection, rounded)) {
            throw target.errors().typeUnfit(column.name(), type, "element");
        }
    }

    /** Returns the COPY statement that loads the given columns. */
    String copy(List<String> columns, boolean numbered) {
        String names = Sql.names(columns) + (numbered ? ", " + ROW : "");
        return "COPY " + sql() + " (" + names + ") FROM STDIN";
    }

    /** Creates the target by renaming this table, which saves a copy; false if that is unsafe. */
    boolean becomeTarget(Connection connection, PreparedCommit prepared) throws SQLException {
        String key = target.table() + "_pkey";
        List<List<String>> found =
                Connections.list(
                        connection,
                        RENAMABLE,
                        it -> Sql.strings(it, "indexes"),
                        sql(),
                        target.beside(key).sql());
        if (found.isEmpty()
                || found.getFirst().size() != (prepared.key().isEmpty() ? 0 : 1)
                || key.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX) {
            return false;
        }
        String alter = "ALTER TABLE " + sql();
        List<String> statements = new ArrayList<>();
        String primary = alter + " ADD CONSTRAINT " + Sql.name(key) + " PRIMARY KEY USING INDEX ";
        found.getFirst().forEach(it -> statements.add(primary + Sql.name(it)));
        statements.add("COMMENT ON TABLE " + sql() + " IS NULL");
        statements.add(alter + " RENAME TO " + Sql.name(target.table()));
        Sql.run(connection, statements.toArray(String[]::new));
        return true;
    }

    @Override
    public void abort(Connection connection) throws SQLException {
        Transactions.beginUninterrupted(connection);
        Sql.run(connection, dropping());
        connection.commit();
    }

    @Override
    public void drop(Connection connection) throws SQLException {
        Sql.run(connection, "DROP TABLE IF EXISTS " + sql() + ", " + kept().sql());
    }

    /** The transaction of a crashed client may still be creating or dropping the table. */
    private String dropping() {
        return Sql.lock(sql()) + ";DROP TABLE IF EXISTS " + sql() + ", " + kept().sql();
    }
}
