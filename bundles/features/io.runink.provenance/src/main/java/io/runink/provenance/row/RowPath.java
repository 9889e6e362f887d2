package io.runink.provenance.row;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.PythonStep;
import io.runink.api.dag.Reachability;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.plugin.StepShape;
import io.runink.api.run.RowBalance;
import io.runink.api.run.RunReport;
import io.runink.service.provenance.RowProvenance.RouteStep;
import io.runink.service.provenance.RowProvenance.RowRoute;
import io.runink.service.registry.NodeDescriptions;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the route of a row through a DAG. */
final class RowPath {

    private RowPath() {}

    /**
     * Returns the route between two nodes.
     *
     * @param plugins declare the shapes of steps
     * @param report the report of the run, if it has one
     */
    static RowRoute of(
            Dag dag,
            String from,
            String to,
            Collection<Plugin> plugins,
            @Nullable RunReport report) {
        Set<String> keeping = keeping(report);
        Set<String> scope = Reachability.downstream(dag, from);
        scope.retainAll(Reachability.upstream(dag, to));
        List<String> combining =
                dag.nodes(Node.Step.class)
                        .filter(it -> scope.contains(it.name()) && combines(it, plugins))
                        .filter(it -> !keeping.contains(it.name()) && !PythonStep.rowWise(it))
                        .map(Node::name)
                        .toList();
        Set<String> before =
                combining.stream()
                        .flatMap(it -> Reachability.upstream(dag, it).stream())
                        .collect(Collectors.toSet());
        return new RowRoute(
                dag.nodes().stream()
                        .filter(it -> scope.contains(it.name()))
                        .map(it -> describe(dag, it, scope))
                        .toList(),
                combining,
                dag.nodes(Node.Source.class)
                        .map(Node::name)
                        .filter(it -> before.contains(it) && !it.equals(from))
                        .toList());
    }

    /**
     * Returns the nodes whose output rows had the origins of their input rows in a run. For a
     * query, that depends on its text rather than on its plugin.
     */
    static Set<String> keeping(@Nullable RunReport report) {
        RowBalance balance = report == null ? null : report.balance();
        return balance == null
                ? Set.of()
                : balance.nodes().stream()
                        .filter(RowBalance.NodeTotals::keeps)
                        .map(RowBalance.NodeTotals::node)
                        .collect(Collectors.toSet());
    }

    /**
     * Returns whether a route includes a query or function that loses origins. A query gives all
     * its rows the origin of its first input row, which need not have contributed to them.
     */
    static boolean losesOrigin(Dag dag, RowRoute route) {
        return route.combinedBy().stream()
                .anyMatch(it ->
                        dag.node(it) instanceof Node.Step step
                                && step.work() instanceof Node.Work.Plug plug
                                && List.of("sql", PythonStep.NAME).contains(plug.step()));
    }

    private static RouteStep describe(Dag dag, Node node, Set<String> scope) {
        boolean enforced = NodeDescriptions.enforced(dag, node).equals("here");
        String contract = enforced ? NodeDescriptions.yields(node) : "";
        return new RouteStep(
                node.name(),
                NodeDescriptions.oneLine(NodeDescriptions.does(node)),
                contract,
                enforced ? dag.contract(contract).rules().size() : 0,
                dag.edges().stream()
                        .filter(it -> it.to().equals(node.name()) && scope.contains(it.from()))
                        .map(Edge::when)
                        .filter(it -> !it.isEmpty())
                        .collect(Collectors.joining(" or ")));
    }

    /**
     * Returns whether an output row can merge several rows of a source, so that no single one
     * represents it. A join does not count, because it preserves the row.
     */
    static boolean mixes(Dag dag, String from, String to, Collection<Plugin> plugins) {
        Set<String> scope = Reachability.downstream(dag, from);
        scope.retainAll(Reachability.upstream(dag, to));
        return dag.nodes(Node.Step.class)
                .filter(it -> scope.contains(it.name()) && !PythonStep.rowWise(it))
                .flatMap(it -> shapes(it, plugins))
                .anyMatch(it -> it == StepShape.AGGREGATE || it == StepShape.DECLARED);
    }

    private static Stream<StepShape> shapes(Node.Step step, Collection<Plugin> plugins) {
        return step.work() instanceof Node.Work.Plug plug
                ? plugins.stream()
                        .flatMap(it -> it.steps().stream())
                        .filter(it -> it.name().equals(plug.step()))
                        .map(StepDescriptor::shape)
                : Stream.empty();
    }

    private static boolean combines(Node.Step step, Collection<Plugin> plugins) {
        return step.work() instanceof Node.Work.Plug plug
                && !plug.parameters().getOrDefault("kind", List.of()).contains("anti")
                && shapes(step, plugins)
                        .anyMatch(it ->
                                it == StepShape.JOIN
                                        || it == StepShape.AGGREGATE
                                        || it == StepShape.DECLARED);
    }
}
