package io.runink.refresh.footprint;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.TaskNode;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Bindings;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.PipelineUse;
import io.runink.dataset.RunUse;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.Sha256;
import io.runink.support.partition.DeploymentDatasets;
import io.runink.support.partition.Window;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The properties that all partitions of a pipeline share, so that it is analyzed once. */
public final class PipelineShape {
    private static final String BOUND = "\\s*[\\w\\s(]*['\"]?\\{(hour|day|month)";
    private static final Pattern UPPER_BOUND = Pattern.compile("<=?" + BOUND);
    private static final Pattern LOWER_BOUND = Pattern.compile("(?i)(>=?|between)" + BOUND);

    final Dag compiled;
    final String digest;
    private final String code;
    private final Map<String, Route> routes;

    /** The DAG with unfilled placeholders. */
    private final Dag open;

    private final boolean cumulative;
    private final Map<List<Object>, Window> windows = new HashMap<>();

    private final Map<String, Optional<Dataset>> datasets = new HashMap<>();
    private final Bindings bindings;
    private final Supplier<PipelineUse> analysis;
    private @Nullable PipelineUse use;

    /** Analyzes a definition whose partition is irrelevant. */
    PipelineShape(ServiceContext context, RunDefinition definition, Dag compiled) {
        Plugins plugins = context.plugins();
        this.compiled = compiled;
        this.digest = definition.dag();
        this.code = code(compiled);
        this.routes = Route.of(compiled, code, definition.bindings(), plugins);
        this.bindings = definition.bindings();
        this.analysis =
                () ->
                        new PipelineUse(
                                definition.herd(),
                                compiled,
                                bindings,
                                Path.of(definition.workspace()),
                                plugins);
        this.open = definition.bindings().partitioned("").effective(compiled);
        String text = open.nodes().toString() + open.edges();
        this.cumulative = UPPER_BOUND.matcher(text).find() && !LOWER_BOUND.matcher(text).find();
    }

    /**
     * Omits the triggers, the placement, and the text of the scenario files, which other scenarios
     * share.
     */
    static String code(Dag dag) {
        SortedMap<String, String> sources = new TreeMap<>(dag.sources());
        sources.keySet().removeIf(it -> it.endsWith(".dsl"));
        SortedMap<String, String> labels = new TreeMap<>(dag.labels());
        labels.remove(DeploymentDatasets.COMPLETE);
        return Sha256.hex(
                List.of(
                                labels,
                                dag.contracts(),
                                dag.nodes(),
                                dag.edges(),
                                dag.requirements(),
                                sources,
                                dag.authorities(),
                                dag.parameters())
                        .toString());
    }

    /** Returns whether two pipelines differ only in what cannot change their rows. */
    public boolean sameCode(PipelineShape other) {
        return code.equals(other.code);
    }

    /** Returns the key that the partitions of a definition share. */
    static List<Object> key(RunDefinition it) {
        return List.of(
                it.herd(),
                it.dag(),
                it.workspace(),
                it.bindings().partitioned(""),
                it.partition().isEmpty());
    }

    private PipelineUse use() {
        if (use == null) {
            use = analysis.get();
        }
        return use;
    }

    /** Returns the dataset of a source or sink; empty for a task. */
    Optional<Dataset> dataset(String node) {
        return datasets.computeIfAbsent(
                node,
                _ ->
                        open.nodes().stream()
                                .filter(it -> it.name().equals(node))
                                .findFirst()
                                .flatMap(use()::dataset));
    }

    /** Returns the dataset that its task declares with placeholders, given a filled URI. */
    Optional<Dataset> declared(String uri) {
        return TaskNode.of(open).stream()
                .flatMap(it ->
                        Stream.concat(
                                it.values(TaskNode.READS).stream(),
                                it.values(TaskNode.WRITES).stream()))
                .filter(it -> !PartitionKey.placeholders(it).isEmpty())
                .flatMap(it -> use().dataset(it).stream())
                .filter(it -> DatasetOverlap.exists(it.uri(), uri, open.schemes()))
                .findFirst();
    }

    /**
     * Describes a run that would start now, and read all partitions of its inputs.
     *
     * @param assumed the contents that replace the recorded ones, by the names of sources
     */
    RunUse run(
            DatasetRecords records, UnaryOperator<String> secrets, Map<String, Content> assumed) {
        RunUse run = new RunUse(use(), bindings.partitioned(""), records, secrets);
        run.dag()
                .nodes(Node.Source.class)
                .forEach(source ->
                        Optional.ofNullable(assumed.get(source.name()))
                                .ifPresent(it -> run.assume(source, it)));
        return run;
    }

    /** Returns what a sink would write in such a run. */
    Optional<Content> content(String node, RunUse run) {
        return open.node(node) instanceof Node.Sink sink
                ? Optional.of(run.content(sink))
                : Optional.empty();
    }

    Route route(Node.Sink sink) {
        return routes.getOrDefault(sink.name(), Route.UNKNOWN);
    }

    /**
     * Returns the hours that a partition selects from a source; null if it reads all rows.
     *
     * @param index of the dataset among those that a task declares
     */
    Footprint.@Nullable Selection read(Bindings bindings, Node source, int index) {
        Window window =
                windows.computeIfAbsent(
                        List.of(TaskNode.READS, source.name(), index),
                        _ -> {
                            Node node = open.node(source.name());
                            return Window.read(open, node, uri(node, TaskNode.READS, index));
                        });
        TimeWindow hours = hours(window, bindings);
        return hours == null ? null : new Footprint.Selection(hours, window.named(), cumulative);
    }

    /** Returns the hours that a partition writes to an output; null if they are its own. */
    @Nullable TimeWindow written(Bindings bindings, String name, int index) {
        return hours(
                windows.computeIfAbsent(
                        List.of(TaskNode.WRITES, name, index),
                        _ -> {
                            Node node = open.node(name);
                            return Window.written(open, node, uri(node, TaskNode.WRITES, index));
                        }),
                bindings);
    }

    private static String uri(Node node, String option, int index) {
        return TaskNode.of(node)
                .map(it -> it.values(option))
                .filter(it -> index < it.size())
                .map(it -> it.get(index))
                .orElseGet(() -> Placeholders.uri(node));
    }

    private static @Nullable TimeWindow hours(Window window, Bindings bindings) {
        ZoneId zone = ZoneId.of(bindings.zone().isEmpty() ? "UTC" : bindings.zone());
        return PartitionKey.parse(bindings.partition())
                .filter(_ -> window.selects())
                .map(it -> window.of(it, zone))
                .orElse(null);
    }
}
