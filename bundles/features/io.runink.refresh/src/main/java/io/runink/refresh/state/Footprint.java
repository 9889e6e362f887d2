package io.runink.refresh.state;

import java.util.Optional;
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
import io.runink.api.scheme.ConnectorTrait;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.DatasetTraits;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.ServiceContext;
import io.runink.dataset.WriteEffect;
import io.runink.spi.connector.ColumnNames;
import java.net.URI;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 * @param task the node of a task that can report parts; null for none
 */
public record Footprint(
        List<Input> inputs,
        List<Output> outputs,
        @Nullable WorkflowStep step,
        boolean unsafeTask,
        boolean approval,
        boolean stepUsesPartition,
        String firstHour,
        String lastHour,
        Node.@Nullable Source task) {

    /**
     * A dataset that a source or a task reads.
     *
     * @param traits those of the URI's connector
     * @param partitioned whether the URI is specific to the partition
     * @param incremental whether a bookmark selects the rows
     * @param ownBookmark whether each partition has a separate bookmark
     */
    public record Input(
            Node.Source source,
            String uri,
            DatasetTraits traits,
            boolean partitioned,
            boolean incremental,
            boolean ownBookmark,
            Reference reference) {

        /** Returns it as the input of an output that does not combine it with new rows. */
        Input alone() {
            return reference == Reference.NONE
                    ? this
                    : new Input(
                            source,
                            uri,
                            traits,
                            partitioned,
                            incremental,
                            ownBookmark,
                            Reference.NONE);
        }

        /** Returns whether a bookmark may have passed the rows that a repair of it affects. */
        boolean needsRereadAfterRepair() {
            return byWatermark() || reference == Reference.CORRECTABLE;
        }

        /** Returns whether it misses a row that is added with an old value, as by a replay. */
        boolean byWatermark() {
            return incremental
                    && source.options().containsKey(ConnectorDescriptor.SINCE)
                    && !newFiles()
                    && (source.options().containsKey("lag")
                            || !traits.has(ConnectorTrait.BOOKMARK_FOLLOWS_COMMITS));
        }

        /** A database can also have a column named {@code modified}. */
        boolean newFiles() {
            return source.readsNewFiles()
                    && (uri.contains(":///")
                            || traits.is(DatasetKind.FILES)
                            || traits.is(DatasetKind.WEB));
        }

        /** A program may return all rows in every run, although it can store a bookmark. */
        public boolean onlyNewRows() {
            return incremental
                    && (source.options().containsKey(ConnectorDescriptor.SINCE)
                            || !source.changes().isEmpty()
                            || traits.is(DatasetKind.TOPIC));
        }

        /** Returns whether its runs fail after rows were rewritten, until one reads all rows. */
        boolean refusesRewrites() {
            return incremental && traits.is(DatasetKind.VERSIONED_TABLE);
        }

        /** Returns whether it reads a row again whenever that is written, even with old values. */
        boolean byChange(Footprint writer) {
            return incremental && !(byWatermark() && writer.suppliesWatermark(this));
        }

        /** Returns whether a change of it gives a regular run nothing to do. */
        boolean affectsOnlyNewRows() {
            return !incremental && reference == Reference.UNCORRECTABLE;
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
            List<Field> columns,
            Route route) {

        /** Describes an output that may depend on all inputs. */
        Output(
                String node,
                String uri,
                boolean partitioned,
                WriteEffect effect,
                List<Field> columns) {
            this(node, uri, partitioned, effect, columns, Route.UNKNOWN);
        }
    }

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
                "",
                null);
    }

    /** Resolves the datasets of a definition, given its DAG as it was compiled. */
    static Footprint of(
            ServiceContext context,
            RunDefinition definition,
            Dag compiled,
            Map<String, Route> routes) {
        DatasetUris uris = new DatasetUris(context.at(Path.of(definition.workspace())));
        Dag dag = definition.bindings().effective(compiled);
        List<String> keys = new ArrayList<>();
        PartitionKey.parse(definition.partition())
                .ifPresent(partition -> {
                    keys.add(partition.text());
                    Placeholders.of(compiled).forEach(it -> keys.add(partition.fill(it)));
                });
        SortedSet<String> hours = hours(keys);
        Plugins plugins = context.plugins();
        Set<Node.Source> keyed = SourceRoles.references(dag, plugins, WriteEffect.UPSERT);
        Set<Node.Source> appended = SourceRoles.references(dag, plugins, WriteEffect.APPEND);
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
                                plugins.schemes().of(uri),
                                partitioned,
                                SourceRoles.incremental(source, plugins),
                                partitioned
                                        || keys.stream()
                                                .anyMatch(key ->
                                                        SourceRoles.fills(compiled, source, key)),
                                reference(
                                        keyed.contains(source),
                                        appended.contains(source),
                                        partitioned)));
            }
        }
        return new Footprint(
                List.copyOf(inputs),
                outputs(dag, task, uris, keys, plugins, routes),
                // Binding parameters removes the step.
                compiled.policy().step(),
                task != null && !task.builtIn() && !task.idempotent(),
                task != null && task.builtIn() && task.option("approval").isPresent(),
                keys.stream().anyMatch(key -> SourceRoles.fillsStep(compiled, dag, key)),
                hours.isEmpty() ? "" : hours.getFirst(),
                hours.isEmpty() ? "" : hours.getLast(),
                reporter(task));
    }

    private static Node.@Nullable Source reporter(@Nullable TaskNode task) {
        return (task == null || task.builtIn()) ? null : task.source();
    }

    private static SortedSet<String> hours(List<String> keys) {
        SortedSet<String> hours = new TreeSet<>();
        keys.stream()
                .flatMap(it -> PartitionKey.parse(it).stream())
                .forEach(it -> {
                    hours.add(it.first(ChronoUnit.HOURS).text());
                    hours.add(it.last(ChronoUnit.HOURS).text());
                });
        return hours;
    }

    private static Reference reference(boolean keyed, boolean appended, boolean partitioned) {
        if (keyed && !partitioned) {
            return Reference.CORRECTABLE;
        }
        return keyed || appended ? Reference.UNCORRECTABLE : Reference.NONE;
    }

    private static List<Output> outputs(
            Dag dag,
            @Nullable TaskNode task,
            DatasetUris uris,
            List<String> keys,
            Plugins plugins,
            Map<String, Route> routes) {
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
                                                it,
                                                uris.absolute(it.uri(), it.options()),
                                                plugins.schemes()),
                                        keys.stream().anyMatch(it.uri()::contains),
                                        WriteEffect.of(it, plugins),
                                        dag.contract(it.contract()).fields(),
                                        routes.getOrDefault(it.name(), Route.UNKNOWN))));
        return List.copyOf(outputs);
    }

    /** Returns a copy with other datasets. */
    Footprint with(List<Input> read, List<Output> written) {
        return new Footprint(
                read,
                written,
                step,
                unsafeTask,
                approval,
                stepUsesPartition,
                firstHour,
                lastHour,
                task);
    }

    Optional<Output> output(String uri) {
        for (Output output : outputs) {
            if (output.uri().equals(uri)) {
                return Optional.of(output);
            }
        }
        return Optional.empty();
    }

    /** Returns its output with the URI of another version's output, or else with the same sink. */
    Optional<Output> counterpart(Output other) {
        return output(other.uri())
                .or(() ->
                        outputs.stream().filter(it -> it.node().equals(other.node())).findFirst());
    }

    /** Returns the URIs of the outputs. */
    public List<String> written() {
        return outputs.stream().map(Output::uri).toList();
    }

    /** Returns whether a second run with the same inputs adds to the effects of the first. */
    public boolean accumulates() {
        return unsafeTask || (appends() && !readsOnlyNewRows());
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

    public boolean readsOnlyNewRows() {
        return !inputs.isEmpty() && inputs.stream().allMatch(Input::onlyNewRows);
    }

    /** Returns whether it writes by key from a source that keeps earlier versions of its rows. */
    public boolean upsertsVersions() {
        return outputs.stream().anyMatch(it -> it.effect() == WriteEffect.UPSERT)
                && inputs.stream()
                        .anyMatch(it ->
                                it.newFiles()
                                        || it.refusesRewrites()
                                        || it.traits().is(DatasetKind.TOPIC));
    }

    public boolean appends() {
        return outputs.stream().anyMatch(it -> it.effect() == WriteEffect.APPEND);
    }

    public boolean hasBookmark() {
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
