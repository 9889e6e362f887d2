package io.runink.connector.jdbc.write;

import io.runink.connector.jdbc.dialect.Sql;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.relational.Connections;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The MariaDB sequences that provide the defaults of written columns. Unlike AUTO_INCREMENT, a
 * sequence does not advance when a row specifies its own value.
 *
 * @param byColumn the quoted name of each sequence
 */
record Sequences(StagingTable staging, Map<String, String> byColumn) {

    private static final Pattern DEFAULT = Pattern.compile("nextval\\((`[^`]+`\\.`[^`]+`)\\)");

    static Sequences of(Connection connection, StagingTable staging, List<String> columns)
            throws SQLException {
        DatasetUri target = staging.target();
        Map<String, String> byColumn = new TreeMap<>();
        for (List<String> row : target.rows(connection, Sql.COLUMNS, target.table())) {
            Matcher sequence = DEFAULT.matcher(row.getLast());
            if (columns.contains(row.getFirst()) && sequence.matches()) {
                byColumn.put(row.getFirst(), sequence.group(1));
            }
        }
        return new Sequences(staging, byColumn);
    }

    /** Fails if the user may not read or advance the sequences. */
    void require(Connection connection) throws SQLException {
        for (String sequence : byColumn.values()) {
            Series.of(connection, sequence);
            Connections.ask(connection, "SELECT SETVAL(" + sequence + ", 0) FROM DUAL WHERE 1 = 0");
        }
    }

    /**
     * SETVAL never moves a sequence backward, but accepts any other value. One beyond the limits
     * would exhaust the sequence, and one between two steps would shift all later values.
     */
    void advance(Connection connection) throws SQLException {
        for (Map.Entry<String, String> it : byColumn.entrySet()) {
            Series series = Series.of(connection, it.getValue());
            String select =
                    """
                    SELECT CAST(%1$s(%2$s + 0) AS SIGNED) FROM %3$s
                    WHERE %2$s + 0 BETWEEN %4$s AND %5$s
                    """
                            .formatted(
                                    series.step().signum() < 0 ? "MIN" : "MAX",
                                    staging.target().dialect().name(it.getKey()),
                                    staging.sql(),
                                    series.min(),
                                    series.max());
            String extreme = Connections.rows(connection, select).getFirst().getFirst();
            if (!extreme.isEmpty()) {
                BigInteger last = series.lastUpTo(new BigInteger(extreme));
                Connections.ask(connection, "SELECT SETVAL(" + it.getValue() + ", " + last + ")");
            }
        }
    }

    /**
     * The values that a sequence generates.
     *
     * @param step 0 if the server derives it from {@code auto_increment_increment}
     */
    private record Series(BigInteger start, BigInteger step, BigInteger min, BigInteger max) {

        static Series of(Connection connection, String sequence) throws SQLException {
            String select =
                    "SELECT start_value, increment, minimum_value, maximum_value FROM " + sequence;
            List<BigInteger> row =
                    Connections.rows(connection, select).getFirst().stream()
                            .map(BigInteger::new)
                            .toList();
            return new Series(row.get(0), row.get(1), row.get(2), row.get(3));
        }

        /** Returns the last value that is not past the given one, in the sequence's direction. */
        BigInteger lastUpTo(BigInteger value) {
            return switch (step.signum()) {
                case 1 -> value.subtract(value.subtract(start).mod(step));
                case -1 -> value.add(start.subtract(value).mod(step.negate()));
                default -> value;
            };
        }
    }
}
