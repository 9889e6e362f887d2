package io.runink.lineage.catalog;

import io.runink.api.access.Action;
import io.runink.api.command.KernelInfo;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.ParameterBinding;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.RemoteUri;
import io.runink.api.dag.TaskNode;
import io.runink.api.deploy.Deployment;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.scheme.ConnectorTrait;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.DatasetTraits;
import io.runink.api.scheme.Schemes;
import io.runink.lineage.catalog.PipelineRuns.Execution;
import io.runink.lineage.file.EventFiles;
import io.runink.lineage.index.RunIndex;
import io.runink.service.catalog.PipelineCatalog.Dataset;
import io.runink.service.catalog.PipelineCatalog.DatasetUse;
import io.runink.service.lineage.Trace;
import io.runink.service.run.RunSummary;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.home.FileKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the datasets that pipelines currently use: those of each deployment and of the last
 * published run. Without either, it uses the latest run, or else the latest recorded DAG.
 */
public final class PipelineDatasets {

    /** Maximum cache size. Opening a DAG takes a millisecond or two. */
    private static final int CACHED_MAX = 5000;

    /** The first part of {@code database.schema.table}. */
    private static final Pattern DATABASE = Pattern.compile("^[^.]+\\.(?=[^.]+\\.[^.]+$)");

    /**
     * A source, sink or dead-letter queue.
     *
     * @param pattern the URI for all values of parameters
     */
    private record Endpoint(
            String node,
            String uri,
            String pattern,
            Map<String, List<String>> options,
            boolean writes,
            @Nullable DatasetSchema schema) {}

    /**
     * The use of a dataset by a pipeline of a herd.
     *
     * @param uri the absolute URI; empty if only the name in lineage is known
     */
    private record Binding(
            String herd,
            DatasetName dataset,
            String uri,
            boolean writes,
            @Nullable DatasetSchema schema,
            DatasetUse use) {}

    /** A DAG with the base of its relative paths, and the URIs that replace its own, by node. */
    private record Version(
            String dag, Path workspace, Map<String, String> inputs, Map<String, String> outputs) {}

    /** Endpoints by DAG digest. DAGs are immutable. */
    private final Map<String, List<Endpoint>> cache = new ConcurrentHashMap<>();

    /** The nodes of the tasks of the cached DAGs, by digest. */
    private final Map<String, String> tasks = new ConcurrentHashMap<>();

    private final PipelineParts parts = new PipelineParts();

    /** Returns the datasets of pipelines, sorted by herd and URI, each with its name in lineage. */
    public Map<Dataset, DatasetName> of(ServiceContext context, List<PipelineState> pipelines) {
        Schemes schemes = context.plugins().schemes();
        Map<String, List<Binding>> grouped =
                grouped(
                        pipelines.stream().flatMap(it -> bindings(context, it).stream()).toList(),
                        schemes);
        List<DatasetName> outputs =
                grouped.values().stream()
                        .flatMap(List::stream)
                        .filter(Binding::writes)
                        .map(Binding::dataset)
                        .distinct()
                        .toList();
        Map<String, Boolean> readable = new HashMap<>();
        Map<Dataset, DatasetName> datasets = new LinkedHashMap<>();
        for (List<Binding> bindings : grouped.values()) {
            String herd = bindings.getFirst().herd();
            DatasetName name = bindings.getFirst().dataset();
            boolean contracts =
                    readable.computeIfAbsent(herd, _ -> context.may(Action.CONTRACT_READ, herd));
            // The contract of a writer takes precedence over that of a reader.
            DatasetSchema schema =
                    DatasetSchema.merge(
                            bindings.stream()
                                    .filter(it -> contracts && it.schema() != null)
                                    .sorted(Comparator.comparing(Binding::writes).reversed())
                                    .map(Binding::schema)
                                    .toList());
            List<DatasetUse> readers = uses(bindings, false);
            List<String> includes =
                    readers.isEmpty() ? List.of() : included(name, outputs, schemes);
            datasets.put(
                    new Dataset(
                            herd,
                            name.uri(),
                            name.type(schemes),
                            schema.contract(),
                            uses(bindings, true),
                            readers,
                            schema.columns(),
                            includes,
                            name.aliases(schemes).stream().map(DatasetName::uri).toList(),
                            address(bindings),
                            table(name, schemes.of(name.namespace()))),
                    name);
        }
        return datasets;
    }

    private static @Nullable String address(List<Binding> bindings) {
        return bindings.stream()
                .map(Binding::uri)
                .filter(it -> RemoteUri.parse(it).isPresent())
                .findFirst()
                .orElse(null);
    }

    private static @Nullable String table(DatasetName name, DatasetTraits traits) {
        boolean table = traits.is(DatasetKind.TABLE) || traits.is(DatasetKind.VERSIONED_TABLE);
        return table && !traits.has(ConnectorTrait.PATH_NAMES)
                ? DATABASE.matcher(name.name()).replaceFirst("")
                : null;
    }

    /** Groups by herd and dataset. A table that has two spellings gets the shorter one. */
    private static Map<String, List<Binding>> grouped(List<Binding> all, Schemes schemes) {
        Map<DatasetName, DatasetName> shorter = new HashMap<>();
        all.stream()
                .map(Binding::dataset)
                .filter(it -> !it.qualified(schemes).equals(it))
                .forEach(it -> shorter.put(it.qualified(schemes), it));
        Map<String, List<Binding>> grouped = new TreeMap<>();
        for (Binding it : all) {
            DatasetName name = shorter.getOrDefault(it.dataset(), it.dataset());
            DatasetUse use = respelled(it.use(), shorter);
            grouped.computeIfAbsent(it.herd() + "/" + name.uri(), _ -> new ArrayList<>())
                    .add(new Binding(it.herd(), name, it.uri(), it.writes(), it.schema(), use));
        }
        return grouped;
    }

    /** Replaces the URIs of reported inputs with those of their datasets. */
    private static DatasetUse respelled(DatasetUse use, Map<DatasetName, DatasetName> shorter) {
        List<String> inputs = use.inputs();
        return inputs == null
                ? use
                : use.withInputs(
                        inputs.stream()
                                .flatMap(it -> DatasetName.of(it).stream())
                                .map(it -> shorter.getOrDefault(it, it).uri())
                                .distinct()
                                .toList());
    }

    private List<Binding> reported(ServiceContext context, PipelineState pipeline) {
        List<Binding> bindings = new ArrayList<>();
        for (PipelineParts.Use it :
                parts.of(context.kernel(), pipeline, dag -> task(context, dag))) {
            DatasetName.of(it.uri())
                    .map(name ->
                            new Binding(pipeline.herd, name, it.uri(), it.writes(), null, it.use()))
                    .ifPresent(bindings::add);
        }
        return bindings;
    }

    private Optional<String> task(ServiceContext context, String digest) {
        var _ = endpoints(context, digest);
        return Optional.ofNullable(tasks.get(digest));
    }

    private static List<String> included(
            DatasetName input, List<DatasetName> outputs, Schemes schemes) {
        return outputs.stream()
                .filter(it -> !it.equals(input) && Trace.consumes(input, it, schemes))
                .map(DatasetName::uri)
                .toList();
    }

    /** Returns each node once, even if several versions of its pipeline have it. */
    private static List<DatasetUse> uses(List<Binding> bindings, boolean writes) {
        Set<String> seen = new HashSet<>();
        return bindings.stream()
                .filter(it -> it.writes() == writes)
                .map(Binding::use)
                .filter(it -> seen.add(it.node() + "/" + it.pipeline()))
                .toList();
    }

    private List<Binding> bindings(ServiceContext context, PipelineState pipeline) {
        List<Version> versions = new ArrayList<>();
        for (Deployment it : pipeline.deployments) {
            versions.add(
                    new Version(
                            it.dagDigest(), Path.of(it.workspace()), it.inputs(), it.outputs()));
        }
        Execution published = pipeline.runs.published();
        Execution run = published == null ? pipeline.runs.latest() : published;
        RunOrigin origin = run == null ? null : run.origin();
        if (run != null && origin != null) {
            // The definition of a deployment supersedes its earlier runs.
            if (pipeline.deployments.stream()
                    .noneMatch(it -> it.name().equals(origin.deployment()))) {
                versions.add(
                        new Version(
                                run.run().dag(),
                                Path.of(origin.workspace()),
                                origin.inputs(),
                                origin.outputs()));
            }
        } else if (versions.isEmpty()) {
            versions.add(
                    new Version(pipeline.dag(), context.workspace().root(), Map.of(), Map.of()));
        }
        Map<DatasetName, RunSummary> written = written(context, pipeline);
        List<Binding> bindings = reported(context, pipeline);
        for (Version version : versions) {
            DatasetUris uris = uris(context.at(version.workspace()), pipeline);
            for (Endpoint it : endpoints(context, version.dag())) {
                String uri =
                        (it.writes() ? version.outputs() : version.inputs())
                                .getOrDefault(it.node(), it.pattern());
                String absolute = uris.absolute(uri, it.options());
                DatasetName name = DatasetName.of(absolute).orElse(null);
                if (name != null) {
                    RunSummary last =
                            it.writes()
                                    ? lastWriter(written, name)
                                    : published == null ? null : published.run();
                    DatasetUse use = use(pipeline, version.dag(), it, last);
                    bindings.add(
                            new Binding(
                                    pipeline.herd, name, absolute, it.writes(), it.schema(), use));
                }
            }
        }
        return bindings.isEmpty() && published != null
                ? fromLineage(context.kernel(), pipeline, published.run())
                : bindings;
    }

    /** Resolves connections in the herd of the pipeline, not in that of the caller. */
    private static DatasetUris uris(ServiceContext context, PipelineState pipeline) {
        return new DatasetUris(context.inHerd(pipeline.herd));
    }

    /** Uses the final lineage event of a run whose DAG is not available. */
    private static List<Binding> fromLineage(
            KernelInfo kernel, PipelineState pipeline, RunSummary run) {
        List<Binding> bindings = new ArrayList<>();
        DatasetUse use = use(pipeline, run.dag(), null, run);
        try {
            String event = new EventFiles(FileKind.LINEAGE.in(kernel.home())).lastLine(run.run());
            for (DataFlow flow : RunIndex.planned(pipeline.herd, pipeline.name, event)) {
                bindings.add(new Binding(pipeline.herd, flow.to(), "", true, null, use));
                flow.from()
                        .forEach(it ->
                                bindings.add(new Binding(pipeline.herd, it, "", false, null, use)));
            }
        } catch (IllegalArgumentException e) {
            // The lineage is missing or invalid too, so the datasets are unknown.
        }
        return bindings;
    }

    /** Returns the last run that wrote each dataset or partition, newest first. */
    private Map<DatasetName, RunSummary> written(ServiceContext context, PipelineState pipeline) {
        Map<DatasetName, RunSummary> written = new LinkedHashMap<>();
        for (Execution writer : pipeline.runs.writers()) {
            RunOrigin origin = writer.origin();
            DatasetUris uris =
                    uris(
                            origin == null ? context : context.at(Path.of(origin.workspace())),
                            pipeline);
            for (Endpoint it : endpoints(context, writer.run().dag())) {
                if (it.writes()) {
                    String uri =
                            origin == null
                                    ? it.pattern()
                                    : Bindings.expand(
                                            origin.outputs().getOrDefault(it.node(), it.pattern()),
                                            origin.connections());
                    DatasetName.of(uris.absolute(uri, it.options()))
                            .ifPresent(name -> written.putIfAbsent(name, writer.run()));
                }
            }
        }
        return written;
    }

    private static @Nullable RunSummary lastWriter(
            Map<DatasetName, RunSummary> written, DatasetName dataset) {
        // Each asterisk stands for a partition placeholder or a parameter.
        Pattern partitions =
                Pattern.compile(Pattern.quote(dataset.name()).replace("*", "\\E[^/]*\\Q"));
        return written.entrySet().stream()
                .filter(it -> it.getKey().namespace().equals(dataset.namespace()))
                .filter(it -> partitions.matcher(it.getKey().name()).matches())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    }

    private static DatasetUse use(
            PipelineState pipeline,
            String dag,
            @Nullable Endpoint endpoint,
            @Nullable RunSummary last) {
        return new DatasetUse(
                pipeline.name,
                dag,
                endpoint == null ? null : endpoint.node(),
                endpoint == null ? null : endpoint.uri(),
                last == null ? null : last.run(),
                last == null ? null : last.started(),
                null);
    }

    /** Returns nothing if this node does not have the DAG, or cannot read its format. */
    private List<Endpoint> endpoints(ServiceContext context, String digest) {
        List<Endpoint> known = cache.get(digest);
        if (known != null) {
            return known;
        }
        Dag dag = DagStore.ifStored(context, digest).orElse(null);
        if (dag == null) {
            return List.of();
        }
        List<Endpoint> endpoints = new ArrayList<>();
        for (Node node : dag.nodes()) {
            String pattern = ParameterBinding.every(dag, Placeholders.uri(node));
            switch (node) {
                case Node.Source it when TaskNode.of(it).isPresent() ->
                        endpoints.addAll(declared(dag, new TaskNode(it)));
                case Node.Source it ->
                        endpoints.add(
                                new Endpoint(
                                        it.name(),
                                        it.uri(),
                                        pattern,
                                        it.options(),
                                        false,
                                        DatasetSchema.of(dag, it.contract())));
                case Node.Sink it ->
                        endpoints.add(
                                new Endpoint(
                                        it.name(),
                                        it.uri(),
                                        pattern,
                                        it.options(),
                                        true,
                                        DatasetSchema.of(dag, it.contract())));
                case Node.Dlq it when it.uri() != null ->
                        endpoints.add(
                                new Endpoint(it.name(), it.uri(), pattern, Map.of(), true, null));
                case Node.Step _, Node.Dlq _ -> {
                    // These have no dataset.
                }
            }
        }
        if (cache.size() >= CACHED_MAX) {
            cache.clear();
            tasks.clear();
        }
        TaskNode.of(dag).ifPresent(it -> tasks.put(digest, it.node()));
        cache.put(digest, endpoints);
        return endpoints;
    }

    /** A task's own URI identifies a system or a program, so only its declared datasets count. */
    private static List<Endpoint> declared(Dag dag, TaskNode task) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (String option : task.datasetOptions()) {
            for (String uri : task.values(option)) {
                String pattern = ParameterBinding.every(dag, uri);
                endpoints.add(
                        new Endpoint(
                                task.node(),
                                uri,
                                pattern,
                                Map.of(),
                                option.equals(TaskNode.WRITES),
                                null));
            }
        }
        return endpoints;
    }
}
