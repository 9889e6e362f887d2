package io.runink.slice.routing;

import io.runink.slice.error.SliceError;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.QualityReport;
import io.runink.spi.step.KeptRows;
import io.runink.support.erasure.Suppression;
import io.runink.support.run.StoredSentences;
import java.util.List;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Omits the rows of erased persons from a node's output, and counts them as filtered. This precedes
 * validation, so that they are not stored as rejected rows either.
 */
public final class ErasedRowFilter {

    private final List<ErasedKeyMatcher> matchers;
    private final boolean suppresses;
    private final Counters counters;
    private final KeptRows kept;
    private final QualityReport report;
    private final boolean whole;
    private long found;

    /**
     * Creates the filter of a node.
     *
     * @param comparisons either all or none of them suppress rows
     * @param whole whether the node sees all rows. The warnings of an engine's tasks have no count,
     *     so that they are equal
     */
    public ErasedRowFilter(
            List<Suppression.Comparison> comparisons,
            Counters counters,
            KeptRows kept,
            QualityReport report,
            boolean whole) {
        this.matchers = comparisons.stream().map(ErasedKeyMatcher::new).toList();
        this.suppresses = matchers.stream().allMatch(it -> it.column().suppresses());
        this.counters = counters;
        this.kept = kept;
        this.report = report;
        this.whole = whole;
    }

    /** Takes ownership of a batch, and returns the rows to pass on. */
    VectorSchemaRoot apply(VectorSchemaRoot batch) {
        boolean[] marked = new boolean[batch.getRowCount()];
        matchers.forEach(it -> it.mark(batch.getVector(it.column().index()), marked));
        long before = found;
        for (boolean one : marked) {
            found += one ? 1 : 0;
        }
        if (found == before || !suppresses) {
            return batch;
        }
        try (batch) {
            counters.filtered(batch, marked);
            List<FieldVector> columns = batch.getFieldVectors();
            return kept.keep(
                    new Schema(columns.stream().map(FieldVector::getField).toList()),
                    columns,
                    marked);
        }
    }

    /** Reports the rows that were found. */
    void end() {
        if (found == 0) {
            return;
        }
        String rows =
                !whole
                        ? "rows of erased persons"
                        : found == 1
                                ? "1 row of an erased person"
                                : found + " rows of erased persons";
        String node = StoredSentences.erasedRowsOf(counters.node());
        report.warn(
                suppresses
                        ? SliceError.SUPPRESSED.problem(
                                node + "suppressed " + rows,
                                "delete the rows in the source, or lift the suppression with"
                                        + " 'runi compliance lift'")
                        : SliceError.NOT_SUPPRESSED.problem(
                                node
                                        + "passed on "
                                        + rows
                                        + ", because of a legal hold or an uncertain key",
                                "write the held outputs in a separate scenario, filter the rows"
                                        + " from the others, or declare the subject key"));
    }
}
