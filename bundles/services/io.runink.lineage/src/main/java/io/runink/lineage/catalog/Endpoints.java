package io.runink.lineage.catalog;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.ParameterBinding;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.TaskNode;
import io.runink.api.plugin.Plugin;
import io.runink.api.run.Bindings;
import io.runink.dataset.Dataset;
import io.runink.dataset.PipelineUse;
import io.runink.dataset.WriteEffect;
import io.runink.lineage.catalog.Endpoint.Role;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Names the datasets of a version of a pipeline as its records will. Thread-safe. */
final class Endpoints {

    /** Opening and analyzing a DAG takes a few milliseconds. */
    private static final int CACHED_MAX = 5000;

    /** Connectors determine how URIs are resolved. */
    private record Key(RunDefinition definition, List<String> plugins) {}

    /** The datasets of a version, and the node of its task. */
    private record Version(List<Endpoint> endpoints, Optional<String> task) {}

    private final Map<Key, Version> cache = new ConcurrentHashMap<>();

    /** Returns nothing if this node does not have the DAG, or cannot read its format. */
    List<Endpoint> of(ServiceContext context, RunDefinition definition) {
        return version(context, definition).map(Version::endpoints).orElse(List.of());
    }

    /** Returns the node of the task. */
    Optional<String> task(ServiceContext context, RunDefinition definition) {
        return version(context, definition).flatMap(Version::task);
    }

    /** Binds a version; empty if its DAG is missing. */
    static Optional<PipelineUse> bind(ServiceContext context, RunDefinition definition) {
        return DagStore.ifStored(context, definition.dag())
                .map(it -> bind(context, definition, it));
    }

    private static PipelineUse bind(ServiceContext context, RunDefinition run, Dag compiled) {
        return new PipelineUse(
                run.herd(), compiled, run.bindings(), Path.of(run.workspace()), context.plugins());
    }

    private Optional<Version> version(ServiceContext context, RunDefinition run) {
        Bindings given = run.bindings();
        Bindings any =
                new Bindings(
                        PartitionKey.SAMPLE.text(),
                        given.connections(),
                        given.parameters(),
                        given.replaced());
        RunDefinition definition =
                new RunDefinition(
                        run.herd(), run.scenario(), "", run.dag(), run.workspace(), any, false);
        Key key =
                new Key(
                        definition,
                        context.plugins().installed().stream().map(Plugin::sha256).toList());
        Version known = cache.get(key);
        if (known != null) {
            return Optional.of(known);
        }
        if (cache.size() >= CACHED_MAX) {
            cache.clear();
        }
        Optional<Version> found =
                DagStore.ifStored(context, run.dag())
                        .map(it ->
                                new Resolver(
                                        context, definition, it, bind(context, definition, it)))
                        .map(Resolver::version);
        found.ifPresent(it -> cache.put(key, it));
        return found;
    }

    private record Resolver(
            ServiceContext context, RunDefinition definition, Dag compiled, PipelineUse use) {

        Version version() {
            List<Endpoint> all = new ArrayList<>();
            for (Node node : use.dag().nodes()) {
                switch (node) {
                    case Node.Source it when TaskNode.of(it).isPresent() ->
                            all.addAll(ofTask(new TaskNode(it)));
                    case Node.Source it -> of(it, Role.READS, it.contract()).ifPresent(all::add);
                    case Node.Sink it -> {
                        boolean replaces = WriteEffect.of(it, context.plugins()).replaces();
                        of(it, replaces ? Role.REPLACES : Role.ADDS, it.contract())
                                .ifPresent(all::add);
                    }
                    case Node.Dlq it -> of(it, Role.REJECTS, "").ifPresent(all::add);
                    case Node.Step _ -> {
                        // A step has no dataset.
                    }
                }
            }
            return new Version(List.copyOf(all), TaskNode.of(compiled).map(TaskNode::node));
        }

        private Optional<Endpoint> of(Node node, Role role, String contract) {
            String bound = Placeholders.uri(node);
            String declared = Placeholders.uri(compiled.node(node.name()));
            DatasetSchema schema = contract.isEmpty() ? null : DatasetSchema.of(compiled, contract);
            boolean varies = varies(declared) && !replaced(node.name());
            return use.dataset(node)
                    .filter(_ -> connected(bound))
                    .map(it ->
                            new Endpoint(
                                    definition,
                                    it,
                                    location(it, bound),
                                    node.name(),
                                    role,
                                    declared,
                                    schema,
                                    varies));
        }

        /** A task's own URI identifies a system or a program, so only its declarations count. */
        private List<Endpoint> ofTask(TaskNode task) {
            TaskNode written = TaskNode.of(compiled).orElseThrow();
            List<Endpoint> all = new ArrayList<>();
            for (String option :
                    replaced(task.node()) ? List.<String>of() : task.datasetOptions()) {
                Role role = option.equals(TaskNode.WRITES) ? Role.TASK_WRITES : Role.READS;
                for (int i = 0; i < task.values(option).size(); i++) {
                    String bound = task.values(option).get(i);
                    String declared = written.values(option).get(i);
                    use.dataset(bound)
                            .filter(_ -> connected(bound))
                            .map(it ->
                                    new Endpoint(
                                            definition,
                                            it,
                                            location(it, bound),
                                            task.node(),
                                            role,
                                            declared,
                                            null,
                                            varies(declared)))
                            .ifPresent(all::add);
                }
            }
            return all;
        }

        private boolean replaced(String node) {
            return definition.bindings().replaced().containsKey(node);
        }

        private boolean varies(String uri) {
            return !ParameterBinding.every(compiled, uri).equals(uri);
        }

        /** Without its connection, a URI would be taken for a relative path. */
        private boolean connected(String uri) {
            return DatasetUri.connection(ParameterBinding.every(compiled, uri)).isEmpty();
        }

        /**
         * The record of a partitioned sink includes subdirectories, which its URI does not name.
         */
        private String location(Dataset dataset, String bound) {
            String uri = ParameterBinding.every(compiled, PartitionKey.every(dataset.template()));
            return bound.endsWith("**")
                    ? uri
                    : uri.replaceFirst("/\\*\\*$", DatasetUri.folder(bound) ? "/" : "");
        }
    }
}
