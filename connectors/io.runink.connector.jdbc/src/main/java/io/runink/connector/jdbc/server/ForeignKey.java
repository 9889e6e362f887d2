package io.runink.connector.jdbc.server;

import io.runink.connector.jdbc.dialect.Dialect;
import io.runink.relational.Connections;
import io.runink.relational.TableUri;
import io.runink.relational.commit.Conditions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A foreign key in MySQL or MariaDB.
 *
 * @param columns the referring columns, in the order of {@code referenced}
 */
public record ForeignKey(
        String name, Table child, Table parent, List<String> columns, List<String> referenced) {

    private static final String SELECT =
            "SELECT constraint_name, table_schema, table_name, referenced_table_schema,"
                    + " referenced_table_name, column_name, referenced_column_name,"
                    + " @@lower_case_table_names"
                    + " FROM information_schema.key_column_usage"
                    + " WHERE referenced_table_name IS NOT NULL ORDER BY ordinal_position";

    /**
     * A table of any database on the server.
     *
     * @param ignoreCase whether the server ignores the case of names, as on Windows and macOS
     */
    public record Table(String database, String name, boolean ignoreCase) {

        public boolean is(TableUri address) {
            return same(database, address.database()) && same(name, address.table());
        }

        private boolean same(String one, String other) {
            return ignoreCase ? one.equalsIgnoreCase(other) : one.equals(other);
        }

        public String sql(Dialect dialect) {
            return dialect.name(database, name);
        }

        @Override
        public String toString() {
            return database + "." + name;
        }
    }

    /**
     * Returns all foreign keys that the user can see. The driver's metadata would scan the server's
     * tables again for each parent.
     */
    public static List<ForeignKey> all(Connection connection) throws SQLException {
        Map<List<String>, ForeignKey> keys = new LinkedHashMap<>();
        for (List<String> row : Connections.rows(connection, SELECT)) {
            boolean ignoreCase = !row.get(7).equals("0");
            ForeignKey key =
                    keys.computeIfAbsent(
                            row.subList(0, 3),
                            _ ->
                                    new ForeignKey(
                                            row.get(0),
                                            new Table(row.get(1), row.get(2), ignoreCase),
                                            new Table(row.get(3), row.get(4), ignoreCase),
                                            new ArrayList<>(),
                                            new ArrayList<>()));
            key.columns.add(row.get(5));
            key.referenced.add(row.get(6));
        }
        return List.copyOf(keys.values());
    }

    /** Returns the condition that row {@code s} refers to row {@code t}. */
    public String match(DatasetUri any) {
        return new Conditions(any).equal(referenced, columns);
    }
}
