package io.runink.servicekit.context;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.ParameterBinding;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.RemoteUri;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Herd;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.run.Bindings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Resolves the dataset URIs in a scenario to the absolute URIs that runs use. An instance caches
 * connections and connectors, so it must not outlive a request.
 */
public final class DatasetUris {

    private final ServiceContext context;
    private final Map<String, Map<String, Connection>> connections = new HashMap<>();
    private final Map<String, Optional<ConnectorDescriptor>> connectors = new HashMap<>();

    public DatasetUris(ServiceContext context) {
        this.context = context;
    }

    /** Returns the URIs of a pipeline's sources and sinks, by node, with parameters as patterns. */
    public SortedMap<String, String> of(Dag dag) {
        return resolve(dag, it -> Optional.of(ParameterBinding.every(dag, it)));
    }

    /** See {@link BoundDatasets#patterns}. */
    SortedMap<String, String> patterns(Dag dag) {
        return resolve(
                dag,
                it ->
                        Optional.of(PartitionKey.pattern(it))
                                .filter(_ -> ParameterBinding.every(dag, it).equals(it)));
    }

    private SortedMap<String, String> resolve(Dag dag, Function<String, Optional<String>> pattern) {
        SortedMap<String, String> uris = new TreeMap<>();
        for (Node node : connected(dag).nodes()) {
            String uri = pattern.apply(Placeholders.uri(node)).orElse(null);
            if (uri == null) {
                continue;
            }
            switch (node) {
                case Node.Source it -> uris.put(it.name(), absolute(uri, it.options()));
                case Node.Sink it -> uris.put(it.name(), absolute(uri, it.options()));
                case Node.Dlq it when it.uri() != null ->
                        uris.put(it.name(), absolute(uri, Map.of()));
                case Node.Step _, Node.Dlq _ -> {
                    // A step has no dataset.
                }
            }
        }
        return uris;
    }

    /** Binds the connections of a pipeline's herd. Other pipelines do not wait for the Barn. */
    private Dag connected(Dag dag) {
        return dag.format() < Dag.BOUND ? dag : Bindings.connect(dag, connections(dag.herd()));
    }

    private Map<String, Connection> connections(String named) {
        return connections.computeIfAbsent(named, this::readConnections);
    }

    private Map<String, Connection> readConnections(String named) {
        Herd herd = context.platformBarn().image().herds().get(context.herd(named));
        return herd == null ? Map.of() : herd.connections();
    }

    /** Resolves one URI. For a partitioned dataset, the result is a pattern. */
    public String absolute(String given, Map<String, List<String>> options) {
        String written =
                DatasetUri.connection(given).isPresent()
                        ? Bindings.expand(given, connections(""))
                        : given;
        Optional<DatasetUri> uri = DatasetUri.parse(PartitionKey.every(written));
        if (uri.isEmpty()) {
            return written;
        }
        return connectors
                .computeIfAbsent(uri.get().scheme(), this::connector)
                .filter(ConnectorDescriptor::remote)
                .flatMap(it -> it.remote(PartitionKey.every(written), options))
                .map(RemoteUri::toString)
                .orElseGet(() -> uri.get().resolve(context.workspace().root()).toString());
    }

    /** A connector may only write. */
    private Optional<ConnectorDescriptor> connector(String scheme) {
        return context.plugins()
                .descriptor(scheme, "source")
                .or(() -> context.plugins().descriptor(scheme, "sink"));
    }
}
