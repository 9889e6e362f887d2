package io.runink.compile.archive;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Settings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Validates the graph of a loaded DAG, so that later stages can rely on it. */
public final class DagIntegrity {

    private DagIntegrity() {}

    /** Returns the first defect, as a phrase to append to "the DAG". */
    public static Optional<String> fault(Dag dag) {
        Set<String> contracts = new HashSet<>();
        for (Contract contract : dag.contracts()) {
            if (!contracts.add(contract.name())) {
                return Optional.of("has two contracts named '" + contract.name() + "'");
            }
        }
        Map<String, Integer> order = new HashMap<>();
        for (Node node : dag.nodes()) {
            if (order.putIfAbsent(node.name(), order.size()) != null) {
                return Optional.of("has two nodes named '" + node.name() + "'");
            }
            if (!contracts.containsAll(mentioned(node))) {
                return Optional.of("has no contract for node '" + node.name() + "'");
            }
        }
        for (Edge edge : dag.edges()) {
            Integer from = order.get(edge.from());
            Integer to = order.get(edge.to());
            if (from == null || to == null || from >= to) {
                return Optional.of(
                        "has a dangling or backward edge from '"
                                + edge.from()
                                + "' to '"
                                + edge.to()
                                + "'");
            }
        }
        for (Edge edge : dag.edges()) {
            if (edge.kind() != Edge.Kind.REJECTIONS && !contracts.contains(edge.contract())) {
                return Optional.of(
                        "has no contract for the edge from '"
                                + edge.from()
                                + "' to '"
                                + edge.to()
                                + "'");
            }
        }
        if (dag.nodes(Node.Dlq.class).count() != 1) {
            return Optional.of("has no dead-letter queue or more than one");
        }
        try {
            Settings.proposedBy(dag);
        } catch (IllegalArgumentException e) {
            return Optional.of(
                    "has a setting that this version does not support: " + e.getMessage());
        }
        return pathAsName(dag).map(it -> "has '" + it + "' where a name or a digest is expected");
    }

    /**
     * Finds a path in values that become file names in the home or workspace. The compiler never
     * writes paths there.
     */
    private static Optional<String> pathAsName(Dag dag) {
        Stream<String> secrets =
                dag.authorities().values().stream().flatMap(it -> it.secrets().stream());
        Stream<String> others =
                Stream.concat(
                        dag.contracts().stream()
                                .filter(it -> !it.inferred())
                                .flatMap(it -> Stream.of(it.id(), it.version())),
                        dag.sources().values().stream());
        return Stream.concat(
                        Stream.concat(secrets, others).filter(it -> it.contains("/")),
                        dag.nodes().stream().map(Node::name).filter(it -> it.contains("/../")))
                .findFirst();
    }

    private static List<String> mentioned(Node node) {
        return switch (node) {
            case Node.Source source -> List.of(source.contract());
            case Node.Step step -> List.of(step.input(), step.output());
            case Node.Sink sink -> List.of(sink.contract());
            case Node.Dlq _ -> List.of();
        };
    }
}
