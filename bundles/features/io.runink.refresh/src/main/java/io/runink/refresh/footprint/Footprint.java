package io.runink.refresh.footprint;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.scheme.ConnectorTrait;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.DatasetTraits;
import io.runink.dataset.WriteEffect;
import io.runink.spi.connector.ColumnNames;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
 * @param shape null if its DAG is no longer stored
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
        Node.@Nullable Source task,
        @Nullable PipelineShape shape) {

    /** Describes datasets without their DAG. */
    public Footprint(
            List<Input> inputs,
            List<Output> outputs,
            @Nullable WorkflowStep step,
            boolean unsafeTask,
            boolean approval,
            boolean stepUsesPartition,
            String firstHour,
            String lastHour,
            Node.@Nullable Source task) {
        this(
                inputs,
                outputs,
                step,
                unsafeTask,
                approval,
                stepUsesPartition,
                firstHour,
                lastHour,
                task,
                null);
    }

    /**
     * A dataset that a source or a task reads.
     *
     * @param traits those of the URI's connector
     * @param partitioned whether the URI is specific to the partition
     * @param incremental whether a bookmark selects the rows
     * @param ownBookmark whether each partition has a separate bookmark
     * @param selection null unless a placeholder selects its rows
     */
    public record Input(
            Node.Source source,
            String uri,
            DatasetTraits traits,
            boolean partitioned,
            boolean incremental,
            boolean ownBookmark,
            Reference reference,
            @Nullable Selection selection) {

        /** Describes an input without placeholders. */
        public Input(
                Node.Source source,
                String uri,
                DatasetTraits traits,
                boolean partitioned,
                boolean incremental,
                boolean ownBookmark,
                Reference reference) {
            this(source, uri, traits, partitioned, incremental, ownBookmark, reference, null);
        }

        /** Returns it as the input of an output that does not combine it with new rows. */
        public Input alone() {
            return reference == Reference.NONE
                    ? this
                    : new Input(
                            source,
                            uri,
                            traits,
                            partitioned,
                            incremental,
                            ownBookmark,
                            Reference.NONE,
                            selection);
        }

        /** Returns it as the input of all hours. */
        public Input always() {
            return new Input(
                    source, uri, traits, partitioned, incremental, ownBookmark, reference, null);
        }

        /** Returns whether a bookmark may have passed the rows that a repair of it affects. */
        public boolean needsRereadAfterRepair() {
            return byWatermark() || reference == Reference.CORRECTABLE;
        }

        /** Returns whether it misses a row that is added with an old value, as by a replay. */
        public boolean byWatermark() {
            return incremental
                    && source.options().containsKey(ConnectorDescriptor.SINCE)
                    && !newFiles()
                    && (source.options().containsKey("lag")
                            || !traits.has(ConnectorTrait.BOOKMARK_FOLLOWS_COMMITS));
        }

        /** A database can also have a column named {@code modified}. */
        public boolean newFiles() {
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
        public boolean refusesRewrites() {
            return incremental && traits.is(DatasetKind.VERSIONED_TABLE);
        }

        /** Returns whether it reads a row again whenever that is written, even with old values. */
        public boolean byChange(Footprint writer) {
            return incremental && !(byWatermark() && writer.suppliesWatermark(this));
        }

        /** Returns whether a change of it gives a regular run nothing to do. */
        public boolean affectsOnlyNewRows() {
            return !incremental && reference == Reference.UNCORRECTABLE;
        }

        /** Returns whether a bookmark that partitions share decides which of its rows matter. */
        public boolean followsSharedBookmark() {
            return incremental ? !ownBookmark : reference != Reference.NONE;
        }

        public boolean sharesWatermark(Input other) {
            return byWatermark()
                    && Objects.equals(
                            source.options().get(ConnectorDescriptor.SINCE),
                            other.source.options().get(ConnectorDescriptor.SINCE));
        }
    }

    /**
     * The hours that a partition reads.
     *
     * @param named see {@link io.runink.support.partition.Window#named}
     * @param cumulative whether its conditions have only upper bounds, so it reads earlier rows too
     */
    public record Selection(TimeWindow hours, boolean named, boolean cumulative) {}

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
     * @param hours those that a placeholder denotes; null for none
     */
    public record Output(
            String node,
            String uri,
            boolean partitioned,
            WriteEffect effect,
            List<Field> columns,
            Route route,
            @Nullable TimeWindow hours) {

        /** Describes an output that may depend on all inputs. */
        public Output(
                String node,
                String uri,
                boolean partitioned,
                WriteEffect effect,
                List<Field> columns) {
            this(node, uri, partitioned, effect, columns, Route.UNKNOWN, null);
        }

        /** Returns whether a task removes all of its rows before it writes it. */
        public boolean emptied() {
            return effect == WriteEffect.UNKNOWN && route.mirrors();
        }

        /** Returns it as the output of all hours. */
        public Output always() {
            return new Output(node, uri, partitioned, effect, columns, route, null);
        }
    }

    /** Describes a run whose DAG is no longer stored, from the outputs that it reported. */
    public static Footprint reported(Map<String, String> outputs) {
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

    /** Returns a copy with other datasets. */
    public Footprint with(List<Input> read, List<Output> written) {
        return new Footprint(
                read,
                written,
                step,
                unsafeTask,
                approval,
                stepUsesPartition,
                firstHour,
                lastHour,
                task,
                shape);
    }

    public Optional<Output> output(String uri) {
        for (Output output : outputs) {
            if (output.uri().equals(uri)) {
                return Optional.of(output);
            }
        }
        return Optional.empty();
    }

    /** Returns its output with the URI of another version's output, or else with the same sink. */
    public Optional<Output> counterpart(Output other) {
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
    public boolean suppliesWatermark(Input reader) {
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
    public boolean upsertsSharedOutputs() {
        return !stepUsesPartition
                && outputs.stream()
                        .allMatch(it -> it.effect() == WriteEffect.UPSERT && !it.partitioned());
    }

    /** Returns whether a partition takes only the rows of its period from an input. */
    public boolean selectsPeriod(Input input) {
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
    public boolean sharesBookmark() {
        return inputs.stream().anyMatch(it -> it.incremental() && !it.ownBookmark());
    }

    /** Returns whether ignoring its bookmarks writes the rows of all partitions to one of them. */
    public boolean mixesPartitions() {
        return sharesBookmark() && outputs.stream().anyMatch(Output::partitioned);
    }

    public boolean replaces(String uri) {
        return outputs.stream()
                .anyMatch(it -> it.effect() == WriteEffect.REPLACE && it.uri().equals(uri));
    }

    public List<String> read() {
        return inputs.stream().map(Input::uri).toList();
    }
}
