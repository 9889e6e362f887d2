package io.runink.duckdb;

import io.runink.api.contract.Field;
import io.runink.api.error.RuninkException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * What a query reads and does, from its plan before optimization. The optimized plan of a query
 * over empty tables says nothing about other rows.
 *
 * @param columns for each table that it reads, the indexes of the columns that it uses
 * @param rowWise whether it only projects and filters one table, with the same result however the
 *     rows are divided
 * @param nested whether it has subqueries, which may select columns that nothing uses
 */
record BoundPlan(Map<String, Set<Integer>> columns, boolean rowWise, boolean nested) {

    private static final String TABLE_SCAN = "seq_scan";

    /** The table functions that read nothing but their arguments. */
    private static final Set<String> PURE =
            Set.of(
                    "range",
                    "generate_series",
                    "unnest",
                    "repeat",
                    "repeat_row",
                    "json_each",
                    "json_tree");

    /** Calls that bind the SQL in their argument, which may differ each time. */
    private static final Pattern DYNAMIC =
            Pattern.compile("(?i)\"function_name\":\"query(_table)?\"");

    /** Functions whose value is constant only within one query, such as the current time. */
    private static final Pattern PER_QUERY =
            Pattern.compile(
                    "\"name\":\"(now|today|age|(get_)?current_\\w+|transaction_timestamp"
                            + "|txid_current|setseed|stats)\"");

    /** The operators, functions and constants of a plan, except nulls. */
    private static final Pattern MEANING =
            Pattern.compile("\"(type\":\"LOGICAL_\\w+|name\":\"[^\"]*|is_null\":false,[^}]*)");

    private static final Set<List<String>> ROW_WISE =
            Set.of(
                    List.of("LOGICAL_PROJECTION", "LOGICAL_GET"),
                    List.of("LOGICAL_PROJECTION", "LOGICAL_FILTER", "LOGICAL_GET"));

    /** Lists the operators, parents first, each as "type:function:column indexes:table". */
    private static final String OPERATORS =
            """
            SELECT concat(value->>'type', ':', value->>'name', ':',
                array_to_string(value->>'$.column_indexes[*].index', ' '), ':',
                value->>'$.function_data.table')
            FROM json_tree(?)
            WHERE type = 'OBJECT' AND starts_with(value->>'type', 'LOGICAL_') ORDER BY id\
            """;

    /** Returns the plan of a valid query; empty if it may read more than the plan shows. */
    static Optional<BoundPlan> of(DuckDatabase duck, String sql) {
        try {
            String json = duck.plan(sql);
            return json.isEmpty() || dynamic(duck, sql) ? Optional.empty() : parse(duck, json);
        } catch (RuninkException e) {
            // The plan is too large or too deep to analyze. The query itself may still run.
            return Optional.empty();
        }
    }

    /**
     * Removes the columns that only a subquery selects, as {@code SELECT *} does.
     *
     * @param tables the columns of each table
     * @param setup creates the query's tables and variables
     */
    BoundPlan pruned(
            String sql,
            Map<String, List<Field>> tables,
            long memoryBytes,
            Consumer<DuckDatabase> setup) {
        if (!nested) {
            return this;
        }
        try (DuckDatabase duck = DuckDatabase.forPruning(memoryBytes)) {
            setup.accept(duck);
            String json = duck.plan(sql, true);
            Map<String, Set<Integer>> fewer = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            if (!json.isEmpty()) {
                parse(duck, json).ifPresent(it -> fewer.putAll(it.columns));
            }
            columns.forEach((table, bound) ->
                    fewer.computeIfAbsent(table, _ -> new HashSet<>(bound)).retainAll(bound));
            List<String> before = meaning(duck, sql);
            tables.forEach((name, fields) -> {
                Set<Integer> stored = fewer.getOrDefault(name, Set.of());
                duck.drop(name);
                duck.create(name, fields, it -> stored.isEmpty() ? it == 0 : stored.contains(it));
            });
            // The binder folds a function of an omitted column, so that unnest can lose all rows.
            return meaning(duck, sql).equals(before) ? new BoundPlan(fewer, rowWise, nested) : this;
        } catch (RuninkException e) {
            // The query then runs with the columns that it selects.
            return this;
        }
    }

    private static List<String> meaning(DuckDatabase duck, String sql) {
        return MEANING.matcher(duck.plan(sql)).results().map(MatchResult::group).toList();
    }

    private static boolean dynamic(DuckDatabase duck, String sql) {
        return DYNAMIC.matcher(duck.syntaxTree(sql)).find();
    }

    private static Optional<BoundPlan> parse(DuckDatabase duck, String json) {
        Map<String, Set<Integer>> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        List<String> types = new ArrayList<>();
        for (String operator : duck.texts(OPERATORS.replace("?", DuckDatabase.literal(json)))) {
            String[] parts = operator.split(":", 4);
            types.add(parts[0]);
            if (!parts[0].equals("LOGICAL_GET") || PURE.contains(parts[1])) {
                continue;
            }
            if (!parts[1].equals(TABLE_SCAN)) {
                return Optional.empty();
            }
            Set<Integer> used = columns.computeIfAbsent(parts[3], _ -> new HashSet<>());
            for (String index : parts[2].split(" ", -1)) {
                // Virtual columns, such as rowid, have indexes near 2^64.
                if (index.matches("\\d{1,9}")) {
                    used.add(Integer.parseInt(index));
                }
            }
        }
        boolean rowWise =
                ROW_WISE.contains(types) && columns.size() == 1 && !PER_QUERY.matcher(json).find();
        return Optional.of(
                new BoundPlan(
                        columns, rowWise, Collections.frequency(types, "LOGICAL_PROJECTION") > 1));
    }
}
