package io.runink.dataset;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.Reachability;
import io.runink.api.dag.RemoteUri;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugins;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.FileEncoding;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the outputs that lack rejected rows which no regular run delivers again. */
public final class LostChanges {
    private LostChanges() {}

    /** Returns whether the rows that a pipeline rejects can be replayed. */
    public static boolean retained(Dag dag) {
        return dag.nodes(Node.Dlq.class)
                .flatMap(it -> Stream.ofNullable(it.uri()))
                .anyMatch(uri ->
                        RemoteUri.parse(uri).isPresent()
                                || DatasetUri.parse(uri)
                                        .filter(it -> !it.discards() && !uri.endsWith(".gz"))
                                        .filter(it ->
                                                FileEncoding.of(it.scheme()) == FileEncoding.JSON)
                                        .isPresent());
    }

    /**
     * Returns the sinks that retain rows, and that follow both an incremental source and a node
     * that has rejected some of its rows.
     *
     * @param resumed further sources that have stored a bookmark, as a program may or may not do
     */
    public static Set<String> sinks(
            Dag dag, Plugins plugins, Predicate<String> rejecting, Set<String> resumed) {
        Set<String> lacking = new HashSet<>();
        dag.nodes(Node.Source.class)
                .filter(it ->
                        resumed.contains(it.name())
                                || it.options().containsKey(ConnectorDescriptor.SINCE)
                                || !it.changes().isEmpty()
                                || plugins.schemes().of(it.uri()).is(DatasetKind.TOPIC))
                .flatMap(it -> Reachability.downstream(dag, it.name()).stream())
                .filter(rejecting)
                .forEach(it -> lacking.addAll(Reachability.downstream(dag, it)));
        return dag.nodes(Node.Sink.class)
                .filter(it ->
                        lacking.contains(it.name()) && !WriteEffect.of(it, plugins).replaces())
                .map(Node::name)
                .collect(Collectors.toSet());
    }
}
