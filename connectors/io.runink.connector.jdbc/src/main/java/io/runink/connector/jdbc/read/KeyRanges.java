package io.runink.connector.jdbc.read;

import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.connector.jdbc.server.TableMetadata;
import io.runink.relational.Column;
import io.runink.relational.ValueKind;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;

/**
 * Splits a table into ranges of its primary key, which must be a single positive integer. The key
 * also serves as the row's position.
 *
 * @param key the key column in SQL
 * @param first the lowest key
 * @param last the highest key, or less than {@code first} if there are no rows
 * @param width the number of keys in a range
 */
record KeyRanges(String key, long first, long last, long width) {

    /** A position has 40 bits. */
    private static final BigDecimal KEY_MAX = BigDecimal.valueOf((1L << 40) - 1);

    /** Limits the number of ranges when keys are sparse. */
    private static final int RANGES_MAX = 10_000;

    /** Returns the key column, or empty if the table cannot be split by key. */
    static Optional<Column> key(Connection connection, Relation relation) throws SQLException {
        DatasetUri address = relation.address();
        if (!address.hasTable()) {
            return Optional.empty();
        }
        List<String> names = TableMetadata.of(connection, address).primaryKey(address.table());
        return names.size() == 1
                ? relation.column(names.getFirst()).filter(KeyRanges::whole)
                : Optional.empty();
    }

    private static boolean whole(Column column) {
        return column.form() == ValueKind.WHOLE
                || (column.form() == ValueKind.DECIMAL
                        && column.precision() > 0
                        && column.scale() == 0);
    }

    /** Returns the ranges in the current snapshot, or empty if a key is not a valid position. */
    static Optional<KeyRanges> of(
            Connection connection, Relation relation, Column column, int splitKeys)
            throws SQLException {
        String key = relation.reference(column);
        String bounds = "SELECT MIN(" + key + "), MAX(" + key + ") FROM " + relation.from();
        try (Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery(bounds)) {
            found.next();
            BigDecimal first = found.getBigDecimal(1);
            BigDecimal last = found.getBigDecimal(2);
            if (first == null || last == null) {
                return Optional.of(new KeyRanges(key, 1, 0, splitKeys));
            }
            if (first.signum() <= 0 || last.compareTo(KEY_MAX) > 0) {
                return Optional.empty();
            }
            long spread = last.longValueExact() - first.longValueExact();
            long width = Math.max(splitKeys, spread / RANGES_MAX + 1);
            return Optional.of(new KeyRanges(key, first.longValue(), last.longValue(), width));
        }
    }

    int count() {
        return Math.toIntExact((last - first + width) / width);
    }

    /** Returns the first key of a range. */
    long start(int range) {
        return first + range * width;
    }

    /** Returns the SQL condition for the rows of a range. */
    String condition(int range) {
        return key + " BETWEEN " + start(range) + " AND " + (start(range + 1) - 1);
    }
}
