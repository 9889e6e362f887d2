package io.runink.audit;

import io.runink.api.audit.Auditor.Coverage;
import io.runink.api.contract.Rule;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.PythonStep;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the violations of every rule that a pipeline enforces. */
final class RuleCoverage {

    private record Key(String contract, String rule) {}

    private final Dag dag;
    private final Map<Key, long[]> violated = new LinkedHashMap<>();

    RuleCoverage(Dag dag) {
        this.dag = dag;
        for (Node node : dag.nodes()) {
            switch (node) {
                case Node.Source source -> {
                    if (source.enforced()) {
                        add(source.contract());
                    }
                }
                case Node.Step step -> {
                    if (step.work() instanceof Node.Work.Decode decode) {
                        key(step.input(), decode.column() + ".json-of");
                    }
                    if (PythonStep.rowWise(step)) {
                        key(step.input(), exceptionRule(step));
                    }
                    if (step.enforced()) {
                        add(step.output());
                    }
                }
                case Node.Sink _, Node.Dlq _ -> {
                    // These nodes enforce no rules.
                }
            }
        }
    }

    private static String exceptionRule(Node.Step step) {
        return step.name() + ".exception";
    }

    /** Returns a finding for each {@code python} step whose function rejected rows. */
    List<Problem> exceptions(Location data) {
        List<Problem> findings = new ArrayList<>();
        for (Node.Step step : dag.nodes(Node.Step.class).filter(PythonStep::rowWise).toList()) {
            long[] rows = violated.get(new Key(step.input(), exceptionRule(step)));
            if (rows != null && rows[0] > 0) {
                findings.add(
                        AuditError.FUNCTION_RAISED.at(
                                data,
                                "the function of step '%s' raised an exception for %d %s"
                                        .formatted(
                                                step.name(),
                                                rows[0],
                                                rows[0] == 1 ? "row" : "rows"),
                                "correct the function, or label the rows with the rule '"
                                        + exceptionRule(step)
                                        + "'"));
            }
        }
        return findings;
    }

    private void add(String contract) {
        for (Rule rule : dag.contract(contract).rules()) {
            key(contract, rule.id());
        }
    }

    private void key(String contract, String rule) {
        violated.putIfAbsent(new Key(contract, rule), new long[1]);
    }

    /** Counts a row that violated a rule at a step. */
    void broken(String step, String rule) {
        for (Node node : dag.nodes()) {
            if (!node.name().equals(step)) {
                continue;
            }
            for (String contract : contractsAt(node)) {
                long[] count = violated.get(new Key(contract, rule));
                if (count != null) {
                    count[0]++;
                    return;
                }
            }
        }
    }

    private static List<String> contractsAt(Node node) {
        return switch (node) {
            case Node.Source source -> List.of(source.contract());
            case Node.Step step -> List.of(step.output(), step.input());
            case Node.Sink sink -> List.of(sink.contract());
            case Node.Dlq _ -> List.of();
        };
    }

    /**
     * Returns the coverage of each rule. Labels name no contract, so they are attributed to the
     * first contract that has the rule.
     *
     * @param expected the number of labeled rows, by rule
     * @param labelled whether the data has labels
     */
    List<Coverage> lines(Map<String, Long> expected, boolean labelled) {
        Map<String, Long> left = new LinkedHashMap<>(expected);
        List<Coverage> lines = new ArrayList<>();
        for (Map.Entry<Key, long[]> entry : violated.entrySet()) {
            Key key = entry.getKey();
            Long rows = left.remove(key.rule());
            long wanted = !labelled ? -1 : rows == null ? 0 : rows;
            lines.add(new Coverage(key.contract(), key.rule(), entry.getValue()[0], wanted));
        }
        return lines;
    }
}
