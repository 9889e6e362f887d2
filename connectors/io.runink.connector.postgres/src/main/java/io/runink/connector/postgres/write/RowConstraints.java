package io.runink.connector.postgres.write;

import io.runink.connector.postgres.server.ServerFailures;
import io.runink.connector.postgres.server.Sql;
import io.runink.relational.Column;
import io.runink.relational.Connections;
import io.runink.relational.ValueKind;
import io.runink.relational.commit.Expected;
import io.runink.relational.commit.Load;
import io.runink.relational.table.TargetTable.Trait;
import io.runink.relational.table.TargetTable.UniqueKey;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The target's constraints on single rows, in addition to those in {@link ColumnLimit}. Rows that
 * violate one are rejected with the name of the constraint.
 *
 * @param columns the columns of the rows, in order
 * @param checks the columns of each CHECK constraint, by name
 * @param keys the unique indexes, except the key that identifies rows
 * @param types the types of the columns whose values only the server can validate
 */
record RowConstraints(
        List<String> columns,
        Map<String, List<String>> checks,
        List<UniqueKey> keys,
        Map<String, String> types) {

    private static final String CHECKS =
            "SELECT conname, ARRAY(SELECT attname::text FROM pg_attribute"
                    + " WHERE attrelid = conrelid AND attnum = ANY (conkey) ORDER BY attnum) AS own"
                    + " FROM pg_constraint WHERE conrelid = ?::regclass AND contype = 'c'";

    static RowConstraints of(Connection connection, Load load, Schema rows) throws SQLException {
        List<String> columns = load.columns();
        Map<String, List<String>> checks = new LinkedHashMap<>();
        Connections.Mapper<Map.Entry<String, List<String>>> read =
                it -> Map.entry(it.getString("conname"), Sql.strings(it, "own"));
        Connections.list(connection, CHECKS, read, load.staging().sql())
                .forEach(it -> checks.put(it.getKey(), it.getValue()));
        Map<String, String> types = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            Column column = load.table().column(columns.get(i));
            boolean text = rows.getFields().get(i).getType() instanceof ArrowType.Utf8;
            if (load.table().has(column.name(), Trait.DOMAIN)
                    || (text && column.form() != ValueKind.TEXT)) {
                types.put(column.name(), column.type());
            }
        }
        return new RowConstraints(columns, checks, load.rowKeys(), types);
    }

    /** Returns whether the server accepts every row that is within the column limits. */
    boolean none() {
        return checks.isEmpty() && types.isEmpty() && keys.isEmpty();
    }

    /**
     * Describes what the server expected instead of a rejected value. Returns null if the error
     * identifies no column.
     */
    @Nullable Expected expected(SQLException e, StagingTable staging) {
        String name = ServerFailures.constraint(e);
        List<String> checked = checks.getOrDefault(name, List.of());
        if (name.equals(StagingTable.PARTITION)) {
            return new Expected(
                    checked.isEmpty() ? 0 : columns.indexOf(checked.getFirst()),
                    "a value for which the table has a partition");
        }
        if (name.equals(StagingTable.WHERE)) {
            return new Expected(
                    columns.indexOf(checked.getFirst()), "the value that 'where' specifies");
        }
        for (int i = 0; i < columns.size(); i++) {
            if (checked.contains(columns.get(i))) {
                return new Expected(i, "what the check '" + name + "' allows");
            }
        }
        for (int i = 0; i < keys.size(); i++) {
            if (name.equals(staging.index(i))) {
                return Expected.unique(columns, keys.get(i));
            }
        }
        String column = ServerFailures.column(e, columns);
        String type = types.getOrDefault(column, "");
        if (column.isEmpty() || !columns.contains(column)) {
            return null;
        }
        return new Expected(
                columns.indexOf(column),
                !name.isEmpty()
                        ? "what the check '" + name + "' allows"
                        : type.isEmpty()
                                ? "a value that it takes"
                                : "a value of type '" + type + "'");
    }
}
