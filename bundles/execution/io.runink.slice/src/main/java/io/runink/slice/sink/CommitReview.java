package io.runink.slice.sink;

import io.runink.slice.error.SliceError;
import io.runink.slice.pipeline.QualityReport;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.connector.TwoPhaseWriter.Coverage;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Asks a writer what its commit would change, and holds the run if that needs approval.
 *
 * @param keys the keys of rejected rows; null unless the sink may delete missing keys in this run
 * @param incremental whether the sink receives only some rows of its dataset
 */
public record CommitReview(
        String sink, RejectedKeys.@Nullable Keys keys, boolean incremental, QualityReport report) {

    TwoPhaseWriter.Review of(TwoPhaseWriter writer, String prepared, @Nullable DeletedKeys deleted)
            throws IOException {
        Coverage coverage = deleted == null ? Coverage.PARTIAL : deleted.send(writer);
        long unknown = 0;
        if (keys != null) {
            keys.keep(writer);
            unknown = keys.unknown();
            coverage = unknown == 0 ? Coverage.COMPLETE : Coverage.UNKNOWN_KEYS;
        }
        TwoPhaseWriter.Review review = writer.review(prepared, coverage);
        writer.warnings().forEach(report::warn);
        String deletes =
                String.format(
                        Locale.ROOT,
                        "sink '%s' would delete %,d of the %,d rows of its table",
                        sink,
                        review.missing(),
                        review.present());
        if (review.excessive()) {
            report.hold(
                    SliceError.MANY_DELETIONS.problem(
                            deletes + ", which is more than 'most-deleted' allows",
                            "check that the source is complete, then publish or discard the run"));
        }
        if (unknown > 0 && review.missing() > 0) {
            report.hold(
                    SliceError.UNKNOWN_KEYS.problem(
                            deletes
                                    + ", but they may have been rejected instead of deleted: the"
                                    + " keys of "
                                    + unknown
                                    + " of the rejected rows are unknown",
                            "discard the run and correct the rejected rows, or publish it to"
                                    + " delete the rows anyway"));
        }
        if (incremental && !review.addedColumns().isEmpty()) {
            report.warn(
                    SliceError.COLUMN_ADDED.problem(
                            ("sink '%s' adds column '%s', which stays empty in the rows"
                                            + " that this run does not write")
                                    .formatted(sink, String.join("', '", review.addedColumns())),
                            "to fill it, read all rows with 'runi run --again'"));
        }
        return review;
    }
}
