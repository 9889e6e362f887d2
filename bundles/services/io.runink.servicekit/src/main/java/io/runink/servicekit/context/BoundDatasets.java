package io.runink.servicekit.context;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.ParameterBinding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The datasets that a pipeline uses.
 *
 * @param uris the absolute URIs of its sources and sinks, by node
 * @param patterns the URIs that labels apply to. They match only the partitions of a dataset, and
 *     omit one whose parameters have no values yet
 * @param redirected the sinks whose declared URI is replaced, as by {@code --output}
 * @param selections by source, the options that select a part of its file, with parameters bound
 */
public record BoundDatasets(
        Map<String, String> uris,
        Map<String, String> patterns,
        Set<String> redirected,
        Map<String, Map<String, List<String>>> selections) {

    /** Of the options that select a part of a file, these accept parameters. */
    private static final Set<String> SELECTING = Set.of("sheet", "table", "range");

    /** Resolves the datasets of a DAG whose connections and replaced URIs are bound. */
    public static BoundDatasets of(DatasetUris uris, Dag bound, Set<String> redirected) {
        Map<String, Map<String, List<String>>> selections = new HashMap<>();
        Map<String, String> patterns = uris.patterns(bound);
        for (Node.Source source : bound.nodes(Node.Source.class).toList()) {
            Map<String, List<String>> options = new HashMap<>(source.options());
            options.keySet().retainAll(SELECTING);
            selections.put(source.name(), options);
            if (options.values().stream()
                    .flatMap(List::stream)
                    .anyMatch(it -> !ParameterBinding.every(bound, it).equals(it))) {
                patterns.remove(source.name());
            }
        }
        return new BoundDatasets(uris.of(bound), patterns, redirected, selections);
    }

    /** Returns whether some nodes have the same data here as with other bindings. */
    public boolean sameAs(BoundDatasets other, Set<String> nodes) {
        return nodes.stream()
                .allMatch(it ->
                        Objects.equals(uris.get(it), other.uris.get(it))
                                && Objects.equals(selections.get(it), other.selections.get(it)));
    }

    /** Returns a pipeline whose sources have the selected parts, for analysis only. */
    public Dag selecting(Dag dag) {
        List<Node> nodes = dag.nodes().stream().map(this::selecting).toList();
        return nodes.equals(dag.nodes()) ? dag : dag.with(dag.labels(), nodes, dag.authorities());
    }

    private Node selecting(Node node) {
        if (!(node instanceof Node.Source it)) {
            return node;
        }
        SortedMap<String, List<String>> options = new TreeMap<>(it.options());
        options.putAll(selections.getOrDefault(it.name(), Map.of()));
        return new Node.Source(it.name(), it.uri(), it.contract(), it.enforced(), options);
    }

    /** Returns the pattern of a source or sink; empty if it has none. */
    public String pattern(Node node) {
        return patterns.getOrDefault(node.name(), "");
    }

    /** Returns the URI of a source or sink; empty for other nodes. */
    public String uri(Node node) {
        return uris.getOrDefault(node.name(), "");
    }
}
