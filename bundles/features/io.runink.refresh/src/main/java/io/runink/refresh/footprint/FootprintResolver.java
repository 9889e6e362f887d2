package io.runink.refresh.footprint;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.TaskNode;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Bindings;
import io.runink.dataset.DeletingWrites;
import io.runink.dataset.WriteEffect;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Resolves the datasets of one definition. */
final class FootprintResolver {
    private final PipelineShape shape;
    private final Bindings bindings;
    private final Plugins plugins;
    private final DatasetUris uris;
    private final Dag dag;
    private final @Nullable TaskNode task;

    /** The keys that its partition and its placeholders denote. */
    private final List<String> keys = new ArrayList<>();

    FootprintResolver(ServiceContext context, RunDefinition definition, PipelineShape shape) {
        this.shape = shape;
        this.bindings = definition.bindings();
        this.plugins = context.plugins();
        this.uris = new DatasetUris(context.at(Path.of(definition.workspace())));
        this.dag = bindings.effective(shape.compiled);
        this.task =
                TaskNode.of(dag)
                        .filter(it -> !bindings.replaced().containsKey(it.node()))
                        .orElse(null);
        PartitionKey.parse(definition.partition())
                .ifPresent(partition -> {
                    keys.add(partition.text());
                    Placeholders.of(shape.compiled).forEach(it -> keys.add(bindings.fill(it)));
                });
    }

    Footprint footprint() {
        SortedSet<String> hours = new TreeSet<>();
        keys.stream()
                .flatMap(it -> PartitionKey.parse(it).stream())
                .forEach(it -> {
                    hours.add(it.first(ChronoUnit.HOURS).text());
                    hours.add(it.last(ChronoUnit.HOURS).text());
                });
        return new Footprint(
                inputs(),
                outputs(),
                // Binding parameters removes the step.
                shape.compiled.policy().step(),
                task != null && !task.builtIn() && !task.idempotent(),
                task != null && task.builtIn() && task.option("approval").isPresent(),
                keys.stream().anyMatch(key -> SourceRoles.fillsStep(shape.compiled, dag, key)),
                hours.isEmpty() ? "" : hours.getFirst(),
                hours.isEmpty() ? "" : hours.getLast(),
                task == null || task.builtIn() ? null : task.source(),
                shape);
    }

    private List<Footprint.Input> inputs() {
        Set<Node.Source> keyed = SourceRoles.references(dag, plugins, WriteEffect.UPSERT);
        Set<Node.Source> appended = SourceRoles.references(dag, plugins, WriteEffect.APPEND);
        List<Footprint.Input> inputs = new ArrayList<>();
        for (Node.Source source : dag.nodes(Node.Source.class).toList()) {
            List<String> read = task == null ? List.of(source.uri()) : task.values(TaskNode.READS);
            for (int i = 0; i < read.size(); i++) {
                String uri = read.get(i);
                boolean partitioned = keys.stream().anyMatch(uri::contains);
                inputs.add(
                        new Footprint.Input(
                                source,
                                uris.absolute(uri, task == null ? source.options() : Map.of()),
                                plugins.schemes().of(uri),
                                partitioned,
                                SourceRoles.incremental(source, plugins),
                                partitioned
                                        || keys.stream()
                                                .anyMatch(key ->
                                                        SourceRoles.fills(
                                                                shape.compiled, source, key)),
                                reference(
                                        keyed.contains(source),
                                        appended.contains(source),
                                        partitioned),
                                shape.read(bindings, source, i)));
            }
        }
        return List.copyOf(inputs);
    }

    private static Footprint.Reference reference(
            boolean keyed, boolean appended, boolean partitioned) {
        if (keyed && !partitioned) {
            return Footprint.Reference.CORRECTABLE;
        }
        return keyed || appended ? Footprint.Reference.UNCORRECTABLE : Footprint.Reference.NONE;
    }

    private List<Footprint.Output> outputs() {
        List<Footprint.Output> outputs = new ArrayList<>();
        if (task != null) {
            for (String uri : task.values(TaskNode.WRITES)) {
                outputs.add(
                        new Footprint.Output(
                                task.node(),
                                uris.absolute(uri, Map.of()),
                                false,
                                WriteEffect.UNKNOWN,
                                List.of(),
                                DeletingWrites.empties(task, uri) ? Route.EMPTIED : Route.UNKNOWN,
                                shape.written(bindings, task.node(), outputs.size())));
            }
        }
        dag.nodes(Node.Sink.class)
                .filter(sink -> DatasetUri.parse(sink.uri()).filter(DatasetUri::discards).isEmpty())
                .forEach(it ->
                        outputs.add(
                                new Footprint.Output(
                                        it.name(),
                                        DatasetOverlap.extent(
                                                it,
                                                uris.absolute(it.uri(), it.options()),
                                                plugins.schemes()),
                                        keys.stream().anyMatch(it.uri()::contains),
                                        WriteEffect.of(it, plugins),
                                        dag.contract(it.contract()).fields(),
                                        shape.route(it),
                                        shape.written(bindings, it.name(), 0))));
        return List.copyOf(outputs);
    }
}
