package io.runink.connector.postgres.read;

import io.runink.connector.postgres.server.DatasetUri;
import io.runink.connector.postgres.server.PostgresError;
import io.runink.connector.postgres.server.RowSecurity;
import io.runink.connector.postgres.server.Sql;
import io.runink.relational.Connections;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * A table or view, and the ways in which it can be read.
 *
 * @param sql the quoted name
 * @param lockable whether it can be locked against column changes and against TRUNCATE, which
 *     snapshots do not hide
 * @param heaps the tables whose blocks contain its rows, or empty if it cannot be read by block
 * @param table whether its rows have the ID of the transaction that wrote them
 * @param policies whether row-level security applies to the relation itself
 */
record Relation(String sql, boolean lockable, List<Heap> heaps, boolean table, boolean policies) {

    /** A table that has its own heap storage. */
    record Heap(String sql, long blocks) {}

    /** The first version that can scan a block range without reading earlier blocks. */
    private static final int BLOCK_RANGES_VERSION = 14;

    /** A row's line number has 40 bits, of which 9 are its position within an 8 KiB block. */
    private static final long BLOCKS_MAX = 1L << 31;

    private static final String HEAP =
            "c.relkind IN ('r', 'm') AND coalesce(m.amname, 'heap') = 'heap'"
                    + " AND has_table_privilege(c.oid, 'SELECT') AND NOT row_security_active(c.oid)"
                    + " AS heap, pg_relation_size(c.oid) / current_setting('block_size')::int"
                    + " AS blocks";

    private static final String FIND =
            "SELECT c.oid::bigint, c.relkind, c.relhassubclass,"
                    + " has_table_privilege(c.oid, 'SELECT') AS allowed,"
                    + " row_security_active(c.oid) AS policies, "
                    + HEAP
                    + " FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
                    + " LEFT JOIN pg_am m ON m.oid = c.relam"
                    + " WHERE n.nspname = ? AND c.relname = ?"
                    + " AND c.relkind IN ('r', 'p', 'v', 'm', 'f')";

    private static final String PARTITIONS =
            "SELECT n.nspname, c.relname, "
                    + HEAP
                    + " FROM pg_partition_tree(?::oid::regclass) t"
                    + " JOIN pg_class c ON c.oid = t.relid"
                    + " JOIN pg_namespace n ON n.oid = c.relnamespace"
                    + " LEFT JOIN pg_am m ON m.oid = c.relam"
                    + " WHERE t.isleaf ORDER BY n.nspname, c.relname";

    static Relation find(Connection connection, DatasetUri address) throws SQLException {
        Connections.Mapper<Relation> read = it -> read(connection, address, it);
        List<Relation> found =
                Connections.list(connection, FIND, read, address.schema(), address.table());
        if (found.isEmpty()) {
            throw PostgresError.TABLE_MISSING.exception(
                    "table or view '" + address + "' does not exist",
                    "correct the name, which is case-sensitive; 'runi discover' lists the tables");
        }
        return found.getFirst();
    }

    private static Relation read(Connection connection, DatasetUri address, ResultSet found)
            throws SQLException {
        String kind = found.getString("relkind");
        boolean plain = kind.equals("r") || kind.equals("p");
        return new Relation(
                address.sql(),
                found.getBoolean("allowed") && (plain || kind.equals("v")),
                heaps(connection, address, found),
                plain,
                found.getBoolean("policies"));
    }

    private static List<Heap> heaps(Connection connection, DatasetUri address, ResultSet found)
            throws SQLException {
        List<Heap> heaps = new ArrayList<>();
        if (found.getString("relkind").equals("p")) {
            if (!found.getBoolean("policies")) {
                heaps = partitions(connection, found.getString("oid"));
            }
        } else if (found.getBoolean("heap") && !found.getBoolean("relhassubclass")) {
            heaps.add(new Heap(address.sql(), found.getLong("blocks")));
        }
        return heaps.stream().mapToLong(Heap::blocks).sum() < BLOCKS_MAX ? heaps : List.of();
    }

    /** Returns the partitions, or none if any of them must be read through its parent. */
    private static List<Heap> partitions(Connection connection, String table) throws SQLException {
        List<Heap> heaps = new ArrayList<>();
        for (List<String> it : Connections.rows(connection, PARTITIONS, table)) {
            if (!it.get(2).equals("t")) {
                return List.of();
            }
            heaps.add(new Heap(Sql.name(it.get(0), it.get(1)), Long.parseLong(it.get(3))));
        }
        return List.copyOf(heaps);
    }

    /** Returns whether row-level security applies to it or, for a view, to one of its tables. */
    boolean hidesRows(Connection connection) throws SQLException {
        return table ? policies : RowSecurity.applies(connection, sql);
    }

    /** Prevents schema changes and truncation until the transaction ends. */
    void lock(Connection connection) throws SQLException {
        if (lockable) {
            Connections.run(connection, "LOCK TABLE " + sql + " IN ACCESS SHARE MODE");
        }
    }

    /** Returns the splits, which are identical as long as the rows on disk are. */
    List<Split> splits(Connection connection, int blocks) throws SQLException {
        if (heaps.isEmpty()) {
            return List.of(new Split("FROM " + sql + " WHERE true", false, 0));
        }
        boolean ranges = connection.getMetaData().getDatabaseMajorVersion() >= BLOCK_RANGES_VERSION;
        List<Split> splits = new ArrayList<>();
        long before = 0;
        for (Heap heap : heaps) {
            long step = ranges ? blocks : Math.max(1, heap.blocks());
            for (long from = 0; from < heap.blocks(); from += step) {
                String range =
                        "FROM ONLY %s WHERE ctid >= '(%d,0)'::tid AND ctid < '(%d,0)'::tid"
                                .formatted(heap.sql(), from, from + step);
                splits.add(new Split(range, true, before));
            }
            before += heap.blocks();
        }
        return List.copyOf(splits);
    }
}
