package io.runink.connector.postgres.server;

import io.runink.relational.Connections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Computes the generated columns of a table for staged rows, which is cheaper than a dry run. */
public final class GeneratedColumns {
    /**
     * Returns each column's value as an expression, whether it is required, and whether the value
     * alone decides if the column accepts a row. It does if it is computed from staged columns, and
     * no constraint or index can refuse it. An explicit cast would truncate a string, so the
     * function that enforces the length is called as it is in an assignment.
     */
    private static final String FIND =
            """
            SELECT CASE WHEN limiter IS NULL
                THEN format('(%s)::%s', formula, format_type(atttypid, atttypmod))
                ELSE format('%s((%s)::%s, %s, false)', limiter, formula,
                    format_type(atttypid, -1), atttypmod) END,
              attnotnull,
              typtype = 'b' AND (typcategory <> 'A' OR atttypmod < 0)
                AND NOT EXISTS (
                    SELECT FROM regexp_matches(adbin::text, ':varattno (-?\\d+)', 'g') used
                    WHERE used[1]::int NOT IN (SELECT attnum FROM pg_attribute
                        WHERE attrelid = adrelid AND attname IN (SELECT attname FROM pg_attribute
                            WHERE attrelid = ?::regclass AND attnum > 0)))
                AND NOT EXISTS (SELECT FROM pg_constraint WHERE contype <> 'n' AND (
                    conrelid = adrelid AND adnum = ANY (conkey)
                    OR confrelid = adrelid AND adnum = ANY (confkey)))
                AND NOT EXISTS (SELECT FROM pg_index JOIN pg_class c ON c.oid = indexrelid
                    JOIN pg_am m ON m.oid = c.relam
                    WHERE indrelid = adrelid AND adnum = ANY (indkey) AND (indisunique
                        OR attlen < 0 AND (amname, typname) <> ('gin', 'tsvector')))
            FROM pg_attribute JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
                JOIN pg_type t ON t.oid = atttypid
                CROSS JOIN pg_get_expr(adbin, adrelid) formula
                LEFT JOIN LATERAL (SELECT castfunc::regproc FROM pg_cast
                    JOIN pg_proc p ON p.oid = castfunc
                    WHERE castsource = atttypid AND casttarget = atttypid AND pronargs = 3)
                    l(limiter) ON true
            WHERE attrelid = ?::regclass AND attgenerated <> '' AND NOT attisdropped
            """;

    private GeneratedColumns() {}

    /**
     * Returns true only if the generated columns certainly accept all staged rows. Otherwise, a dry
     * run decides, and reports the server's own error.
     */
    public static boolean accept(Connection connection, String target, String staging)
            throws SQLException {
        List<String> tests = new ArrayList<>(List.of("true"));
        for (List<String> column : Connections.rows(connection, FIND, staging, target)) {
            if (!column.getLast().equals("t")) {
                return false;
            }
            // Counting evaluates the expression for every row.
            String least = column.get(1).equals("t") ? "count(*)" : "0";
            tests.add("count(" + column.getFirst() + ") >= " + least);
        }
        String select = "SELECT " + String.join(" AND ", tests) + " FROM " + staging;
        return Transactions.attempt(connection, _ -> true, select).equals(Optional.of("t"));
    }
}
