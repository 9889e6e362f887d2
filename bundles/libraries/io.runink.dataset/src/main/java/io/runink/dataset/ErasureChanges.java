package io.runink.dataset;

import io.runink.dataset.DatasetChange.Cause;
import java.time.Instant;
import java.util.List;

/**
 * Interprets the changes of an erasure. It records one for the periods of a dataset in which it has
 * found the person. It adds one without periods if it has left no rows of the person there.
 */
public final class ErasureChanges {
    private ErasureChanges() {}

    /** Returns whether a change says that the dataset had rows of an erased person. */
    public static boolean affects(DatasetChange change) {
        return change.cause() == Cause.ERASURE && !change.periods().none();
    }

    /** Returns whether a change says that an erasure has left nothing to remove. */
    public static boolean cleans(DatasetChange change, String erasure) {
        return change.cause() == Cause.ERASURE
                && change.periods().none()
                && change.reference().equals(erasure);
    }

    /** Returns the time before which a record no longer distinguishes erasures; else the epoch. */
    public static Instant combinedUntil(DatasetRecord record) {
        List<DatasetChange> all =
                record.changes().stream()
                        .filter(it -> it.cause() == Cause.ERASURE && it.periods().none())
                        .toList();
        return all.size() < DatasetRecord.CHANGES_MAX
                ? Instant.EPOCH
                : all.getFirst().until().plusNanos(1);
    }

    /** Returns the sources of a herd from which runs may load a person again after a lift. */
    public static List<Dataset> liftedIn(DatasetRecords records, String herd, String erasure) {
        return records.in(herd)
                .filter(it -> it.layers().isEmpty())
                .filter(it ->
                        it.changes().stream().anyMatch(change -> change.reference().equals(erasure))
                                || hasKey(records, it))
                .map(DatasetRecord::dataset)
                .toList();
    }

    /** Returns whether a dataset has a subject key, by which an erasure searches it. */
    public static boolean hasKey(DatasetRecords records, DatasetRecord record) {
        return records.content(record, Periods.ALL).columns().stream()
                .anyMatch(Content.Column::key);
    }

    /** Returns the periods of a dataset in which an erasure has found the person. */
    public static List<Periods> periods(DatasetRecord record, String erasure) {
        return record.changes().stream()
                .filter(it -> affects(it) && it.reference().equals(erasure))
                .map(DatasetChange::periods)
                .toList();
    }
}
