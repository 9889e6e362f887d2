package io.runink.duckdb;

import io.runink.api.error.RuninkException;
import java.util.regex.Pattern;

/**
 * Decides whether a query gives the same result if a stream replaces a table. A stream has no
 * statistics and no scan filters, so DuckDB may order rows, groups and conditions differently.
 */
final class StreamablePlan {

    /**
     * The permitted operators, parents first. The aggregate consumes all rows before the first
     * result.
     */
    private static final Pattern SHAPE =
            Pattern.compile(
                    "((LIMIT|PROJECTION) )*(ORDER_BY )?PROJECTION AGGREGATE_AND_GROUP_BY"
                            + "( (PROJECTION|FILTER|COMPARISON_JOIN|CROSS_PRODUCT|GET))++");

    /** These expose the position of a row, or make different strings equal. */
    private static final Pattern ORDER_DEPENDENT =
            Pattern.compile("(?i)rowid|setseed|collate|asof|\\bstats\\b");

    private static final String OPERATORS =
            "SELECT kind[9:] FROM nodes WHERE starts_with(kind, 'LOGICAL_') ORDER BY id";

    /**
     * Lists the scanned tables of a plan that has the {@link #SHAPE}, unless it has an obstacle.
     */
    private static final String SCANS =
            """
            , aggregate AS (SELECT value FROM nodes WHERE kind = 'LOGICAL_AGGREGATE_AND_GROUP_BY'),
            sort_keys AS (
                SELECT value, unnest(value->>'$.orders[*].expression.index') AS place
                FROM nodes WHERE kind = 'LOGICAL_ORDER_BY'),
            obstacles AS (
                -- Groups that ORDER BY does not distinguish.
                (SELECT unnest(range(json_array_length(value, '$.groups')::INT))::VARCHAR
                FROM aggregate
                EXCEPT SELECT value->>('$.children[0].expressions[' || place || '].index')
                FROM sort_keys)
                UNION ALL SELECT 'grouping sets' FROM aggregate
                WHERE json_array_length(value, '$.grouping_sets') > 1
                -- Functions and types whose result depends on the order of rows.
                UNION ALL (SELECT unnest(value->>'$.expressions[*].name') FROM aggregate
                EXCEPT SELECT unnest(['count', 'count_star', 'sum', 'avg', 'min', 'max']))
                UNION ALL (SELECT unnest(value->>'$.expressions[*].arguments[*].id') FROM aggregate
                EXCEPT SELECT unnest(['ANY', 'BOOLEAN', 'TINYINT', 'SMALLINT', 'INTEGER', 'BIGINT',
                    'DECIMAL', 'VARCHAR', 'DATE', 'TIMESTAMP', 'TIMESTAMP WITH TIME ZONE']))
                UNION ALL SELECT 'float key' FROM aggregate
                WHERE regexp_matches(value->>'groups', '"id":"(FLOAT|DOUBLE|INTERVAL)"')
                -- With statistics, DuckDB may not evaluate the argument, which could fail.
                UNION ALL SELECT 'computed count' FROM nodes
                WHERE kind = 'BOUND_AGGREGATE' AND (value->>'name') = 'count'
                    AND (value->>'$.children[0].type') <> 'BOUND_REF'
                -- A computation that could fail on a row that another condition excludes.
                UNION ALL SELECT 'computation'
                FROM aggregate, json_tree(aggregate.value->'children') AS node
                WHERE (node.value->>'expression_class') IN ('BOUND_FUNCTION', 'BOUND_CAST')
                    AND contains(node.value::VARCHAR, '"BOUND_REF"'))
            SELECT coalesce(value->>'$.function_data.table', '') FROM nodes
            WHERE kind = 'LOGICAL_GET' AND NOT EXISTS (FROM obstacles)
            """;

    private StreamablePlan() {}

    /** Returns whether a query that has a {@link BoundPlan} can scan a table as a stream. */
    static boolean allows(DuckDatabase duck, String sql, String table) {
        if (ORDER_DEPENDENT.matcher(sql).find()) {
            return false;
        }
        // A failure to store rows must not be taken for one of the analysis.
        duck.flush();
        try {
            String nodes =
                    "WITH nodes AS (SELECT id, value, value->>'type' AS kind FROM json_tree("
                            + DuckDatabase.literal(duck.plan(sql))
                            + ") WHERE type = 'OBJECT') ";
            return SHAPE.matcher(String.join(" ", duck.texts(nodes + OPERATORS))).matches()
                    && duck.texts(nodes + SCANS).stream().filter(table::equalsIgnoreCase).count()
                            == 1;
        } catch (RuninkException e) {
            // The plan is too large to analyze. The query itself may still run.
            return false;
        }
    }
}
