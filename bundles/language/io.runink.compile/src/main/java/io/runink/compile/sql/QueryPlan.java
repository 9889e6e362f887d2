package io.runink.compile.sql;

import io.runink.api.dag.QueryAnalyzer.Analysis;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The facts that the compiler derives from the plan and the syntax tree of a valid query. */
public final class QueryPlan {

    /** The functions that may select columns in {@code COLUMNS(…)}, besides operators. */
    private static final Set<String> NAME_FUNCTIONS =
            Set.of(
                    "list_value",
                    "list_filter",
                    "lower",
                    "upper",
                    "contains",
                    "starts_with",
                    "ends_with",
                    "regexp_matches",
                    "regexp_full_match");

    /** The names that look like columns but return the time. */
    private static final Pattern CLOCK = Pattern.compile("(?i)current_.*|localtime.*");

    /** The aggregates that add floating-point numbers, which is not associative. */
    private static final Pattern SUMS =
            Pattern.compile(
                    "f?sum|f?avg|mean|kahan_sum|sumkahan|product"
                            + "|stddev.*|var.*|covar.*|corr|regr_.*");

    private final Analysis analysis;
    private final List<JsonTree> plans;
    private final List<JsonTree> parts;

    public QueryPlan(Analysis analysis) {
        JsonTree plan = JsonTree.parse(analysis.plan());
        this.analysis = analysis;
        this.plans = plan.items("plans");
        this.parts = plan.objects();
    }

    /**
     * Returns the lineage of each result column; empty if the query is not understood.
     *
     * @param partitioned whether partition placeholders were filled in the query's strings
     */
    public Optional<List<ColumnFlow>> columns(boolean partitioned) {
        // The plan of another query, which this function returns, contains statistics of its rows.
        boolean inspects =
                parts.stream().anyMatch(it -> it.text("name").equals("json_serialize_plan"));
        return plans.size() != 1 || inspects || !bindsAlwaysAlike(partitioned)
                ? Optional.empty()
                : PlanLineage.of(plans.getFirst(), analysis.tables())
                        .filter(it -> it.size() == analysis.columns().size());
    }

    /**
     * Returns whether a run will bind the query to the same plan. {@code query(…)} and {@code
     * COLUMNS(…)} evaluate their arguments when they are bound, and these can depend on the time.
     */
    private boolean bindsAlwaysAlike(boolean partitioned) {
        List<JsonTree> statements = JsonTree.parse(analysis.syntaxTree()).items("statements");
        return statements.size() == 1
                && !new RunValues(statements.getFirst(), partitioned).mayChange(plans.getFirst())
                && statements.getFirst().objects().stream()
                        .allMatch(it ->
                                switch (it.text("type")) {
                                    case "TABLE_FUNCTION" ->
                                            PlanLineage.GENERATORS.contains(
                                                    it.get("function")
                                                            .text("function_name")
                                                            .toLowerCase(Locale.ROOT));
                                    case "STAR" ->
                                            it.get("expr").objects().stream()
                                                    .allMatch(QueryPlan::isFixed);
                                    default -> true;
                                });
    }

    private static boolean isFixed(JsonTree expression) {
        return switch (expression.text("class")) {
            case "FUNCTION" ->
                    expression.flag("is_operator")
                            || NAME_FUNCTIONS.contains(expression.text("function_name"));
            case "COLUMN_REF" ->
                    expression.items("column_names").stream()
                            .noneMatch(it -> CLOCK.matcher(it.text()).matches());
            case "", "CONSTANT", "LAMBDA", "COMPARISON", "CONJUNCTION", "OPERATOR", "STAR" -> true;
            default -> false;
        };
    }

    /** Returns the names of the tables that the query reads; empty if the plan is unavailable. */
    public Optional<Set<String>> tables() {
        return plans.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        parts.stream()
                                .filter(it -> it.text("name").equals("seq_scan"))
                                .map(it -> it.get("function_data").text("table"))
                                .collect(Collectors.toSet()));
    }

    /** Returns an aggregate whose result depends on the order in which threads add its values. */
    public Optional<String> floatSum() {
        return parts.stream()
                .filter(it -> it.text("type").endsWith("_AGGREGATE"))
                .filter(it -> SUMS.matcher(it.text("name")).matches())
                .filter(it -> it.get("order_bys").items("orders").isEmpty())
                .filter(it ->
                        it.items("children").stream()
                                .map(child -> child.get("return_type").text("id"))
                                .anyMatch(Set.of("FLOAT", "DOUBLE")::contains))
                .map(it -> it.text("name"))
                .findFirst();
    }
}
