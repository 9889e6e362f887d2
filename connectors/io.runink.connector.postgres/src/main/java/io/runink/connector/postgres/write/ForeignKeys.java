package io.runink.connector.postgres.write;

import io.runink.connector.postgres.server.DatasetUri;
import io.runink.connector.postgres.server.PostgresError;
import io.runink.connector.postgres.server.Sql;
import io.runink.relational.Connections;
import io.runink.relational.commit.Conditions;
import io.runink.relational.commit.Expected;
import io.runink.relational.commit.Lookup;
import io.runink.spi.connector.TwoPhaseWriter.OtherSink;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The foreign keys of the target. The referenced row may be committed, or staged by another sink of
 * the run.
 *
 * @param columns the columns of the rows, in order
 * @param renamed gives the name that a column of the target has in the staging table
 * @param selfReferences the keys to the target itself, which may refer to a later row of the run
 */
record ForeignKeys(
        StagingTable staging,
        List<String> columns,
        UnaryOperator<String> renamed,
        List<Key> keys,
        List<Key> selfReferences) {

    /**
     * Omits the entries that PostgreSQL derives for each partition of a referenced table. The key
     * of a single partition is included if the staged rows have the columns of its bounds.
     */
    private static final String FIND =
            """
            SELECT c.conname, n.nspname, r.relname, r.relkind = 'p' AS partitioned,
              c.confrelid = c.conrelid AS self,
                CASE WHEN c.conrelid <> target THEN pg_get_partition_constraintdef(c.conrelid) END
                    AS bounds,
                ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = c.conrelid
                    AND c.conrelid <> target) AS bounded,
              quote_ident(n.nspname) || '.' || quote_ident(r.relname) AS parent,
              has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(r.oid, 'SELECT')
                AND NOT row_security_active(r.oid) AS visible,
              ARRAY(SELECT a.attname::text FROM unnest(c.conkey) WITH ORDINALITY k(number, place)
                JOIN pg_attribute a ON a.attrelid = c.conrelid AND a.attnum = k.number
                ORDER BY k.place) AS own,
              ARRAY(SELECT a.attname::text FROM unnest(c.confkey) WITH ORDINALITY k(number, place)
                JOIN pg_attribute a ON a.attrelid = c.confrelid AND a.attnum = k.number
                ORDER BY k.place) AS theirs
            FROM to_regclass(?) target, pg_constraint c JOIN pg_class r ON r.oid = c.confrelid
            JOIN pg_namespace n ON n.oid = r.relnamespace
            WHERE (c.conrelid = target OR c.conparentid = 0
                    AND c.conrelid IN (SELECT relid FROM pg_partition_tree(target))
                    AND c.confrelid NOT IN (SELECT relid FROM pg_partition_tree(target))
                    AND EXISTS (SELECT FROM pg_constraint
                        WHERE conrelid = to_regclass(?) AND conname = ?::name))
                AND c.contype = 'f' AND c.confrelid NOT IN (
                SELECT relid FROM pg_partition_ancestors(c.conrelid) WHERE relid <> c.conrelid)
              AND NOT EXISTS (SELECT FROM pg_constraint p
                WHERE p.oid = c.conparentid AND p.conrelid = c.conrelid)
            ORDER BY c.conname
            """;

    /**
     * A foreign key.
     *
     * @param own the referring columns, as the staging table names them
     * @param bounds the condition under which the key applies to a row; empty if it is unknown
     * @param parent the SQL name of the referenced table
     * @param visible whether the user sees all of its rows, as the server's own check does
     * @param writers the sinks of the run that write that table; at most one
     */
    record Key(
            String name,
            boolean self,
            List<String> own,
            Optional<String> bounds,
            String parent,
            boolean partitioned,
            List<String> theirs,
            boolean visible,
            List<OtherSink> writers) {}

    /** A table in which a key's parents may be, with its names for the referenced columns. */
    private record Parent(String table, List<String> columns) {}

    static ForeignKeys none(StagingTable staging, List<String> columns) {
        return new ForeignKeys(staging, columns, it -> it, List.of(), List.of());
    }

    static ForeignKeys find(
            Connection connection,
            StagingTable staging,
            List<String> columns,
            UnaryOperator<String> renamed,
            List<OtherSink> others)
            throws SQLException {
        DatasetUri target = staging.target();
        List<Key> keys =
                Connections.list(
                        connection,
                        FIND,
                        it -> read(it, target, renamed, others),
                        target.sql(),
                        staging.sql(),
                        StagingTable.PARTITION);
        List<Key> selfReferences = new ArrayList<>(keys.stream().filter(Key::self).toList());
        keys.removeIf(it -> it.self() || it.bounds().isEmpty() || !columns.containsAll(it.own()));
        selfReferences.removeIf(it ->
                !columns.containsAll(it.own())
                        || !it.theirs().stream().map(renamed).allMatch(columns::contains));
        return new ForeignKeys(staging, columns, renamed, keys, selfReferences);
    }

    private static Key read(
            ResultSet row, DatasetUri target, UnaryOperator<String> renamed, List<OtherSink> others)
            throws SQLException {
        String parent = Sql.name(row.getString("nspname"), row.getString("relname"));
        // The bounds of a partition use the present names of its columns.
        boolean known =
                Sql.strings(row, "bounded").stream().allMatch(it -> renamed.apply(it).equals(it));
        return new Key(
                row.getString("conname"),
                row.getBoolean("self"),
                Sql.strings(row, "own").stream().map(renamed).toList(),
                Optional.of(Objects.requireNonNullElse(row.getString("bounds"), "true"))
                        .filter(_ -> known),
                row.getString("parent"),
                row.getBoolean("partitioned"),
                Sql.strings(row, "theirs"),
                row.getBoolean("visible"),
                others.stream().filter(it -> writes(it, target, parent)).toList());
    }

    /** Returns whether a sink writes a table, given by its quoted name, of the same database. */
    static boolean writes(OtherSink sink, DatasetUri target, String table) {
        if (!sink.uri().startsWith(target.server().scheme() + ":")) {
            return false;
        }
        DatasetUri other = DatasetUri.parse(sink.uri());
        return other.sameDatabase(target) && other.sql().equals(table);
    }

    /** Returns whether {@link #lookups} can return any checks. */
    boolean anyVisible() {
        return keys.stream().anyMatch(Key::visible);
    }

    /** Returns whether there is a key that only the server can check. */
    boolean anyHidden() {
        return !keys.stream().allMatch(Key::visible);
    }

    /**
     * Returns the checks for the next batch. Keys whose parent still receives rows are deferred.
     */
    List<Lookup> lookups(Connection connection) throws SQLException {
        List<Lookup> lookups = new ArrayList<>();
        for (Key key : keys) {
            if (key.visible() && complete(key)) {
                int column = columns.indexOf(key.own().getFirst());
                Expected expected = Expected.parent(column, key.parent(), key.name());
                lookups.add(new Lookup(orphan(connection, key), expected));
            }
        }
        return lookups;
    }

    /** Fails if a staged row refers to a row that neither the run nor its parent table has. */
    void requireParents(Connection connection, Companions companions) throws SQLException {
        for (Key key : keys) {
            // Also orders the commits when the key cannot be checked here.
            boolean ordered = complete(key);
            // The transaction checks a cycle as a whole.
            boolean cycle =
                    !ordered
                            && key.writers().stream()
                                    .allMatch(it ->
                                            companions.contains(DatasetUri.parse(it.uri()).sql()));
            if (key.writers().isEmpty() || !key.visible() || cycle) {
                continue;
            }
            String orphans = "SELECT FROM " + staging.sql() + " s WHERE " + orphan(connection, key);
            if (Connections.any(connection, orphans)) {
                throw orphans(key, ordered);
            }
        }
    }

    /**
     * Fails if a staged row refers to a row that the target will not have after the commit.
     *
     * @param replaced whether the commit deletes the existing rows
     */
    void requireOwnParents(Connection connection, boolean replaced) throws SQLException {
        for (Key key : selfReferences) {
            Parent staged = new Parent(staging.sql(), key.theirs().stream().map(renamed).toList());
            List<Parent> parents = replaced ? List.of(staged) : List.of(staged, committed(key));
            String orphans = "SELECT FROM " + staging.sql() + " s WHERE " + orphan(key, parents);
            if (key.visible() && Connections.any(connection, orphans)) {
                throw PostgresError.VALUE_REFUSED.exception(
                        "a row for '%s' violates the foreign key '%s' to the same table"
                                .formatted(staging.target(), key.name()),
                        "correct the row, or load the row that it refers to");
            }
        }
    }

    private RuntimeException orphans(Key key, boolean ordered) {
        String problem =
                "a row for '%s' violates the foreign key '%s' to '%s', which the run also writes"
                        .formatted(staging.target(), key.name(), key.parent());
        return ordered
                ? PostgresError.VALUE_REFUSED.exception(
                        problem,
                        "correct the row; to have such rows rejected instead, read the parent's"
                                + " rows from a separate source that is declared first")
                : PostgresError.VALUE_REFUSED.exception(
                        problem + " but cannot commit first",
                        "load the parent table in an earlier run, or use the same user and secrets"
                                + " for both sinks");
    }

    /** Returns whether all of the key's writers have received their rows. */
    private static boolean complete(Key key) {
        return staged(key).size() == key.writers().stream().filter(it -> !it.unchanged()).count();
    }

    /** Returns the staging tables of the key's writers that have received all of their rows. */
    private static List<Parent> staged(Key key) {
        List<Parent> tables = new ArrayList<>();
        for (OtherSink writer : key.writers()) {
            for (PreparedCommit prepared :
                    writer.prepared().map(PreparedCommit::parse).stream().toList()) {
                Map<String, String> names = new HashMap<>();
                prepared.was().forEach((name, old) -> names.put(old, name));
                tables.add(
                        new Parent(
                                DatasetUri.parse(writer.uri()).beside(prepared.staging()).sql(),
                                key.theirs().stream()
                                        .map(it -> names.getOrDefault(it, it))
                                        .toList()));
            }
        }
        return tables;
    }

    /** Returns the condition under which the staged row {@code s} violates a key. */
    private String orphan(Connection connection, Key key) throws SQLException {
        List<Parent> parents = new ArrayList<>();
        parents.add(committed(key));
        for (Parent parent : staged(key)) {
            if (StagingTable.columns(connection, parent.table()).containsAll(parent.columns())) {
                parents.add(parent);
            }
        }
        return orphan(key, parents);
    }

    /** Like the server's check, this ignores tables that inherit from the parent. */
    private static Parent committed(Key key) {
        return new Parent((key.partitioned() ? "" : "ONLY ") + key.parent(), key.theirs());
    }

    private String orphan(Key key, List<Parent> parents) {
        Conditions sql = new Conditions(staging.target());
        String applies = sql.filled(key.own()) + " AND " + key.bounds().orElseThrow();
        return parents.stream()
                .map(it -> " AND " + sql.absent(it.table(), it.columns(), key.own()))
                .collect(Collectors.joining("", applies, ""));
    }
}
