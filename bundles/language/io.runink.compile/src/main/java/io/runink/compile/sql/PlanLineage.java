package io.runink.compile.sql;

import io.runink.compile.sql.ColumnFlow.InputColumn;
import io.runink.compile.sql.ColumnFlow.Use;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Follows columns through DuckDB's bound, unoptimized plan. DuckDB has resolved every name, star
 * and macro in it, and an expression refers to its operator's input columns by position. Each case
 * must therefore return the same columns as the operator's {@code GetColumnBindings}.
 */
final class PlanLineage {

    /** The table functions whose rows depend only on their arguments. */
    static final Set<String> GENERATORS =
            Set.of("range", "generate_series", "unnest", "repeat", "json_each", "json_tree");

    /** Members that reorder an operator's columns or rows in ways that are not followed. */
    private static final List<String> UNSUPPORTED =
            List.of(
                    "projection_map",
                    "projection_ids",
                    "projections",
                    "left_projection_map",
                    "right_projection_map",
                    "key_targets");

    /** Nested recursive queries are visited repeatedly, which can take exponential time. */
    private static final int VISITS_MAX = 100_000;

    /** Signals a plan that this class does not understand. */
    private static final class Unknown extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final Map<String, Integer> tables;
    private final Map<Integer, List<ColumnFlow>> ctes = new HashMap<>();

    /** The outer columns that the current correlated subquery reads. */
    private List<ColumnFlow> correlated = List.of();

    /** A number for each operator that has generated columns. */
    private final IdentityHashMap<Object, Integer> generators = new IdentityHashMap<>();

    private int visits;

    private PlanLineage(Map<String, Integer> tables) {
        this.tables = tables;
    }

    /**
     * Returns the result columns of a plan; empty if any part of it is not understood.
     *
     * @param tables the input of each table name
     */
    static Optional<List<ColumnFlow>> of(JsonTree plan, Map<String, Integer> tables) {
        try {
            return Optional.of(
                    new PlanLineage(tables)
                            .columns(plan).stream().map(ColumnFlow::ofInputs).toList());
        } catch (Unknown e) {
            return Optional.empty();
        }
    }

    private static void require(boolean understood) {
        if (!understood) {
            throw new Unknown();
        }
    }

    private static <T> T at(List<T> list, int index) {
        require(index >= 0 && index < list.size());
        return list.get(index);
    }

    private static List<ColumnFlow> both(List<ColumnFlow> left, List<ColumnFlow> right) {
        List<ColumnFlow> all = new ArrayList<>(left);
        all.addAll(right);
        return all;
    }

    private List<ColumnFlow> child(JsonTree operator, int index) {
        return columns(at(operator.items("children"), index));
    }

    private List<ColumnFlow> columns(JsonTree operator) {
        visits++;
        require(visits < VISITS_MAX && !operator.flag("delim_flipped"));
        require(UNSUPPORTED.stream().allMatch(it -> operator.items(it).isEmpty()));
        return switch (operator.text("type").replace("LOGICAL_", "")) {
            case "GET" -> scan(operator);
            case "DUMMY_SCAN" -> List.of(ColumnFlow.CONSTANT);
            case "EXPRESSION_GET" -> {
                List<ColumnFlow> input = child(operator, 0);
                yield generated(
                        operator,
                        union(
                                operator.items("expressions").stream()
                                        .map(row -> values(row.items(), input))
                                        .toList()));
            }
            case "PROJECTION" ->
                    generated(operator, values(operator.items("expressions"), child(operator, 0)));
            case "FILTER" -> equate(operator.get("expressions"), child(operator, 0));
            case "LIMIT", "ORDER_BY", "DISTINCT", "SAMPLE" -> child(operator, 0);
            case "WINDOW", "UNNEST" -> {
                List<ColumnFlow> input = child(operator, 0);
                yield both(
                        input, generated(operator, values(operator.items("expressions"), input)));
            }
            case "AGGREGATE_AND_GROUP_BY" ->
                    generated(operator, aggregate(operator, child(operator, 0)));
            case "PIVOT" -> pivot(operator.get("bound_pivot"), child(operator, 0));
            case "CROSS_PRODUCT", "POSITIONAL_JOIN" -> both(child(operator, 0), child(operator, 1));
            case "COMPARISON_JOIN", "ASOF_JOIN", "ANY_JOIN" ->
                    join(operator, child(operator, 0), child(operator, 1));
            case "DELIM_JOIN" -> correlatedJoin(operator);
            case "DELIM_GET" -> sized(operator, correlated);
            case "UNION", "INTERSECT" ->
                    union(operator.items("children").stream().map(this::columns).toList());
            case "EXCEPT" -> {
                // The second query only removes rows, but it must be understood too.
                List<ColumnFlow> _ = child(operator, 1);
                yield child(operator, 0);
            }
            case "MATERIALIZED_CTE" -> {
                ctes.put(operator.get("table_index").index(), child(operator, 0));
                yield child(operator, 1);
            }
            case "RECURSIVE_CTE" -> recursive(operator);
            case "CTE_REF" ->
                    sized(
                            operator,
                            ctes.getOrDefault(operator.get("cte_index").index(), List.of()));
            default -> throw new Unknown();
        };
    }

    private static List<ColumnFlow> sized(JsonTree operator, List<ColumnFlow> columns) {
        require(operator.items("chunk_types").size() == columns.size());
        return columns;
    }

    private List<ColumnFlow> scan(JsonTree operator) {
        List<JsonTree> read = operator.items("column_indexes");
        require(!read.isEmpty());
        List<ColumnFlow> columns = new ArrayList<>();
        if (GENERATORS.contains(operator.text("name"))) {
            List<ColumnFlow> input =
                    operator.items("children").isEmpty() ? List.of() : child(operator, 0);
            columns.addAll(
                    generated(
                            operator,
                            Collections.nCopies(read.size(), ColumnFlow.computed(input))));
            operator.items("projected_input").forEach(it -> columns.add(at(input, it.index())));
            return columns;
        }
        int input = tables.getOrDefault(operator.get("function_data").text("table"), -1);
        require(input >= 0 && operator.text("name").equals("seq_scan"));
        List<JsonTree> names = operator.items("names");
        for (JsonTree column : read) {
            require(column.get("index").value() instanceof Number);
            int index = column.get("index").index();
            // The row number has a special index.
            columns.add(
                    index < 0
                            ? ColumnFlow.CONSTANT.generated("row of " + input)
                            : new ColumnFlow(
                                    Map.of(
                                            new InputColumn(input, at(names, index).text()),
                                            Use.VALUE),
                                    true));
        }
        return columns;
    }

    /** Gives generated columns an identity, so that equalities can be followed through them. */
    private List<ColumnFlow> generated(JsonTree operator, List<ColumnFlow> columns) {
        int table = generators.computeIfAbsent(operator.value(), _ -> generators.size());
        return IntStream.range(0, columns.size())
                .mapToObj(i -> columns.get(i).generated(table + "." + i))
                .toList();
    }

    private static List<ColumnFlow> union(List<List<ColumnFlow>> queries) {
        int width = at(queries, 0).size();
        require(queries.stream().allMatch(it -> it.size() == width));
        return IntStream.range(0, width)
                .mapToObj(i -> ColumnFlow.either(queries.stream().map(it -> it.get(i)).toList()))
                .toList();
    }

    private List<ColumnFlow> recursive(JsonTree operator) {
        List<ColumnFlow> known = child(operator, 0);
        while (true) {
            ctes.put(operator.get("table_index").index(), known);
            List<ColumnFlow> next = union(List.of(known, child(operator, 1)));
            if (next.equals(known)) {
                return known;
            }
            known = next;
        }
    }

    private static List<ColumnFlow> aggregate(JsonTree operator, List<ColumnFlow> input) {
        List<ColumnFlow> columns =
                both(
                        values(operator.items("groups"), input),
                        values(operator.items("expressions"), input));
        operator.items("grouping_functions").forEach(_ -> columns.add(ColumnFlow.CONSTANT));
        return columns;
    }

    /** Handles a pivot with many values. DuckDB rewrites the others as filtered aggregates. */
    private static List<ColumnFlow> pivot(JsonTree pivot, List<ColumnFlow> input) {
        int groups = pivot.get("group_count").index();
        int width = pivot.items("types").size();
        require(groups >= 0 && groups < input.size() && groups < width);
        ColumnFlow cell = ColumnFlow.computed(input.subList(groups, input.size()));
        return both(input.subList(0, groups), Collections.nCopies(width - groups, cell));
    }

    private List<ColumnFlow> correlatedJoin(JsonTree operator) {
        List<ColumnFlow> left = child(operator, 0);
        List<ColumnFlow> outer = correlated;
        correlated = values(operator.items("duplicate_eliminated_columns"), left);
        List<ColumnFlow> right = child(operator, 1);
        correlated = outer;
        return join(operator, left, right);
    }

    private static List<ColumnFlow> join(
            JsonTree operator, List<ColumnFlow> left, List<ColumnFlow> right) {
        List<ColumnFlow> all = both(left, right);
        List<ColumnFlow> compared = new ArrayList<>();
        for (JsonTree condition : operator.items("conditions")) {
            ColumnFlow one = value(condition.get("left"), left);
            ColumnFlow other = value(condition.get("right"), right);
            compared.addAll(List.of(one, other));
            if (isEquality(condition.text("comparison"))) {
                match(condition.get("left"), condition.get("right"), left.size(), all);
            }
        }
        for (String key : List.of("condition", "predicate")) {
            compared.add(reads(operator.get(key), all));
            all = equate(operator.get(key), all);
        }
        return switch (operator.text("join_type")) {
            case "INNER", "LEFT", "RIGHT", "FULL", "SINGLE" -> all;
            case "SEMI" -> all.subList(0, left.size());
            case "ANTI" -> left;
            case "MARK" ->
                    both(all.subList(0, left.size()), List.of(ColumnFlow.computed(compared)));
            default -> throw new Unknown();
        };
    }

    private static boolean isEquality(String comparison) {
        return comparison.equals("COMPARE_EQUAL") || comparison.equals("COMPARE_NOT_DISTINCT_FROM");
    }

    /** Returns the columns after a condition, in which each equality links its two sides. */
    private static List<ColumnFlow> equate(JsonTree condition, List<ColumnFlow> input) {
        List<ColumnFlow> columns = new ArrayList<>(input);
        for (JsonTree part : condition.objects("function_data")) {
            if (isEquality(part.text("type"))) {
                match(part.get("left"), part.get("right"), 0, columns);
            } else if (part.text("type").equals("COMPARE_IN")) {
                List<JsonTree> operands = part.items("children");
                for (int i = 1; i < operands.size(); i++) {
                    match(operands.getFirst(), operands.get(i), 0, columns);
                }
            }
        }
        return columns;
    }

    /**
     * Links the sides of an equality, and the columns that are copies of them or already equal.
     *
     * @param offset the position of the first column that the right side refers to
     */
    private static void match(JsonTree left, JsonTree right, int offset, List<ColumnFlow> columns) {
        ColumnFlow one = value(left, columns);
        ColumnFlow other = value(right, columns.subList(offset, columns.size()));
        columns.replaceAll(column -> {
            ColumnFlow linked = column.overlaps(one) ? column.matched(other) : column;
            return column.overlaps(other) ? linked.matched(one) : linked;
        });
    }

    private static List<ColumnFlow> values(List<JsonTree> expressions, List<ColumnFlow> input) {
        return expressions.stream().map(it -> value(it, input)).toList();
    }

    private static ColumnFlow value(JsonTree expression, List<ColumnFlow> input) {
        String kind = expression.text("expression_class");
        require(!kind.isEmpty());
        if (kind.equals("BOUND_REF")) {
            return at(input, expression.get("index").index());
        }
        ColumnFlow all = reads(expression, input);
        if (Set.of("count", "count_star").contains(expression.text("name"))) {
            return all.atMost(Use.INDIRECT);
        }
        return kind.equals("BOUND_WINDOW")
                ? ColumnFlow.computed(
                        List.of(
                                all.atMost(Use.INDIRECT),
                                reads(expression, input, "partitions", "orders")))
                : all;
    }

    /** Returns everything that an expression reads, except in the given members of its root. */
    private static ColumnFlow reads(
            JsonTree expression, List<ColumnFlow> input, String... skipped) {
        List<ColumnFlow> read = new ArrayList<>();
        // The body of a lambda refers to its own arguments. The columns that it uses are children.
        for (JsonTree part : expression.without(skipped).objects("function_data")) {
            switch (part.text("expression_class")) {
                case "BOUND_REF" -> read.add(at(input, part.get("index").index()));
                // DuckDB does not assign positions in the arguments of table functions.
                case "BOUND_COLUMN_REF" -> {
                    require(part.get("depth").index() == 0);
                    read.addAll(input);
                }
                case "BOUND_SUBQUERY" -> throw new Unknown();
                default -> {
                    // Other expressions read only their children.
                }
            }
        }
        return ColumnFlow.computed(read);
    }
}
