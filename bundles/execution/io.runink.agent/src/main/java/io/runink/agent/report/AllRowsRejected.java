package io.runink.agent.report;

import io.runink.agent.error.AgentError;
import io.runink.api.contract.Action;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.Reachability;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport.RuleFigures;
import io.runink.api.slice.SliceMessage.Figures;
import io.runink.api.slice.SliceMessage.Refused;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds nodes where rules rejected every row. Such a run completes, but most likely read the wrong
 * data. Rows that a step filters deliberately do not count. Has no side effects.
 */
final class AllRowsRejected {

    private static final Set<String> REFUSING =
            Set.of(Action.QUARANTINE.text(), Action.DROP.text());

    private AllRowsRejected() {}

    /**
     * Returns a warning for each such node.
     *
     * @param refused the sources whose rows were all rejected by a node that passed other rows
     */
    static List<Problem> of(
            Dag dag, Map<String, Figures> figures, List<RuleFigures> rules, List<Refused> refused) {
        List<Problem> warnings = new ArrayList<>();
        for (Node node : dag.nodes()) {
            Figures figure = figures.get(node.name());
            if (figure != null && figure.rowsIn() > 0 && figure.rowsOut() == 0) {
                String of =
                        (node instanceof Node.Source ? "source '" : "step '") + node.name() + "'";
                mostViolated(node.name(), rules)
                        .ifPresent(most ->
                                warnings.add(
                                        warning(of, figure.rowsIn(), most.rule(), most.rows())));
            }
        }
        for (Refused it : refused) {
            String of =
                    "source '"
                            + dag.nodes().get(it.source()).name()
                            + "' in step '"
                            + it.node()
                            + "'";
            warnings.add(warning(of, it.rows(), it.rule(), it.broken()));
        }
        return warnings;
    }

    /**
     * Returns a reason to hold the run for each sink that would replace its dataset with nothing
     * because every row was rejected on the way. An empty source or a filter may empty a dataset.
     */
    static List<Problem> emptying(Dag dag, Map<String, Figures> figures, List<RuleFigures> rules) {
        List<Problem> holds = new ArrayList<>();
        for (Node.Sink sink : dag.nodes(Node.Sink.class).toList()) {
            Figures written = figures.get(sink.name());
            if (written == null
                    || written.rowsOut() > 0
                    || !sink.options().getOrDefault("mode", List.of()).contains("replace")) {
                continue;
            }
            Set<String> upstream = Reachability.upstream(dag, sink.name());
            dag.nodes().stream()
                    .filter(it -> upstream.contains(it.name()))
                    .flatMap(it -> Stream.ofNullable(figures.get(it.name())))
                    .filter(it -> it.rowsOut() == 0)
                    .filter(it -> it.rejected() > 0 || mostViolated(it.node(), rules).isPresent())
                    .findFirst()
                    .ifPresent(it -> holds.add(wouldEmpty(sink, it)));
        }
        return holds;
    }

    private static Optional<RuleFigures> mostViolated(String node, List<RuleFigures> rules) {
        return rules.stream()
                .filter(it -> it.node().equals(node) && REFUSING.contains(it.action()))
                .max(Comparator.comparingLong(RuleFigures::rows));
    }

    private static Problem wouldEmpty(Node.Sink sink, Figures rejecting) {
        return AgentError.WOULD_EMPTY.problem(
                "sink '"
                        + sink.name()
                        + "' would replace its dataset with no rows, because none of the "
                        + rejecting.rowsIn()
                        + " rows passed '"
                        + rejecting.node()
                        + "'",
                "discard the run, correct the data or the contract, and run again; publish the run"
                        + " only if the dataset should be empty");
    }

    private static Problem warning(String of, long rows, String rule, long broken) {
        return AgentError.NOTHING_PASSED.problem(
                "none of the "
                        + rows
                        + " rows of "
                        + of
                        + " passed; rule '"
                        + rule
                        + "' rejected the most ("
                        + broken
                        + ")",
                "inspect the rows in the dead-letter queue: the input may be the wrong file, or"
                        + " its columns may not match the contract");
    }
}
