package io.runink.evolution;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Rule;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.evolution.EdgeProof;
import io.runink.api.evolution.EdgeProof.RuleProof;
import io.runink.api.evolution.EdgeProof.Standing;
import io.runink.api.evolution.Example;
import io.runink.api.evolution.Kept;
import io.runink.api.plugin.StepDescriptor;
import io.runink.evolution.flow.StepRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Propagates contract rules through a DAG. A rule that a node enforces holds downstream, and a step
 * preserves the rules on columns that it does not modify. A rule of a later contract can therefore
 * be proven before any row is processed.
 */
final class PipelineProofs {

    private final Dag dag;
    private final List<StepDescriptor> steps;

    /** Each node's output contract with the rules known to hold before the node enforces any. */
    private final Map<String, Contract> known = new HashMap<>();

    /** Each node's output contract with the rules known to hold after enforcement. */
    private final Map<String, Contract> yielded = new HashMap<>();

    PipelineProofs(Dag dag, List<StepDescriptor> steps) {
        this.dag = dag;
        this.steps = List.copyOf(steps);
    }

    List<EdgeProof> proofs() {
        for (Node node : dag.nodes()) {
            follow(node);
        }
        return dag.edges().stream()
                .filter(it -> it.kind() != Edge.Kind.REJECTIONS)
                .map(this::proof)
                .toList();
    }

    private void follow(Node node) {
        switch (node) {
            case Node.Source source ->
                    reached(source.name(), source.contract(), source.enforced(), List.of());
            case Node.Step step ->
                    reached(step.name(), step.output(), step.enforced(), behind(step));
            case Node.Sink _, Node.Dlq _ -> {
                // These nodes have no output.
            }
        }
    }

    private void reached(String node, String contract, boolean enforced, List<Rule> rules) {
        Contract own = dag.contract(contract);
        // Drop the rules on columns that are not in the output.
        List<Rule> left =
                rules.stream()
                        .filter(it ->
                                it.columns().stream().allMatch(path -> own.at(path).isPresent()))
                        .toList();
        known.put(node, own.withRules(left));
        List<Rule> all = new ArrayList<>(left);
        if (enforced) {
            own.rules().stream().filter(it -> it.action().rejects()).forEach(all::add);
        }
        yielded.put(node, own.withRules(all));
    }

    /** Returns the rules that a step's output inherits from its inputs. */
    private List<Rule> behind(Node.Step step) {
        List<Contract> inputs =
                dag.edges().stream()
                        .filter(it -> it.to().equals(step.name()))
                        .filter(it -> it.kind() != Edge.Kind.REJECTIONS)
                        .map(it -> yielded.getOrDefault(it.from(), dag.contract(it.contract())))
                        .toList();
        if (inputs.isEmpty()) {
            return List.of();
        }
        return switch (step.work()) {
            case Node.Work.Validate _ -> inputs.getFirst().rules();
            case Node.Work.Mask mask ->
                    inputs.getFirst().rules().stream()
                            .filter(it -> it.columns().stream().noneMatch(mask.columns()::contains))
                            .toList();
            case Node.Work.Plug plug ->
                    steps.stream()
                            .filter(it -> it.name().equals(plug.step()))
                            .findFirst()
                            .map(it -> StepRules.behind(plug, it, inputs))
                            .orElse(List.of());
            case Node.Work.Call _, Node.Work.Decode _ -> List.of();
        };
    }

    private EdgeProof proof(Edge edge) {
        Node from = dag.node(edge.from());
        Contract contract = dag.contract(edge.contract());
        boolean enforced =
                switch (from) {
                    case Node.Source source -> source.enforced();
                    case Node.Step step -> step.enforced();
                    case Node.Sink _, Node.Dlq _ -> false;
                };
        String checks = enforced ? edge.from() : edge.kind() == Edge.Kind.LEXICAL ? edge.to() : "";
        Contract before = known.getOrDefault(edge.from(), contract.withRules(List.of()));
        // Nothing is known about external data, so counterexamples would not be informative.
        boolean outside = from instanceof Node.Source;
        List<RuleProof> rules = new ArrayList<>();
        for (Rule rule : contract.rules()) {
            rules.add(proof(rule, before, contract, checks, outside, edge.kind()));
        }
        return new EdgeProof(edge.from(), edge.to(), edge.contract(), rules);
    }

    private static RuleProof proof(
            Rule rule,
            Contract before,
            Contract contract,
            String checks,
            boolean outside,
            Edge.Kind kind) {
        Standing otherwise = checks.isEmpty() ? Standing.TRUSTED : Standing.CHECKED;
        if (outside || kind == Edge.Kind.LEXICAL) {
            return new RuleProof(rule.id(), otherwise, checks, "");
        }
        if (rule.kind().equals("type")) {
            // Rows between steps are already typed.
            return new RuleProof(rule.id(), Standing.PROVEN, "", "");
        }
        Verdict verdict = new RuleComparison(new Versions(before, contract)).broken(rule);
        if (verdict.kept() == Kept.YES && rule.action().rejects()) {
            return new RuleProof(rule.id(), Standing.PROVEN, "", "");
        }
        return new RuleProof(
                rule.id(),
                otherwise,
                checks,
                verdict.example()
                        .map(Example::rows)
                        .filter(it -> !it.isEmpty())
                        .map(List::getLast)
                        .orElse(""));
    }
}
