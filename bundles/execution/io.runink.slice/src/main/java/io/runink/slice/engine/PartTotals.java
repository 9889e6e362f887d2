package io.runink.slice.engine;

import io.runink.api.contract.Rule;
import io.runink.api.dag.Dag;
import io.runink.api.error.Problem;
import io.runink.api.run.RowBalance;
import io.runink.api.run.RowBalance.NodeTotals;
import io.runink.api.run.RowBalance.Total;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunReport.RuleFigures;
import io.runink.api.run.RunReport.RuleTime;
import io.runink.api.slice.Claim;
import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.SliceMessage.Figures;
import io.runink.api.slice.SliceMessage.Prepared;
import io.runink.api.slice.SliceMessage.Written;
import io.runink.slice.assembly.EngineSinks;
import io.runink.slice.error.SliceError;
import io.runink.slice.pipeline.QualityReport;
import io.runink.slice.validation.RuleBudgets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Aggregates the results of all parts into those of a single slice that processed all rows. */
final class PartTotals {

    private final Claim claim;
    private final List<Prepared> prepared;
    private final SortedMap<String, Long> seen = new TreeMap<>();

    PartTotals(Claim claim, List<PartAnswer> answers) {
        this.claim = claim;
        this.prepared =
                answers.stream()
                        .map(PartAnswer::prepared)
                        .filter(Prepared.class::isInstance)
                        .map(Prepared.class::cast)
                        .toList();
        answers.forEach(it -> it.seen().forEach((node, rows) -> seen.merge(node, rows, Long::sum)));
    }

    private <T> Stream<T> each(Function<Prepared, List<T>> what) {
        return prepared.stream().flatMap(it -> what.apply(it).stream());
    }

    /** Returns the statistics of every node. */
    List<Figures> figures() {
        Map<String, Figures> sums = new LinkedHashMap<>();
        claim.slice().nodes().forEach(it -> sums.put(it, new Figures(it, 0, 0, 0, 0, 0, 0, 0)));
        each(Prepared::nodes).forEach(it -> sums.merge(it.node(), it, PartTotals::plus));
        return List.copyOf(sums.values());
    }

    private static Figures plus(Figures one, Figures other) {
        return new Figures(
                one.node(),
                one.rowsIn() + other.rowsIn(),
                one.rowsOut() + other.rowsOut(),
                one.rejected() + other.rejected(),
                one.filtered() + other.filtered(),
                one.batches() + other.batches(),
                one.bytes() + other.bytes(),
                one.nanos() + other.nanos());
    }

    /** Returns the violation count of each rule. */
    List<RuleFigures> rules() {
        Map<List<String>, RuleFigures> sums = new LinkedHashMap<>();
        each(Prepared::rules)
                .forEach(it ->
                        sums.merge(
                                List.of(it.node(), it.rule()),
                                it,
                                (one, other) ->
                                        new RuleFigures(
                                                one.node(),
                                                one.rule(),
                                                one.action(),
                                                one.rows() + other.rows())));
        return List.copyOf(sums.values());
    }

    /**
     * Builds the slice's final result. Fails the run if a rule's violations exceed its budget.
     *
     * @param dag the DAG with the budgets, which the parts do not have
     * @param copied the bookmarks of the sources in external systems
     * @param listed the warnings of those sources
     * @param datasets the results of the dataset rules, to which sinks add their warnings
     */
    Prepared prepared(
            Dag dag,
            List<RunReport.Input> inputs,
            Map<String, String> copied,
            List<Problem> listed,
            QualityReport datasets,
            EngineSinks sinks,
            List<Written> local)
            throws IOException {
        List<Problem> warnings =
                each(Prepared::warnings)
                        .filter(it -> !it.code().equals(SliceError.RULE_WARNED.code()))
                        .distinct()
                        .collect(Collectors.toCollection(ArrayList::new));
        Map<List<String>, Long> broken =
                rules().stream()
                        .collect(
                                Collectors.toMap(
                                        it -> List.of(it.node(), it.rule()), RuleFigures::rows));
        for (String node : claim.slice().nodes()) {
            for (Rule rule : PartRounds.rules(dag, node)) {
                long rows = broken.getOrDefault(List.of(node, rule.id()), 0L);
                RuleBudgets.check(node, rule, rows, seen.getOrDefault(node, 0L), true);
                RuleBudgets.warning(node, rule, rows).ifPresent(warnings::add);
            }
        }
        List<Written> outputs = new ArrayList<>(local);
        outputs.addAll(sinks.prepare(each(Prepared::outputs).toList()));
        warnings.addAll(listed);
        warnings.addAll(datasets.warnings());
        SortedMap<String, Long> byRule = new TreeMap<>();
        prepared.forEach(
                part -> part.byRule().forEach((rule, rows) -> byRule.merge(rule, rows, Long::sum)));
        SortedMap<String, String> bookmarks = new TreeMap<>(copied);
        prepared.forEach(part -> bookmarks.putAll(part.bookmarks()));
        return new Prepared(
                figures(),
                outputs,
                byRule,
                Stream.concat(rules().stream(), datasets.rules().stream()).toList(),
                datasets.holds(),
                warnings,
                RuleTime.longest(ruleTimes()),
                List.of(),
                bookmarks,
                inputs,
                totals());
    }

    private Stream<RuleTime> ruleTimes() {
        Map<List<String>, RuleTime> sums = new LinkedHashMap<>();
        each(Prepared::ruleTimes)
                .forEach(it ->
                        sums.merge(
                                List.of(it.node(), it.rule()),
                                it,
                                (one, other) ->
                                        new RuleTime(
                                                one.node(),
                                                one.rule(),
                                                one.rows() + other.rows(),
                                                one.nanos() + other.nanos())));
        return sums.values().stream();
    }

    private RowBalance.Part totals() {
        Map<String, NodeTotals> nodes = new LinkedHashMap<>();
        SortedMap<Integer, Total> left = new TreeMap<>();
        SortedMap<Integer, Total> arrived = new TreeMap<>();
        for (Prepared part : prepared) {
            part.totals().nodes().forEach(it -> nodes.merge(it.node(), it, PartTotals::plus));
            part.totals().left().forEach((edge, it) -> left.merge(edge, it, Total::plus));
            part.totals().arrived().forEach((edge, it) -> arrived.merge(edge, it, Total::plus));
        }
        return new RowBalance.Part(List.copyOf(nodes.values()), left, arrived);
    }

    private static NodeTotals plus(NodeTotals one, NodeTotals other) {
        return new NodeTotals(
                one.node(),
                // The validating stage preserves rows even if the step itself creates them.
                one.keeps() && other.keeps(),
                one.in().plus(other.in()),
                one.out().plus(other.out()),
                one.rejected().plus(other.rejected()),
                one.filtered().plus(other.filtered()));
    }
}
