package io.runink.compile.sql;

import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values in a query that can differ between compilation and a run, such as the time.
 *
 * <p>Only DuckDB's optimizer removes CASE branches, filters and arms of a union, and the analysis
 * does not run it. The binder, however, evaluates arguments in two cases. It replaces a call with
 * NULL if an argument is a constant NULL ({@code FunctionBinder::BindScalarFunction}), which also
 * removes the columns in the other arguments. And some arguments determine a result's type.
 */
final class RunValues {

    /** Includes {@code random}, which stands for a parameter; see {@link QueryText#sample}. */
    private static final Pattern FUNCTIONS =
            Pattern.compile(
                    "(?i)(get_)?current_.*|now|today|ag[eo]|transaction_timestamp|txid_current"
                            + "|getvariable|version|in_search_path|get_block_size|pg_.*"
                            + "|json_serialize_.*|random");

    /** The functions that are written like columns. */
    private static final Pattern KEYWORDS =
            Pattern.compile("(?i)(current_|local)time(stamp)?|current_(date|catalog|schema)");

    /** The start of every filled partition placeholder. */
    private static final Pattern MONTH = Pattern.compile("\\d{4}-\\d\\d");

    /** The functions and operators whose type depends on an argument after the first. */
    private static final Pattern TYPED_BY_VALUE =
            Pattern.compile(
                    "(?i)(from_json|json_transform|regexp_extract).*|date_?part|unnest|unlist"
                            + "|(struct|union|array|list)_(extract.*|element)"
                            + "|(list|array)_aggr.*|aggregate");

    private final List<JsonTree> syntax;
    private final Map<Integer, List<JsonTree>> byLocation;
    private final boolean partitioned;

    /** The lowercase aliases of the expressions that contain such a value. */
    private final Set<String> aliases = new HashSet<>();

    /**
     * Finds the values in a statement's syntax tree.
     *
     * @param partitioned whether partition placeholders were filled in its strings
     */
    RunValues(JsonTree statement, boolean partitioned) {
        this.syntax = statement.objects();
        this.partitioned = partitioned;
        this.byLocation =
                syntax.stream()
                        .filter(it -> location(it) >= 0 && !it.text("class").isEmpty())
                        .collect(Collectors.groupingBy(RunValues::location));
        boolean added = true;
        while (added) {
            added = false;
            for (JsonTree it : syntax) {
                String alias = it.text("alias").toLowerCase(Locale.ROOT);
                if (!alias.isEmpty() && !aliases.contains(alias) && varies(it)) {
                    added |= aliases.add(alias);
                }
            }
        }
    }

    /** Returns whether other values could result in a plan with another lineage. */
    boolean mayChange(JsonTree plan) {
        return (partitioned && syntax.stream().anyMatch(RunValues::hasDateAsName))
                || (syntax.stream().anyMatch(this::isRunValue)
                        && (changesColumns() || lostCall(plan)));
    }

    /** DuckDB accepts a string in place of many names, as in <code>FROM '{day}'</code>. */
    private static boolean hasDateAsName(JsonTree node) {
        return node.without("value", "column_names").value() instanceof Map<?, ?> members
                && members.values().stream()
                        .map(JsonTree::new)
                        .flatMap(it -> Stream.concat(Stream.of(it), it.items().stream()))
                        .anyMatch(it -> MONTH.matcher(it.text()).find());
    }

    private boolean varies(JsonTree expression) {
        return expression.objects().stream().anyMatch(this::isRunValue);
    }

    private boolean isRunValue(JsonTree node) {
        return FUNCTIONS.matcher(node.text("function_name")).matches()
                || (partitioned && MONTH.matcher(node.text("value")).find())
                || node.items("column_names").stream()
                        .map(it -> it.text().toLowerCase(Locale.ROOT))
                        .anyMatch(it -> KEYWORDS.matcher(it).matches() || aliases.contains(it));
    }

    /** Returns whether a value names a pivot's column, or types a struct that becomes columns. */
    private boolean changesColumns() {
        boolean expands =
                syntax.stream()
                        .anyMatch(it ->
                                it.text("function_name").matches("(?i)unnest|unlist")
                                        || !it.text("relation_name").isEmpty());
        return (expands && syntax.stream().anyMatch(this::isTypedByRunValue))
                || syntax.stream()
                        .flatMap(it -> it.items("entries").stream())
                        .anyMatch(it -> it.text("alias").isEmpty() && varies(it));
    }

    private boolean isTypedByRunValue(JsonTree node) {
        String name = node.text(node.text("class").equals("OPERATOR") ? "type" : "function_name");
        return TYPED_BY_VALUE.matcher(name).matches()
                && (name.toLowerCase(Locale.ROOT).startsWith("date")
                        // Here the first argument does, if it is a list of parts.
                        ? node.items("children").stream().limit(1).anyMatch(this::varies)
                        : node.items("children").stream().skip(1).anyMatch(this::varies));
    }

    /** Returns whether the plan has a NULL that the query does not account for. */
    private boolean lostCall(JsonTree plan) {
        // The aggregate of list_sum and similar functions has a NULL in place of its argument.
        List<JsonTree> parts = plan.objects("aggr_expr");
        Set<Object> implied = Collections.newSetFromMap(new IdentityHashMap<>());
        for (JsonTree part : parts) {
            for (JsonTree expression : impliedNulls(part)) {
                boolean cast = expression.text("expression_class").equals("BOUND_CAST");
                implied.add((cast ? expression.get("child") : expression).value());
            }
        }
        return parts.stream()
                .filter(it -> it.text("expression_class").equals("BOUND_CONSTANT") && isNull(it))
                .anyMatch(it ->
                        !implied.contains(it.value())
                                && written(it).stream().noneMatch(RunValues::isNull));
    }

    /** Returns the expressions of a plan's part where DuckDB adds a NULL that is not written. */
    private List<JsonTree> impliedNulls(JsonTree part) {
        if (part.text("type").equals("LOGICAL_UNION") && padsUnions()) {
            return part.items("children").stream()
                    .flatMap(it -> it.items("expressions").stream())
                    .filter(it -> location(it) < 0 && isNull(it))
                    .toList();
        }
        if (!part.text("expression_class").equals("BOUND_CASE") || written(part).size() != 1) {
            return List.of();
        }
        JsonTree node = written(part).getFirst();
        JsonTree then = part.items("case_checks").getFirst().get("then_expr");
        String macro = node.text("function_name");
        if (isNull(node.get("else_expr")) || macro.equals("split_part")) {
            return List.of(part.get("else_expr"));
        }
        if (node.text("class").equals("COLUMN_REF")) {
            // This is a copy of an aliased expression, and the original is checked.
            return List.of(then, part.get("else_expr"));
        }
        return macro.equals("nullif") ? List.of(then) : List.of();
    }

    /** The NULL of a missing column has no location, but neither has that of a subscript. */
    private boolean padsUnions() {
        return syntax.stream().anyMatch(it -> it.text("setop_type").equals("UNION_BY_NAME"))
                && syntax.stream().noneMatch(it -> it.text("type").endsWith("_EXTRACT"));
    }

    /** Returns the expressions of the query at the location of a bound expression. */
    private List<JsonTree> written(JsonTree bound) {
        return byLocation.getOrDefault(location(bound), List.of());
    }

    private static int location(JsonTree expression) {
        return expression.get("query_location").index();
    }

    private static boolean isNull(JsonTree expression) {
        return expression.get("value").flag("is_null");
    }
}
