package io.runink.slice.engine;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Rule;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.engine.KeyedSteps;
import io.runink.api.slice.Claim;
import io.runink.api.slice.Endpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** Adapts a DAG for engine tasks: splits it into stages at shuffles, and removes rule budgets. */
final class EngineDag {

    /** The name of the stage that starts at the sources. */
    static final String SOURCES = "";

    private EngineDag() {}

    /**
     * Returns the stages of a slice in order: first the nodes downstream of the sources, then those
     * downstream of each keyed step.
     *
     * @return the nodes of each stage, by the step that starts it
     */
    static SequencedMap<String, List<String>> stages(Claim claim) {
        Dag dag = claim.dag();
        Map<String, String> stageOf = new HashMap<>();
        SequencedMap<String, List<String>> stages = new LinkedHashMap<>();
        stages.put(SOURCES, new ArrayList<>());
        for (String name : claim.slice().nodes()) {
            if (dag.node(name) instanceof Node.Dlq) {
                // It is the last node, and every stage writes its own rejected rows.
                stages.values().forEach(it -> it.add(name));
                continue;
            }
            String stage =
                    KeyedSteps.contains(dag.node(name))
                            ? name
                            : dag.edges().stream()
                                    .filter(it -> it.to().equals(name))
                                    .map(it -> stageOf.getOrDefault(it.from(), SOURCES))
                                    .findFirst()
                                    .orElse(SOURCES);
            stageOf.put(name, stage);
            stages.computeIfAbsent(stage, _ -> new ArrayList<>()).add(name);
        }
        return stages;
    }

    /** Returns the claim for the stage after a keyed step, whose node now only validates rows. */
    static Claim behind(Claim claim, String step) {
        Dag dag = claim.dag();
        Node.Step node = (Node.Step) dag.node(step);
        Node.Step left =
                new Node.Step(
                        step,
                        new Node.Work.Validate(),
                        node.output(),
                        node.output(),
                        node.enforced());
        return with(
                claim,
                dag.contracts(),
                dag.nodes().stream().map(it -> it.equals(node) ? left : it).toList(),
                dag.edges().stream()
                        .map(it ->
                                it.to().equals(step) && it.kind() != Edge.Kind.REJECTIONS
                                        ? new Edge(it.from(), step, Edge.Kind.ROWS, node.output())
                                        : it)
                        .toList());
    }

    /** Removes the rule budgets, which are evaluated on the totals of all parts. */
    static Claim withoutBudgets(Claim claim) {
        return with(
                claim,
                claim.dag().contracts().stream()
                        .map(it ->
                                it.withRules(
                                        it.rules().stream().map(EngineDag::withoutBudget).toList()))
                        .toList(),
                claim.dag().nodes(),
                claim.dag().edges());
    }

    private static Rule withoutBudget(Rule rule) {
        return new Rule(
                rule.id(),
                rule.name(),
                rule.kind(),
                rule.category(),
                rule.columns(),
                rule.parameters(),
                rule.action(),
                null);
    }

    private static Claim with(
            Claim claim, List<Contract> contracts, List<Node> nodes, List<Edge> edges) {
        Dag dag = claim.dag();
        return new Claim(
                claim.run(),
                claim.herd(),
                claim.token(),
                claim.issuer(),
                claim.slice(),
                new Dag(
                        dag.format(),
                        dag.scenario(),
                        dag.herd(),
                        dag.labels(),
                        contracts,
                        nodes,
                        edges,
                        dag.requirements(),
                        dag.sources(),
                        dag.policy(),
                        dag.authorities(),
                        dag.proposal()),
                // Tasks open the other descriptors themselves. This one tells them that it exists.
                claim.endpoints().stream()
                        .filter(it -> it.role() == Endpoint.Role.ERASED_KEYS)
                        .toList(),
                claim.configuration(),
                claim.bookmarks(),
                List.of(),
                claim.complete(),
                claim.staging());
    }
}
