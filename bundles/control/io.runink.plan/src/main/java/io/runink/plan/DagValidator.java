package io.runink.plan;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Validates a DAG's references and topological order. The compiler guarantees both, but a DAG
 * written by another tool must not cause a crash later.
 */
final class DagValidator {

    private DagValidator() {}

    static List<Problem> problems(Dag dag) {
        List<Problem> problems = new ArrayList<>();
        Map<String, Integer> places = new HashMap<>();
        Set<String> contracts = new HashSet<>();
        for (Contract contract : dag.contracts()) {
            contracts.add(contract.name());
        }
        for (Node node : dag.nodes()) {
            if (places.putIfAbsent(node.name(), places.size()) != null) {
                problems.add(broken("has two nodes named '" + node.name() + "'"));
            }
            for (String contract : contractsOf(node)) {
                if (!contracts.contains(contract)) {
                    problems.add(
                            broken(
                                    "does not contain contract '"
                                            + contract
                                            + "', which node '"
                                            + node.name()
                                            + "' refers to"));
                }
            }
        }
        for (Edge edge : dag.edges()) {
            Integer from = places.get(edge.from());
            Integer to = places.get(edge.to());
            if (from == null || to == null || from >= to) {
                problems.add(
                        broken(
                                "has a dangling or backward edge from '"
                                        + edge.from()
                                        + "' to '"
                                        + edge.to()
                                        + "'"));
            }
        }
        if (dag.nodes(Node.Source.class).findAny().isEmpty()) {
            problems.add(broken("has no source"));
        }
        return problems;
    }

    private static List<String> contractsOf(Node node) {
        return switch (node) {
            case Node.Source source -> List.of(source.contract());
            case Node.Step step -> List.of(step.input(), step.output());
            case Node.Sink sink -> List.of(sink.contract());
            case Node.Dlq _ -> List.of();
        };
    }

    private static Problem broken(String what) {
        return PlanError.BROKEN_DAG.problem(
                "the DAG " + what, "recompile the scenario with this version of runi");
    }
}
