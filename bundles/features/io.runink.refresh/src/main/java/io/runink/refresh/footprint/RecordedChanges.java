package io.runink.refresh.footprint;

import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.Periods;
import io.runink.dataset.RunUse;
import io.runink.dataset.WeakLayer;
import io.runink.dataset.WriteEffect;
import io.runink.service.run.RunDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks up what the dataset records say about the datasets of footprints. Not thread-safe. */
public final class RecordedChanges {
    private final DatasetRecords records;
    private final Schemes schemes;
    private final BinaryOperator<String> secrets;
    private final Map<List<String>, Optional<DatasetRecord>> byUri = new HashMap<>();
    private final Map<List<Object>, Optional<Expected>> expected = new HashMap<>();

    /** The sinks of a pipeline share the search for the records of its inputs. */
    private final Map<List<Object>, RunUse> runs = new HashMap<>();

    /** The content that a job writes, and the stored layers that are less protected. */
    public record Expected(Content content, List<WeakLayer> weak) {}

    /**
     * Creates a view of records.
     *
     * @param secrets returns the fingerprint of a herd's secret; empty if it is unknown
     */
    public RecordedChanges(
            DatasetRecords records, Schemes schemes, BinaryOperator<String> secrets) {
        this.records = records;
        this.schemes = schemes;
        this.secrets = secrets;
    }

    /** Returns the record of an output; empty if it has none. */
    public Optional<DatasetRecord> of(
            RunDefinition job, Footprint footprint, Footprint.Output output) {
        return find(job, footprint, output.node(), output.uri());
    }

    /** Returns the changes of an input's partition, as the herd of its reader knows them. */
    public List<DatasetChange> of(RunDefinition job, Footprint footprint, Footprint.Input input) {
        Footprint.Selection selection = input.selection();
        return changes(
                find(job, footprint, input.source().name(), input.uri()),
                selection == null ? null : selection.hours());
    }

    /**
     * Returns the changes outside runs in some hours, or in all. Those without periods count too.
     */
    public static List<DatasetChange> changes(
            Optional<DatasetRecord> record, @Nullable TimeWindow hours) {
        List<DatasetChange> found = new ArrayList<>();
        for (DatasetChange it : record.map(DatasetRecord::changes).orElse(List.of())) {
            if (!it.cause().inHistory()
                    && (it.periods().none() || it.periods().overlaps(periods(hours)))) {
                found.add(it);
            }
        }
        return found;
    }

    public static Periods periods(@Nullable TimeWindow hours) {
        return hours == null ? Periods.ALL : Periods.of(hours);
    }

    private Optional<DatasetRecord> find(
            RunDefinition job, Footprint footprint, String node, String uri) {
        PipelineShape shape = footprint.shape();
        Optional<Dataset> own = shape == null ? Optional.empty() : shape.dataset(node);
        if (own.isPresent()) {
            return records.find(own.get().id());
        }
        // The URIs of a task have their placeholders filled.
        return byUri.computeIfAbsent(
                List.of(job.herd(), uri),
                _ ->
                        Stream.concat(
                                        Stream.ofNullable(shape)
                                                .flatMap(it -> it.declared(uri).stream()),
                                        Dataset.of(job.herd(), uri, schemes).stream())
                                .flatMap(it -> records.find(it.id()).stream())
                                .findFirst());
    }

    /** Returns the layers of a dataset that are less protected than what a job now writes. */
    public List<WeakLayer> weakLayers(
            RunDefinition job, Footprint footprint, Footprint.Output output, DatasetRecord record) {
        return expected(job, footprint, output, record, Map.of())
                .map(Expected::weak)
                .orElse(List.of());
    }

    /**
     * Compares a dataset with what a job will write to it.
     *
     * @param assumed the contents that inputs will have by then, by the names of their sources
     */
    public Optional<Expected> expected(
            RunDefinition job,
            Footprint footprint,
            Footprint.Output output,
            DatasetRecord record,
            Map<String, Content> assumed) {
        PipelineShape shape = footprint.shape();
        return expected.computeIfAbsent(
                List.of(
                        record.id(),
                        output.node(),
                        shape == null ? job.scenario() : shape,
                        assumed),
                _ ->
                        wanted(job, shape, output, record, assumed)
                                .map(it -> new Expected(it, WeakLayer.of(records, record, it))));
    }

    /**
     * Nothing predicts what a task writes, so its latest rows are the standard, or else the columns
     * of the same names in its inputs.
     */
    private Optional<Content> wanted(
            RunDefinition job,
            @Nullable PipelineShape shape,
            Footprint.Output output,
            DatasetRecord record,
            Map<String, Content> assumed) {
        if (record.layers().isEmpty()) {
            return Optional.empty();
        }
        if (shape == null || output.effect() == WriteEffect.UNKNOWN) {
            return !assumed.isEmpty()
                    ? assumed.values().stream().reduce(Content::plus)
                    : record.layers().reversed().stream()
                            .filter(it ->
                                    it.pipeline().equals(job.scenario())
                                            && record.layers().size() > 1)
                            .findFirst()
                            .map(it -> records.content(it.content()));
        }
        RunUse run =
                runs.computeIfAbsent(
                        List.of(shape, assumed),
                        _ -> shape.run(records, name -> secrets.apply(job.herd(), name), assumed));
        return shape.content(output.node(), run);
    }
}
