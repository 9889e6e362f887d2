package io.runink.quarantine.replay;

import io.runink.api.contract.StepFunction;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.PythonStep;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.plugin.Plugins;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.api.run.RowBalance;
import io.runink.api.run.RunReport;
import io.runink.api.table.Tables;
import io.runink.dataset.WriteEffect;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Analyzes which steps process rows one at a time, and which need other rows.
 *
 * @param rowWise the {@code sql} steps that only project and filter, and the {@code python} steps
 *     without {@code whole=true}
 */
record RowFlow(Dag dag, Plugins plugins, Set<String> rowWise) {

    /**
     * Creates the analysis. Whether a query is row-wise is decided when it runs, so it is known
     * only for the queries that the rejecting run executed.
     *
     * @param executed the DAG of that run
     */
    static RowFlow of(Dag dag, Plugins plugins, Dag executed, @Nullable RunReport report) {
        Map<String, List<String>> queries = queries(executed);
        queries.entrySet().retainAll(queries(dag).entrySet());
        Set<String> rowWise =
                Optional.ofNullable(report).map(RunReport::balance).stream()
                        .flatMap(it -> it.nodes().stream())
                        .filter(it -> it.keeps() && queries.containsKey(it.node()))
                        .map(RowBalance.NodeTotals::node)
                        .collect(Collectors.toCollection(TreeSet::new));
        dag.nodes().stream().filter(PythonStep::rowWise).forEach(it -> rowWise.add(it.name()));
        return new RowFlow(dag, plugins, rowWise);
    }

    private static Map<String, List<String>> queries(Dag dag) {
        Map<String, List<String>> queries = new HashMap<>();
        for (Node.Step step : dag.nodes(Node.Step.class).toList()) {
            if (step.work() instanceof Node.Work.Plug plug && plug.step().equals("sql")) {
                queries.put(step.name(), plug.parameters().getOrDefault("query", List.of()));
            }
        }
        return queries;
    }

    /** How a step processes the rows of one input. */
    enum Pass {
        /** Each row yields at most one row. */
        ONE,
        /** Each row yields any number of rows. */
        MANY,
        /** The rows are only looked up by those of another input. */
        LOOKUP,
        /** The step needs all rows. */
        ALL
    }

    private static final Set<StepShape> SINGLE =
            Set.of(
                    StepShape.SAME,
                    StepShape.SELECT,
                    StepShape.RENAME,
                    StepShape.CAST,
                    StepShape.DERIVE);

    private Stream<Edge> edges() {
        return dag.edges().stream().filter(it -> it.kind() != Edge.Kind.REJECTIONS);
    }

    List<Edge> into(String node) {
        return edges().filter(it -> it.to().equals(node)).toList();
    }

    List<Edge> outOf(String node) {
        return edges().filter(it -> it.from().equals(node)).toList();
    }

    /** Returns how the target of an edge processes its rows. */
    Pass pass(Edge edge) {
        if (!(dag.node(edge.to()) instanceof Node.Step step) || rowWise.contains(edge.to())) {
            return Pass.ONE;
        }
        return switch (step.work()) {
            case Node.Work.Call call ->
                    call.cardinality() == StepFunction.Cardinality.LIST ? Pass.MANY : Pass.ONE;
            case Node.Work.Decode _, Node.Work.Validate _, Node.Work.Mask _ -> Pass.ONE;
            case Node.Work.Plug plug -> pass(edge, plug);
        };
    }

    private Pass pass(Edge edge, Node.Work.Plug plug) {
        StepDescriptor step = descriptor(plug.step()).orElse(null);
        if (step == null) {
            return Pass.ALL;
        }
        // If one node provides both inputs, its rows are looked up too.
        List<Edge> into = into(edge.to());
        boolean first = into.getFirst().equals(edge) && Collections.frequency(into, edge) == 1;
        if (step.has(StepTrait.FIRST_INPUT)) {
            return first ? Pass.ONE : Pass.LOOKUP;
        }
        if (step.shape() == StepShape.JOIN) {
            boolean full = plug.parameters().getOrDefault("kind", List.of()).contains("full");
            return full ? Pass.ALL : first ? Pass.MANY : Pass.LOOKUP;
        }
        if (step.shape() == StepShape.FLATTEN) {
            return Pass.MANY;
        }
        // A step that may spill to disk buffers rows until others arrive.
        return !step.spills() && SINGLE.contains(step.shape()) ? Pass.ONE : Pass.ALL;
    }

    Optional<StepDescriptor> descriptor(String name) {
        return ColumnFlow.installed(plugins).apply(name);
    }

    /** Returns the given nodes and those reachable from them by matching edges. */
    NavigableSet<String> reached(Collection<String> from, Predicate<Edge> by) {
        NavigableSet<String> reached = new TreeSet<>(from);
        Deque<String> left = new ArrayDeque<>(from);
        while (!left.isEmpty()) {
            for (Edge edge : outOf(left.pop())) {
                if (by.test(edge) && reached.add(edge.to())) {
                    left.push(edge.to());
                }
            }
        }
        return reached;
    }

    /** Returns the sinks that are reachable by matching edges. */
    NavigableSet<String> sinks(Collection<String> from, Predicate<Edge> by) {
        NavigableSet<String> sinks = reached(from, by);
        sinks.removeIf(it -> !(dag.node(it) instanceof Node.Sink));
        return sinks;
    }

    /** Returns the sources whose rows reach a sink, other than as lookups. */
    Set<String> suppliers(String sink) {
        return dag.nodes(Node.Source.class)
                .map(Node::name)
                .filter(it -> sinks(List.of(it), edge -> pass(edge) != Pass.LOOKUP).contains(sink))
                .collect(Collectors.toSet());
    }

    /** Returns whether each run replaces the dataset of a sink. */
    boolean replaces(String name) {
        return WriteEffect.of((Node.Sink) dag.node(name), plugins).replaces();
    }

    /** Returns whether a sink overwrites the rows that have the keys of its new rows. */
    boolean upserts(String name) {
        return Tables.keyed((Node.Sink) dag.node(name));
    }

    /** Returns whether a sink would contain a row twice if it received it again. */
    boolean appends(String name) {
        return !replaces(name) && !upserts(name);
    }

    /** Returns the edges of all paths from one node to another. */
    List<Edge> between(String from, String to) {
        NavigableSet<String> downstream = reached(List.of(from), _ -> true);
        return edges().filter(it -> downstream.contains(it.from()))
                .filter(it -> reached(List.of(it.to()), _ -> true).contains(to))
                .toList();
    }

    /** Returns the edges downstream of a node. */
    List<Edge> downstream(String node) {
        NavigableSet<String> downstream = reached(List.of(node), _ -> true);
        return edges().filter(it -> downstream.contains(it.from())).toList();
    }

    /** Returns the sources whose rows are looked up by the targets of these edges. */
    NavigableSet<String> lookedUp(Collection<Edge> paths) {
        Set<String> steps = new TreeSet<>();
        paths.forEach(it -> steps.add(it.to()));
        NavigableSet<String> sources = new TreeSet<>();
        edges().filter(it -> steps.contains(it.to()) && pass(it) == Pass.LOOKUP)
                .forEach(lookup ->
                        dag.nodes(Node.Source.class)
                                .map(Node::name)
                                .filter(it ->
                                        reached(List.of(it), _ -> true).contains(lookup.from()))
                                .forEach(sources::add));
        return sources;
    }
}
