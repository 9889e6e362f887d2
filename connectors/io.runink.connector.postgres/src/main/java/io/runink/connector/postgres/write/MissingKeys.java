package io.runink.connector.postgres.write;

import io.runink.connector.postgres.server.PostgresError;
import io.runink.connector.postgres.server.Sql;
import io.runink.relational.Connections;
import io.runink.relational.TableUri;
import io.runink.relational.commit.Load;
import io.runink.relational.table.ModeStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Checks the foreign keys to the rows that a merge would delete. */
final class MissingKeys {

    /**
     * The foreign keys to a table: the referring table, the name, the join of its row {@code c}
     * with {@code t}, whether a deletion changes that row, and whether the user sees all such rows.
     */
    private static final String REFERRING =
            """
            SELECT n.nspname, r.relname, c.conname, (
              SELECT string_agg(format('c.%I = t.%I', own.attname, theirs.attname), ' AND ')
              FROM unnest(c.conkey, c.confkey) k(one, other)
              JOIN pg_attribute own ON own.attrelid = c.conrelid AND own.attnum = k.one
              JOIN pg_attribute theirs ON theirs.attrelid = c.confrelid
                AND theirs.attnum = k.other),
              c.confdeltype NOT IN ('a', 'r'),
              has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(r.oid, 'SELECT')
                AND NOT row_security_active(r.oid)
            FROM pg_constraint c JOIN pg_class r ON r.oid = c.conrelid
            JOIN pg_namespace n ON n.oid = r.relnamespace
            WHERE c.conparentid = 0 AND c.confrelid IN
            """;

    private MissingKeys() {}

    /** Fails if a row that remains refers to a missing row, since the commit would then fail. */
    static void requireUnreferenced(
            Connection connection, Load load, ModeStatements modes, Companions others)
            throws SQLException {
        TableUri target = load.staging().target();
        // The keys name columns as the table does now, and the staged rows may lack some of them.
        boolean renames =
                load.columns().stream().anyMatch(it -> !load.plan().schema().before(it).equals(it));
        boolean whole = load.columns().containsAll(load.table().columns().keySet());
        for (List<String> key : referring(connection, target)) {
            String child = Sql.name(key.get(0), key.get(1));
            boolean self = child.equals(target.sql());
            if (renames
                    || !key.get(5).equals("t")
                    || (self && !whole)
                    || (!self && others.contains(child))) {
                continue;
            }
            String referenced =
                    "SELECT FROM %s t JOIN %s c ON %s WHERE %s"
                            .formatted(
                                    load.rows(),
                                    self ? modes.staging() : child,
                                    key.get(3),
                                    modes.missing());
            if (Connections.any(connection, referenced)) {
                throw referenced(target, key);
            }
        }
    }

    static List<List<String>> referring(Connection connection, TableUri target)
            throws SQLException {
        return Connections.rows(connection, REFERRING + Sql.tree(target.sql()));
    }

    /**
     * Fails if the server would delete or change a referring row that the run does not delete
     * itself. The commit calls it between its writes and its deletions.
     *
     * @param missing the condition on {@code t} under which the run deletes a row, by table
     */
    static void requireNoCascade(
            Connection connection, TableUri target, Map<String, String> missing)
            throws SQLException {
        String deleted = missing.get(target.sql());
        for (List<String> key : referring(connection, target)) {
            if (!key.get(4).equals("t")) {
                continue;
            }
            String child = Sql.name(key.get(0), key.get(1));
            String referenced =
                    "SELECT FROM %s t JOIN %s c ON %s WHERE %s"
                            .formatted(target.sql(), child, key.get(3), deleted);
            if (missing.containsKey(child)) {
                referenced +=
                        " AND NOT EXISTS (SELECT FROM "
                                + child
                                + " t WHERE t.tableoid = c.tableoid"
                                + " AND t.ctid = c.ctid AND "
                                + missing.get(child)
                                + ")";
            }
            // The row locks block new references until the commit.
            Connections.count(
                    connection,
                    "SELECT count(*) FROM (SELECT FROM %s t WHERE %s FOR UPDATE) locked"
                            .formatted(target.sql(), deleted));
            if (!key.get(5).equals("t") || Connections.any(connection, referenced)) {
                throw referenced(target, key);
            }
        }
    }

    private static RuntimeException referenced(TableUri target, List<String> key) {
        return PostgresError.VALUE_REFUSED.exception(
                "the run would delete rows of '%s' to which".formatted(target)
                        + " the foreign key '%s' of '%s' refers".formatted(key.get(2), key.get(1))
                        + (key.get(5).equals("t") ? "" : " from rows that the user cannot see"),
                "delete the referring rows first, or flag rows with deleted=\"COLUMN\"");
    }
}
