package io.runink.provenance.row;

import io.runink.api.contract.Action;
import io.runink.api.contract.Rule;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.Reachability;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.StepShape;
import io.runink.api.run.RunReport;
import io.runink.service.provenance.RowProvenance.RowLoss;
import io.runink.service.provenance.RowVerdict;
import io.runink.service.registry.NodeDescriptions;
import io.runink.support.run.StoredSentences;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Determines where and why a row stopped. */
final class RowLosses {

    private RowLosses() {}

    /**
     * Returns the nodes at which a row stopped.
     *
     * @param scope the nodes that rows of its source can reach
     * @param reached the nodes that passed it on or wrote it
     * @param incomplete the nodes for which the row index is incomplete
     * @param report the report of the repeated run; null if there is none
     * @param plugins declare the shapes of steps
     */
    static List<RowLoss> of(
            Dag dag,
            Set<String> scope,
            Set<String> reached,
            Set<String> incomplete,
            @Nullable RunReport report,
            Collection<Plugin> plugins) {
        Set<String> keeping = RowPath.keeping(report);
        return dag.nodes().stream()
                .filter(it -> scope.contains(it.name()) && !reached.contains(it.name()))
                .filter(it -> it instanceof Node.Source || !in(dag, it, reached).isEmpty())
                .map(it ->
                        suppresses(report, it)
                                ? suppressed(dag, it, incomplete, reached)
                                : new RowLoss(
                                        it.name(),
                                        incomplete.contains(it.name())
                                                ? RowVerdict.UNKNOWN
                                                : how(
                                                        dag,
                                                        it,
                                                        in(dag, it, reached),
                                                        keeping,
                                                        plugins),
                                        NodeDescriptions.oneLine(NodeDescriptions.does(it)),
                                        outputs(dag, it, reached)))
                .toList();
    }

    private static boolean suppresses(@Nullable RunReport report, Node node) {
        return report != null && StoredSentences.suppressedRows(report, node.name());
    }

    /** The cause is certain only at a source that omits rows for no other reason. */
    private static RowLoss suppressed(
            Dag dag, Node node, Set<String> incomplete, Set<String> reached) {
        boolean certain =
                node instanceof Node.Source source
                        && !source.options().containsKey("take")
                        && !drops(dag, node)
                        && !incomplete.contains(node.name());
        return new RowLoss(
                node.name(),
                certain ? RowVerdict.FILTERED : RowVerdict.UNKNOWN,
                certain
                        ? "the person was erased"
                        : "it omits rows, including those of erased persons",
                outputs(dag, node, reached));
    }

    /**
     * Describes a row that cannot be traced, because a source's bookmark has moved past the run.
     */
    static List<RowLoss> notRepeatable(Dag dag, Node.Source source, Set<String> scope) {
        return notRepeatable(dag, source, scope, "that read a source with 'since'");
    }

    /** Describes a row that cannot be traced; the cause is a relative clause about the run. */
    static List<RowLoss> notRepeatable(
            Dag dag, Node.Source source, Set<String> scope, String cause) {
        return List.of(
                new RowLoss(
                        source.name(),
                        RowVerdict.UNKNOWN,
                        "no known run wrote or rejected the row, and a run "
                                + cause
                                + " cannot be repeated",
                        dag.nodes(Node.Sink.class)
                                .map(Node::name)
                                .filter(scope::contains)
                                .toList()));
    }

    /** Returns the edges by which the row reached a node, or would have. */
    private static List<Edge> in(Dag dag, Node node, Set<String> reached) {
        return dag.edges().stream()
                .filter(it -> it.kind() != Edge.Kind.REJECTIONS)
                .filter(it -> it.to().equals(node.name()) && reached.contains(it.from()))
                .toList();
    }

    private static List<String> outputs(Dag dag, Node node, Set<String> reached) {
        Set<String> downstream = Reachability.downstream(dag, node.name());
        return dag.nodes(Node.Sink.class)
                .map(Node::name)
                .filter(it -> downstream.contains(it) && !reached.contains(it))
                .toList();
    }

    private static RowVerdict how(
            Dag dag, Node node, List<Edge> in, Set<String> keeping, Collection<Plugin> plugins) {
        if (node instanceof Node.Source source) {
            boolean limited = source.options().containsKey("take");
            // A row that was read and not dropped would appear in the trace.
            return !drops(dag, node)
                    ? RowVerdict.UNREAD
                    : limited ? RowVerdict.UNKNOWN : RowVerdict.DROPPED;
        }
        if (in.stream().noneMatch(it -> it.when().isEmpty())) {
            return RowVerdict.ROUTED;
        }
        if (node instanceof Node.Step step && step.work() instanceof Node.Work.Plug plug) {
            Set<StepShape> shape =
                    plugins.stream()
                            .flatMap(it -> it.steps().stream())
                            .filter(it -> it.name().equals(plug.step()))
                            .map(it -> it.shape())
                            .collect(Collectors.toSet());
            if (plug.step().equals("deduplicate")) {
                return RowVerdict.DUPLICATE;
            }
            if (shape.contains(StepShape.AGGREGATE)
                    || (shape.contains(StepShape.DECLARED) && !keeping.contains(step.name()))) {
                return RowVerdict.COMBINED;
            }
            if (shape.contains(StepShape.JOIN)) {
                return joined(dag, step, plug, in);
            }
            if (plug.step().equals("filter") || shape.contains(StepShape.FLATTEN)) {
                return RowVerdict.FILTERED;
            }
        }
        return drops(dag, node) ? RowVerdict.DROPPED : RowVerdict.FILTERED;
    }

    /** A joined row has the origin of the row from the first input. */
    private static RowVerdict joined(Dag dag, Node.Step step, Node.Work.Plug plug, List<Edge> in) {
        Edge first =
                dag.edges().stream()
                        .filter(it -> it.to().equals(step.name()))
                        .findFirst()
                        .orElseThrow();
        if (!in.contains(first)) {
            return RowVerdict.COMBINED;
        }
        return plug.parameters().getOrDefault("kind", List.of()).contains("anti")
                ? RowVerdict.FILTERED
                : RowVerdict.UNMATCHED;
    }

    private static boolean drops(Dag dag, Node node) {
        return NodeDescriptions.enforced(dag, node).equals("here")
                && dag.contract(NodeDescriptions.yields(node)).rules().stream()
                        .map(Rule::action)
                        .anyMatch(Action.DROP::equals);
    }
}
