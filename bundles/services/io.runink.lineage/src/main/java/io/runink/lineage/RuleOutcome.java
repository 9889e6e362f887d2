package io.runink.lineage;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingLong;
import static java.util.stream.Collectors.toSet;

import io.runink.api.contract.Action;
import io.runink.api.contract.Rule;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunReport.RuleFigures;
import io.runink.api.run.RunStatus;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of one rule in a run.
 *
 * @param rule the rule ID
 * @param violations the number of violations, regardless of the rule's action
 * @param blocks whether a violation prevents the run from publishing
 */
record RuleOutcome(String rule, long violations, boolean blocks) {

    private static final Set<Action> BLOCKING = Set.of(Action.FAIL_RUN, Action.HOLD_PUBLISH);

    /**
     * Returns the results for the rules of a source's contract. They are enforced by the source
     * itself or by the following step that parses its strings.
     */
    static List<RuleOutcome> of(Dag dag, Node.Source source, RunReport report) {
        Set<String> nodes = new HashSet<>(Set.of(source.name()));
        if (!source.enforced()) {
            dag.edges().stream()
                    .filter(it -> it.from().equals(source.name()))
                    .filter(it -> it.kind() == Edge.Kind.LEXICAL)
                    .forEach(it -> nodes.add(it.to()));
        }
        Set<String> own =
                dag.contract(source.contract()).rules().stream().map(Rule::id).collect(toSet());
        Set<String> elsewhere =
                report.rules().stream()
                        .filter(it -> !nodes.contains(it.node()))
                        .map(RuleFigures::rule)
                        .collect(toSet());
        Map<String, Long> here =
                report.rules().stream()
                        .filter(it -> nodes.contains(it.node()))
                        .collect(groupingBy(RuleFigures::rule, summingLong(RuleFigures::rows)));
        return of(dag, report).stream()
                .filter(it -> own.contains(it.rule()) || here.containsKey(it.rule()))
                // If other nodes have a rule with this name, count only this node.
                .map(it ->
                        elsewhere.contains(it.rule())
                                ? new RuleOutcome(
                                        it.rule(), here.getOrDefault(it.rule(), 0L), it.blocks())
                                : it)
                .toList();
    }

    /** Returns results by rule ID. For a run that did not see all rows, only violated rules. */
    static List<RuleOutcome> of(Dag dag, RunReport report) {
        SortedMap<String, Long> violations = new TreeMap<>();
        Set<String> blocking = new HashSet<>();
        boolean failed = report.status().equals(RunStatus.FAILED.text());
        RunReport.DlqFigures dlq = report.dlq();
        for (Rule rule : dag.contracts().stream().flatMap(it -> it.rules().stream()).toList()) {
            if (dlq != null) {
                violations.put(rule.id(), 0L);
            }
            // An exceeded budget fails a run even if the rule's action would not.
            if (BLOCKING.contains(rule.action()) || (failed && rule.budget() != null)) {
                blocking.add(rule.id());
            }
        }
        report.rules().forEach(it -> violations.merge(it.rule(), it.rows(), Long::sum));
        if (dlq != null) {
            // These counts overlap with the above, but count each value in a multi-valued row.
            dlq.byRule().forEach((rule, count) -> violations.merge(rule, count, Math::max));
        }
        return violations.entrySet().stream()
                .map(it ->
                        new RuleOutcome(it.getKey(), it.getValue(), blocking.contains(it.getKey())))
                .toList();
    }
}
