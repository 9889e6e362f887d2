package io.runink.compile.typing;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.QueryAnalyzer;
import io.runink.api.dag.QueryAnalyzer.Analysis;
import io.runink.api.dag.QueryLink;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.plugin.StepShape;
import io.runink.api.scenario.Scenario;
import io.runink.compile.binding.StepArguments;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourceText;
import io.runink.compile.scenario.PlacementTags;
import io.runink.compile.sql.QueryFiles;
import io.runink.compile.sql.QueryPlan;
import io.runink.compile.sql.QueryText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks the query of an {@code sql} step, determines its columns, and completes the step's
 * parameters. An inline query with a declared contract needs no analysis, and gets parameters only
 * if it needs them. Its DAG depends on the analysis only if it may move personal data to a column
 * of another name, or if only the analysis shows that it uses the names of its inputs.
 */
public final class QueryChecker {

    /** The names that the step always provides. */
    private static final String NUMBERED = "input[0-9]*";

    private static final Pattern MISFIT = Pattern.compile("column '(.*?)'");

    /** Part of DuckDB's message for a query that reads a file. */
    private static final String FILE_ACCESS = "file system operations are disabled";

    /** The CPU from which DuckDB uses threads. */
    private static final int THREADED_MILLIS = 2000;

    private final Scenario scenario;
    private final QueryFiles files;
    private final @Nullable QueryAnalyzer analyzer;
    private final Problems problems;

    /** Whether an earlier query has put personal data into a column without a mark. */
    private boolean unmarked;

    /**
     * Creates a checker.
     *
     * @param analyzer null if the request does not want an analysis
     */
    public QueryChecker(
            Scenario scenario,
            QueryFiles files,
            @Nullable QueryAnalyzer analyzer,
            Problems problems) {
        this.scenario = scenario;
        this.files = files;
        this.analyzer = analyzer;
        this.problems = problems;
    }

    static boolean handles(StepDescriptor step) {
        return step.name().equals("sql") && step.shape() == StepShape.DECLARED;
    }

    /**
     * Returns the result columns, or reports an error and returns empty. With a declared contract,
     * the list is empty if the lineage is unknown.
     *
     * @param declared the output contract; null to infer one
     */
    Optional<List<OutputColumn>> columns(StepCall call, @Nullable Contract declared) {
        QueryText query = files.read(call.arguments()).orElse(null);
        if (query == null) {
            return Optional.empty();
        }
        if (query.inFile()) {
            add(call, query, "query", List.of(query.sql()));
        }
        boolean minimal = declared != null && !query.inFile();
        List<String> tables = tables(call);
        Analysis analysis = analyze(call, query, tables, declared).orElse(null);
        if (analysis != null && !valid(analysis, query)) {
            return Optional.empty();
        }
        Optional<QueryPlan> plan = Optional.ofNullable(analysis).map(QueryPlan::new);
        if (!minimal || usesNames(query, tables, plan.flatMap(QueryPlan::tables))) {
            add(call, query, "tables", tables);
        }
        if (analysis == null) {
            return unanalyzed(call, query, declared);
        }
        warnOfFloatSums(call, query, plan.orElseThrow());
        QueryColumns result = new QueryColumns(call, query, analysis, plan.orElseThrow());
        if (declared == null && !result.inferable(problems)) {
            return Optional.empty();
        }
        // A mask approval must see personal data that moves to a column of another name.
        result.links()
                .filter(_ -> !minimal || unmarked || result.movesPersonalData())
                .ifPresent(it ->
                        add(
                                call,
                                query,
                                QueryLink.PARAMETER,
                                it.stream().map(QueryLink::text).toList()));
        unmarked |= declared != null && result.unmarks(declared);
        return Optional.of(result.columns(declared));
    }

    private Optional<Analysis> analyze(
            StepCall call, QueryText query, List<String> tables, @Nullable Contract declared) {
        List<List<Field>> inputs = call.inputs().stream().map(Contract::fields).toList();
        List<Field> wanted = declared == null ? List.of() : declared.fields();
        return analyzer == null
                ? Optional.empty()
                : analyzer.analyze(new QueryAnalyzer.Query(query.sample(), tables, inputs, wanted));
    }

    private static void add(StepCall call, QueryText query, String parameter, List<String> values) {
        call.arguments()
                .add(
                        parameter,
                        values.stream()
                                .map(it -> SourceText.of(query.argument().argument(), it))
                                .toList());
    }

    /** Returns the table names: those of the tag, or else the names of the inputs. */
    private static List<String> tables(StepCall call) {
        StepArguments arguments = call.arguments();
        if (!arguments.values("tables").isEmpty()) {
            return arguments.values("tables").stream().map(SourceText::text).toList();
        }
        // The tag has the name of a split's branch, and the graph that of the split's input.
        List<String> from = arguments.tag().texts("from");
        List<String> tables = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        for (String name : from.size() == call.inputs().size() ? from : call.vertex().upstream()) {
            String folded = name.toLowerCase(Locale.ROOT);
            boolean usable = !folded.matches(NUMBERED) && taken.add(folded);
            tables.add(usable ? name : "input" + (tables.size() + 1));
        }
        return List.copyOf(tables);
    }

    private static boolean usesNames(
            QueryText query, List<String> tables, Optional<Set<String>> read) {
        return read.map(names -> names.stream().anyMatch(it -> !it.matches(NUMBERED)))
                .orElseGet(() ->
                        !query.mentions(NUMBERED)
                                && tables.stream().map(Pattern::quote).anyMatch(query::mentions));
    }

    private boolean valid(Analysis analysis, QueryText query) {
        QueryAnalyzer.Failure error = analysis.error();
        if (error != null) {
            problems.add(
                    CompileError.QUERY,
                    query.place(error.line(), error.column()),
                    error.message(),
                    error.message().contains(FILE_ACCESS)
                            ? "read the file with a @source, and select from that source's name"
                            : "correct the query");
        }
        for (String misfit : analysis.misfits()) {
            Matcher column = MISFIT.matcher(misfit);
            problems.add(
                    CompileError.QUERY_RESULT,
                    column.find() ? query.place(column.group(1)) : query.place(0, 0),
                    "the result does not fit its contract: " + misfit,
                    "correct the query or the contract");
        }
        return error == null && analysis.misfits().isEmpty();
    }

    private Optional<List<OutputColumn>> unanalyzed(
            StepCall call, QueryText query, @Nullable Contract declared) {
        String message = "the query of '" + call.vertex().name() + "' could not be analyzed, so ";
        String remedy = "check 'runi doctor' and logs/slices.log in the home";
        if (declared == null) {
            problems.add(
                    CompileError.QUERY_UNANALYZED,
                    query.argument().place(query.places()),
                    message + "its columns are unknown",
                    remedy + ", or add contract=\"…\"");
            return Optional.empty();
        }
        if (analyzer != null) {
            problems.warn(
                    CompileError.QUERY_UNANALYZED,
                    query.argument().place(query.places()),
                    message + "it is checked only when it runs",
                    remedy);
        }
        return Optional.of(List.of());
    }

    private void warnOfFloatSums(StepCall call, QueryText query, QueryPlan plan) {
        if (PlacementTags.cpuMillis(scenario, call.vertex().tag()) >= THREADED_MILLIS) {
            plan.floatSum()
                    .ifPresent(function ->
                            problems.warn(
                                    CompileError.QUERY_FLOAT_SUM,
                                    query.place(function),
                                    "'"
                                            + function
                                            + "' adds floating-point numbers in several threads, so"
                                            + " its last digits can differ between runs",
                                    "cast its argument to DECIMAL, or require only one CPU"));
        }
    }
}
