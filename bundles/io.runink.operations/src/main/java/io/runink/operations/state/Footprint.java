package io.runink.operations.state;

import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.TaskNode;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugins;
import io.runink.api.scenario.WorkflowStep;
import io.runink.service.context.DatasetUris;
import io.runink.service.context.ServiceContext;
import io.runink.service.history.RunDefinition;
import io.runink.service.history.WriteEffect;
import io.runink.spi.connector.ColumnNames;
import java.net.URI;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The datasets that a run reads and writes, by their absolute URIs.
 *
 * @param step its place in a workflow; null for none
 * @param unsafeTask whether it has a task that is not declared safe to repeat
 * @param approval whether it waits for an approval
 * @param stepUsesPartition whether a step has a placeholder for the partition
 * @param firstHour the first hour that its partition or a placeholder denotes; empty for none
 * @param lastHour likewise, the last hour
 */
public record Footprint(
        List<Input> inputs,
        List<Output> outputs,
        @Nullable WorkflowStep step,
        boolean unsafeTask,
        boolean approval,
        boolean stepUsesPartition,
        String firstHour,
        String lastHour) {

    /**
     * A dataset that a source or a task reads.
     *
     * @param partitioned whether the URI is specific to the partition
     * @param incremental whether a bookmark selects the rows
     * @param ownBookmark whether each partition has a separate bookmark
     */
    public record Input(
            Node.Source source,
            String uri,
            boolean partitioned,
            boolean incremental,
            boolean ownBookmark,
            Reference reference) {

        /** Returns whether a bookmark may have passed the rows that a repair of it affects. */
        boolean needsRereadAfterRepair() {
            return byWatermark() || reference == Reference.CORRECTABLE;
        }

        /** Returns whether it misses a row that is added with an old value, as by a replay. */
        boolean byWatermark() {
            return incremental
                    && source.options().containsKey(ConnectorDescriptor.SINCE)
                    && !source.readsNewFiles();
        }

        /** Returns whether a bookmark that partitions share decides which of its rows matter. */
        boolean followsSharedBookmark() {
            return incremental ? !ownBookmark : reference != Reference.NONE;
        }

        boolean sharesWatermark(Input other) {
            return byWatermark()
                    && Objects.equals(
                            source.options().get(ConnectorDescriptor.SINCE),
                            other.source.options().get(ConnectorDescriptor.SINCE));
        }
    }

    /** Whether an input is combined with the new rows of another, and what a reread then does. */
    public enum Reference {
        NONE,
        /** It serves all partitions and the rows are written by key, so a reread corrects them. */
        CORRECTABLE,
        /** A reread would duplicate rows, or apply the input of one partition to all of them. */
        UNCORRECTABLE
    }

    /**
     * A dataset that a sink or a task writes.
     *
     * @param columns those that it writes; none if they are unknown
     */
    public record Output(
            String node,
            String uri,
            boolean partitioned,
            WriteEffect effect,
            List<Field> columns) {}

    /** Describes a run whose DAG is no longer stored, from the outputs that it reported. */
    static Footprint reported(Map<String, String> outputs) {
        return new Footprint(
                List.of(),
                outputs.entrySet().stream()
                        .map(it ->
                                new Output(
                                        it.getKey(),
                                        it.getValue().startsWith("file:")
                                                ? "file://" + URI.create(it.getValue()).getPath()
                                                : it.getValue(),
                                        false,
                                        WriteEffect.UNKNOWN,
                                        List.of()))
                        .toList(),
                null,
                false,
                false,
                false,
                "",
                "");
    }

    /** Resolves the datasets of a definition, given its DAG as it was compiled. */
    static Footprint of(ServiceContext context, RunDefinition definition, Dag compiled) {
        DatasetUris uris = new DatasetUris(context.at(Path.of(definition.workspace())));
        Dag dag = definition.bindings().effective(compiled);
        SortedSet<String> hours = new TreeSet<>();
        List<String> keys = new ArrayList<>();
        PartitionKey.parse(definition.partition())
                .ifPresent(partition -> {
                    keys.add(partition.text());
                    Placeholders.of(compiled).forEach(it -> keys.add(partition.fill(it)));
                });
        keys.stream()
                .flatMap(it -> PartitionKey.parse(it).stream())
                .forEach(it -> {
                    hours.add(it.first(ChronoUnit.HOURS).text());
                    hours.add(it.last(ChronoUnit.HOURS).text());
                });
        Plugins plugins = context.need(Plugins.class);
        Set<Node.Source> keyed = references(dag, plugins, WriteEffect.UPSERT);
        Set<Node.Source> appended = references(dag, plugins, WriteEffect.APPEND);
        List<Input> inputs = new ArrayList<>();

        TaskNode task =
                TaskNode.of(dag)
                        .filter(it -> !definition.bindings().replaced().containsKey(it.node()))
                        .orElse(null);
        for (Node.Source source : dag.nodes(Node.Source.class).toList()) {
            for (String uri : task == null ? List.of(source.uri()) : task.values(TaskNode.READS)) {
                boolean partitioned = keys.stream().anyMatch(uri::contains);
                inputs.add(
                        new Input(
                                source,
                                uris.absolute(uri, task == null ? source.options() : Map.of()),
                                partitioned,
                                incremental(source, plugins),
                                partitioned
                                        || keys.stream()
                                                .anyMatch(key -> fills(compiled, source, key)),
                                reference(
                                        keyed.contains(source),
                                        appended.contains(source),
                                        partitioned)));
            }
        }
        return new Footprint(
                List.copyOf(inputs),
                outputs(dag, task, uris, keys, plugins),
                // Binding parameters removes the step.
                compiled.policy().step(),
                task != null && !task.builtIn() && !task.idempotent(),
                task != null && task.builtIn() && task.option("approval").isPresent(),
                keys.stream().anyMatch(key -> fillsStep(compiled, dag, key)),
                hours.isEmpty() ? "" : hours.getFirst(),
                hours.isEmpty() ? "" : hours.getLast());
    }

    private static boolean incremental(Node.Source source, Plugins plugins) {
        return source.readsNewFiles()
                || connector(source.uri(), plugins)
                        .filter(it -> it.incremental(source.options().keySet()))
                        .isPresent();
    }

    private static Reference reference(boolean keyed, boolean appended, boolean partitioned) {
        if (keyed && !partitioned) {
            return Reference.CORRECTABLE;
        }
        return keyed || appended ? Reference.UNCORRECTABLE : Reference.NONE;
    }

    /** Returns the sources that reach a kind of sink together with another, incremental source. */
    private static Set<Node.Source> references(Dag dag, Plugins plugins, WriteEffect effect) {
        Set<String> reaching = new HashSet<>();
        dag.nodes(Node.Sink.class)
                .filter(it -> WriteEffect.of(it, plugins) == effect)
                .forEach(it -> addUpstream(dag, it.name(), reaching));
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
    private static boolean fills(Dag compiled, Node.Source source, String key) {
        return source.options().toString().contains(key)
                && compiled.nodes(Node.Source.class)
                        .noneMatch(it -> it.options().equals(source.options()));
    }

    private static boolean fillsStep(Dag compiled, Dag dag, String key) {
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

    private static List<Output> outputs(
            Dag dag,
            @Nullable TaskNode task,
            DatasetUris uris,
            List<String> keys,
            Plugins plugins) {
        List<Output> outputs = new ArrayList<>();
        if (task != null) {
            task.values(TaskNode.WRITES)
                    .forEach(it ->
                            outputs.add(
                                    new Output(
                                            task.node(),
                                            uris.absolute(it, Map.of()),
                                            false,
                                            WriteEffect.UNKNOWN,
                                            List.of())));
        }
        dag.nodes(Node.Sink.class)
                .filter(sink -> DatasetUri.parse(sink.uri()).filter(DatasetUri::discards).isEmpty())
                .forEach(it ->
                        outputs.add(
                                new Output(
                                        it.name(),
                                        DatasetOverlap.extent(
                                                it, uris.absolute(it.uri(), it.options())),
                                        keys.stream().anyMatch(it.uri()::contains),
                                        WriteEffect.of(it, plugins),
                                        dag.contract(it.contract()).fields())));
        return List.copyOf(outputs);
    }

    private static Optional<ConnectorDescriptor> connector(String uri, Plugins plugins) {
        return DatasetUri.parse(uri).flatMap(it -> plugins.descriptor(it.scheme(), "source"));
    }

    /** Returns the URIs of the outputs. */
    public List<String> written() {
        return outputs.stream().map(Output::uri).toList();
    }

    /** Returns whether a second run with the same inputs adds to the effects of the first. */
    public boolean accumulates() {
        return unsafeTask
                || (outputs.stream().anyMatch(it -> it.effect() == WriteEffect.APPEND)
                        && (inputs.isEmpty() || !inputs.stream().allMatch(Input::incremental)));
    }

    /** A column that the database generates, such as the time of the insert, has no old values. */
    boolean suppliesWatermark(Input reader) {
        Map<String, List<String>> options = reader.source().options();
        List<String> since =
                options.getOrDefault(ConnectorDescriptor.SINCE, List.of()).stream()
                        .map(ColumnNames::fold)
                        .toList();
        // A query can give the column another name.
        return options.containsKey("query")
                || outputs.stream()
                        .anyMatch(it ->
                                it.columns().isEmpty()
                                        || it.columns().stream()
                                                .flatMap(column ->
                                                        Stream.concat(
                                                                Stream.of(column.name()),
                                                                Stream.ofNullable(
                                                                        column.sourceName())))
                                                .map(ColumnNames::fold)
                                                .anyMatch(since::contains));
    }

    /**
     * Returns whether all partitions write the same rows to the same datasets, and do so by key.
     */
    boolean upsertsSharedOutputs() {
        return !stepUsesPartition
                && outputs.stream()
                        .allMatch(it -> it.effect() == WriteEffect.UPSERT && !it.partitioned());
    }

    /** Returns whether a partition takes only the rows of its period from an input. */
    boolean selectsPeriod(Input input) {
        return input.ownBookmark()
                || (stepUsesPartition && inputs.stream().noneMatch(Input::ownBookmark));
    }

    boolean hasBookmark() {
        return inputs.stream().anyMatch(Input::incremental);
    }

    /** Returns whether it has a bookmark that all of its partitions advance. */
    boolean sharesBookmark() {
        return inputs.stream().anyMatch(it -> it.incremental() && !it.ownBookmark());
    }

    /** Returns whether ignoring its bookmarks writes the rows of all partitions to one of them. */
    public boolean mixesPartitions() {
        return sharesBookmark() && outputs.stream().anyMatch(Output::partitioned);
    }

    boolean replaces(String uri) {
        return outputs.stream()
                .anyMatch(it -> it.effect() == WriteEffect.REPLACE && it.uri().equals(uri));
    }

    List<String> read() {
        return inputs.stream().map(Input::uri).toList();
    }

    /** Returns whether both concern some of the same hours. */
    boolean overlaps(Footprint other) {
        return firstHour.compareTo(other.lastHour) <= 0 && other.firstHour.compareTo(lastHour) <= 0;
    }
}
