package io.runink.refresh.footprint;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.Program;
import io.runink.api.dag.Reachability;
import io.runink.api.dag.TaskNode;
import io.runink.api.plugin.IncrementalFlow;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Bindings;
import io.runink.api.table.SinkColumns;
import io.runink.dataset.DeletingWrites;
import io.runink.support.Sha256;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a pipeline that leads to one output.
 *
 * @param nodes the nodes whose rows can reach the output, including its own
 * @param related the nodes that receive rows from any source of the output
 * @param mirrors whether it is a table that loses the rows which its input has lost
 * @param models the outputs of the same task from which it derives
 * @param code a digest of the definitions of {@code nodes}; empty if it is unknown
 */
public record Route(
        Set<String> nodes,
        Set<String> related,
        boolean mirrors,
        Set<String> models,
        String code,
        Inputs inputs) {

    /** The route of an output that may depend on everything. */
    public static final Route UNKNOWN =
            new Route(Set.of(), Set.of(), false, Set.of(), "", all -> all);

    /** The route of a table that a task empties before it writes it. */
    public static final Route EMPTIED =
            new Route(Set.of(), Set.of(), true, Set.of(), "", UNKNOWN.inputs);

    /** Selects the inputs of an output. Outputs with the same inputs share one instance. */
    public interface Inputs {
        List<Footprint.Input> among(List<Footprint.Input> all);
    }

    /**
     * The inputs of a sink.
     *
     * @param references the sources that reach it together with another, incremental source
     */
    private record Sources(Set<String> names, Set<String> references) implements Inputs {
        @Override
        public List<Footprint.Input> among(List<Footprint.Input> all) {
            return all.stream()
                    .filter(it -> names.contains(it.source().name()))
                    .map(it -> references.contains(it.source().name()) ? it : it.alone())
                    .toList();
        }
    }

    /** Returns the routes of the sinks of a compiled DAG, by their names. */
    public static Map<String, Route> of(
            Dag dag, String digest, Bindings bindings, Plugins plugins) {
        Map<String, Route> routes = new HashMap<>();
        for (Node.Sink sink : dag.nodes(Node.Sink.class).toList()) {
            Set<String> nodes = Reachability.upstream(dag, sink.name());
            Set<String> sources = names(dag.nodes(Node.Source.class));
            sources.retainAll(nodes);
            Set<String> related = new HashSet<>();
            sources.forEach(it -> related.addAll(Reachability.downstream(dag, it)));
            Set<String> references = names(SourceRoles.references(dag, plugins, nodes).stream());
            routes.put(
                    sink.name(),
                    new Route(
                            nodes,
                            related,
                            mirrors(dag, sink, bindings, plugins),
                            Set.of(),
                            code(dag, digest, nodes),
                            new Sources(sources, references)));
        }
        return routes;
    }

    /** A history or a flag retains the values of deleted rows. */
    private static boolean mirrors(Dag dag, Node.Sink sink, Bindings bindings, Plugins plugins) {
        return List.of("merge").equals(sink.options().get("mode"))
                && !sink.options().containsKey("deleted")
                && (new SinkColumns(dag).changeSource(sink.name()).isPresent()
                        || DeletingWrites.partial(
                                        dag,
                                        sink,
                                        bindings,
                                        IncrementalFlow.of(dag.nodes(), dag.edges(), plugins)
                                                .keySet(),
                                        plugins.schemes())
                                .isEmpty());
    }

    private static Set<String> names(Stream<Node.Source> sources) {
        return sources.map(Node::name).collect(Collectors.toCollection(HashSet::new));
    }

    private static String code(Dag dag, String digest, Set<String> nodes) {
        List<Object> parts = new ArrayList<>();
        for (Node node : dag.nodes()) {
            if (nodes.contains(node.name())) {
                parts.add(node);
                parts.add(dag.authority(node.name()));
                contracts(node).map(dag::contract).forEach(parts::add);
                // The order of a node's edges is that of its inputs.
                dag.edges().stream().filter(it -> it.to().equals(node.name())).forEach(parts::add);
                if (Program.of(node).isPresent() || TaskNode.of(node).isPresent()) {
                    parts.add(digest);
                } else if (node instanceof Node.Step step
                        && step.work() instanceof Node.Work.Call) {
                    // A function can call into any contract file.
                    dag.sources().entrySet().stream()
                            .filter(it -> !it.getKey().endsWith(".dsl"))
                            .forEach(parts::add);
                }
            }
        }
        return Sha256.hex(parts.toString());
    }

    private static Stream<String> contracts(Node node) {
        return switch (node) {
            case Node.Source it -> Stream.of(it.contract());
            case Node.Step it -> Stream.of(it.input(), it.output());
            case Node.Sink it -> Stream.of(it.contract());
            case Node.Dlq _ -> Stream.empty();
        };
    }

    /** Returns whether the output lacks the rows that a node rejects, which is empty if unknown. */
    public boolean passes(String node) {
        return node.isEmpty() || nodes.isEmpty() || nodes.contains(node);
    }

    /** Returns whether it reads the source of those rows, where corrections are applied. */
    public boolean sharesSource(String node) {
        return node.isEmpty() || related.isEmpty() || related.contains(node);
    }
}
