package io.runink.refresh.footprint;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugins;
import io.runink.api.scheme.DatasetKind;
import io.runink.dataset.WriteEffect;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds how a DAG uses its sources and its partition. Has no side effects. */
final class SourceRoles {

    private SourceRoles() {}

    static boolean incremental(Node.Source source, Plugins plugins) {
        // A topic is not declared incremental, which would forbid its use with sinks that are
        // replaced.
        return source.readsNewFiles()
                || plugins.schemes().of(source.uri()).is(DatasetKind.TOPIC)
                || connector(source.uri(), plugins)
                        .filter(it -> it.incremental(source.options().keySet()))
                        .isPresent();
    }

    /** Returns the sources that reach a kind of sink together with another, incremental source. */
    static Set<Node.Source> references(Dag dag, Plugins plugins, WriteEffect effect) {
        Set<String> reaching = new HashSet<>();
        dag.nodes(Node.Sink.class)
                .filter(it -> WriteEffect.of(it, plugins) == effect)
                .forEach(it -> addUpstream(dag, it.name(), reaching));
        return references(dag, plugins, reaching);
    }

    /** Returns the sources that any of the given nodes combines with an incremental source. */
    static Set<Node.Source> references(Dag dag, Plugins plugins, Set<String> reaching) {
        Set<Node.Source> references = new HashSet<>();
        for (Node.Step step :
                dag.nodes(Node.Step.class)
                        .filter(it -> reaching.contains(it.name()) && combines(dag, it))
                        .toList()) {
            Set<String> upstream = new HashSet<>();
            addUpstream(dag, step.name(), upstream);
            List<Node.Source> sources =
                    dag.nodes(Node.Source.class)
                            .filter(it -> upstream.contains(it.name()))
                            .toList();
            for (Node.Source source : sources) {
                if (sources.stream()
                        .anyMatch(it -> !it.equals(source) && incremental(it, plugins))) {
                    references.add(source);
                }
            }
        }
        return references;
    }

    /** The rows of a union do not depend on each other. */
    private static boolean combines(Dag dag, Node.Step step) {
        return !(step.work() instanceof Node.Work.Plug plug && plug.step().equals("union"))
                && dag.edges().stream().filter(it -> it.to().equals(step.name())).count() > 1;
    }

    /**
     * Returns whether a placeholder has put the key of a partition into the options of a source.
     */
    static boolean fills(Dag compiled, Node.Source source, String key) {
        return source.options().toString().contains(key)
                && compiled.nodes(Node.Source.class)
                        .noneMatch(it -> it.options().equals(source.options()));
    }

    static boolean fillsStep(Dag compiled, Dag dag, String key) {
        return dag.nodes(Node.Step.class)
                .anyMatch(it ->
                        it.work().toString().contains(key)
                                && compiled.nodes(Node.Step.class).noneMatch(it::equals));
    }

    private static void addUpstream(Dag dag, String node, Set<String> found) {
        if (found.add(node)) {
            dag.edges().stream()
                    .filter(it -> it.to().equals(node))
                    .forEach(it -> addUpstream(dag, it.from(), found));
        }
    }

    private static Optional<ConnectorDescriptor> connector(String uri, Plugins plugins) {
        return DatasetUri.parse(uri).flatMap(it -> plugins.descriptor(it.scheme(), "source"));
    }
}
