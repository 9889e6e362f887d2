package io.runink.consumers;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.ParameterBinding;
import io.runink.api.dag.RemoteUri;
import io.runink.api.run.Bindings;
import io.runink.json.Json;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.Sha256;
import io.runink.support.run.ChangeConsumers;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Determines the consumers that the agent gives to the sources of a pipeline. */
final class ConsumerNames {

    /** The length of the digest of parameters in the variant of a bookmark. */
    private static final int DIGEST_CHARS = 16;

    private final RunDefinition definition;
    private final Dag effective;
    private final List<String> sinks;
    private final String parameters;
    private final String variant;

    ConsumerNames(ServiceContext context, Dag dag, RunDefinition definition) {
        Bindings bindings = definition.bindings();
        DatasetUris resolver = new DatasetUris(context.at(Path.of(definition.workspace())));
        Dag bound = bindings.effective(dag);
        Map<String, String> uris = resolver.of(bound);
        Map<String, String> declared = resolver.of(bindings.declared(dag));
        dag.nodes(Node.Dlq.class)
                .forEach(it -> {
                    uris.remove(it.name());
                    declared.remove(it.name());
                });
        Map<String, String> replaced = new HashMap<>(uris);
        replaced.entrySet().removeAll(declared.entrySet());
        this.definition = definition;
        this.effective = bindings.declared(dag).at(replaced);
        this.sinks =
                dag.nodes(Node.Sink.class)
                        .map(it -> place(uris.getOrDefault(it.name(), "")))
                        .toList();
        this.parameters = ParameterBinding.used(dag, bindings.parameters());
        this.variant =
                ((replaced.isEmpty() ? "" : definition.deployment()) + " " + parameters).strip();
    }

    Dag effective() {
        return effective;
    }

    /** Returns the sources that share a consumer. A file that replaces a table has no log. */
    Collection<List<Node.Source>> groups() {
        return effective
                .nodes(Node.Source.class)
                .filter(it -> !it.changes().isEmpty() && RemoteUri.parse(it.uri()).isPresent())
                .collect(Collectors.groupingBy(ChangeConsumers::group))
                .values();
    }

    /** Returns the consumers of a group's bookmarks, which outlast a rename, or else a new one. */
    List<String> of(List<Node.Source> group, String barn, List<StoredPosition> positions) {
        String fresh =
                ChangeConsumers.name(
                        barn,
                        definition.herd(),
                        definition.scenario(),
                        ChangeConsumers.group(group.getFirst()),
                        variant);
        List<String> stored =
                positions.stream()
                        .filter(it ->
                                it.herd().equals(definition.herd())
                                        && it.scenario().equals(definition.scenario()))
                        .filter(it ->
                                it.bookmark().consumer().equals(fresh) || owns(group, it.owner()))
                        .map(it -> it.bookmark().consumer())
                        .distinct()
                        .toList();
        return stored.isEmpty() ? List.of(fresh) : stored;
    }

    private boolean owns(List<Node.Source> group, StoredPosition.Owner owner) {
        String digest = Sha256.hex(Json.bytes(parameters)).substring(0, DIGEST_CHARS);
        boolean sameValues =
                parameters.isEmpty()
                        ? !owner.variant().contains("parameters ")
                        : owner.variant().endsWith("parameters " + digest);
        return sameValues
                && group.stream().anyMatch(it -> it.uri().equals(owner.uri()))
                && owner.sinks().stream().map(ConsumerNames::place).anyMatch(sinks::contains);
    }

    /**
     * A bookmark lists a directory with its final slash, and an Iceberg table with its warehouse.
     */
    private static String place(String sink) {
        return sink.replaceFirst("/$|\\?warehouse=.*", "");
    }
}
