package io.runink.dataset;

import io.runink.api.barn.BarnCommand;
import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/**
 * A request to change dataset records. The Barn's leader applies it and replicates the resulting
 * text, so the nodes of a cluster need not agree on these rules.
 */
public sealed interface DatasetUpdate {

    /** Stores contents, before any record refers to them. */
    record Contents(List<Content> contents) implements DatasetUpdate {}

    /**
     * Records what a run has read, and adds its layers before any of its rows is visible.
     *
     * @param losing the sinks that lack {@link LostChanges} once the run has completed
     */
    record Begin(List<Read> reads, List<DatasetWrite> writes, List<String> losing)
            implements DatasetUpdate {
        public Begin(List<Read> reads, List<DatasetWrite> writes) {
            this(reads, writes, List.of());
        }
    }

    /** Records that a run has finished these writes, or that its task has stopped writing. */
    record End(List<DatasetWrite> writes) implements DatasetUpdate {}

    /**
     * Records a change outside runs. Send it before the effect, so that a crash can only overstate
     * the change, and again afterward, so that a run in between does not count as later.
     */
    record Change(
            List<Dataset> datasets,
            Periods periods,
            DatasetChange.Cause cause,
            String reference,
            String owner)
            implements DatasetUpdate {}

    /**
     * Records the fingerprint of a secret before it is replaced or removed. The first one is that
     * of the rows from before the home had records.
     */
    record Secret(String herd, String name, String fingerprint) implements DatasetUpdate {}

    /** Adds layers, readers and changes from before the home had records. Idempotent. */
    record Import(List<DatasetRecord> records) implements DatasetUpdate {}

    /** Declares that all earlier runs have been imported. */
    record Imported() implements DatasetUpdate {}

    /** Declares that the changes of all erasures have been imported. */
    record ErasuresImported() implements DatasetUpdate {}

    /** A dataset, and a source or task that reads it. */
    record Read(Dataset dataset, DatasetRecord.Reader reader) {}

    default String text() {
        return Json.text(this);
    }

    static DatasetUpdate parse(String text) {
        return Json.read(text.getBytes(StandardCharsets.UTF_8), DatasetUpdate.class);
    }

    /** Returns the command for an update outside runs, which only the platform may submit. */
    default BarnCommand command() {
        return new BarnCommand.RecordDatasets("", text());
    }

    /** Splits a list into several updates, because an entry of the log is limited. */
    static <T> List<DatasetUpdate> batches(List<T> items, Function<List<T>, DatasetUpdate> update) {
        return DatasetRecords.split(items, it -> Json.bytes(it).length).stream()
                .map(update)
                .toList();
    }
}
