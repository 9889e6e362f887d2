package io.runink.provenance.row;

import io.runink.service.provenance.RowProvenance.OutputLocation;
import io.runink.service.provenance.RowProvenance.RowLoss;
import io.runink.service.provenance.RowProvenance.RowOutcome;
import io.runink.service.provenance.RowProvenance.SourceRow;
import io.runink.service.provenance.RowVerdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a source row: written, rejected, lost, or none of these if it would pass.
 *
 * @param run the run that this result is from
 * @param rejected null if the row is not in the dead-letter queue
 * @param losses the nodes that did not pass it on
 */
record SourceRowOutcome(
        String run,
        SourceRow from,
        List<Place> written,
        @Nullable RejectedRow rejected,
        List<RowLoss> losses) {

    /**
     * A row of an output.
     *
     * @param written null for an external system, or if the file is unknown
     * @param file the path for display, or the URI of an external dataset
     * @param line 0 if the output is not a file, or has changed since the run
     * @param row from 1
     */
    record Place(String output, @Nullable OutputFile written, String file, long line, long row) {

        OutputLocation location() {
            return new OutputLocation(output, file, line == 0 ? null : line, row);
        }
    }

    /** Returns whether the row was written or rejected. */
    boolean known() {
        return !written.isEmpty() || rejected != null;
    }

    SourceRowOutcome rejected(RejectedRow row) {
        return new SourceRowOutcome(run, from, written, row, losses);
    }

    SourceRowOutcome lost(List<RowLoss> where) {
        return new SourceRowOutcome(run, from, written, rejected, where);
    }

    /** Marks the file as unchanged, although the run did not read it. */
    SourceRowOutcome unchanged() {
        SourceRow same = new SourceRow(from.source(), from.uri(), from.file(), from.line(), false);
        return new SourceRowOutcome(run, same, written, rejected, losses);
    }

    RowOutcome outcome() {
        return new RowOutcome(
                verdict(),
                from,
                written.stream().map(Place::location).toList(),
                rejected == null ? null : rejected.letter().step(),
                rejected == null ? List.of() : rejected.rules(),
                losses,
                run);
    }

    private RowVerdict verdict() {
        if (known()) {
            return written.isEmpty() ? RowVerdict.REJECTED : RowVerdict.WRITTEN;
        }
        return losses.isEmpty() ? RowVerdict.PASSES : losses.getFirst().how();
    }
}
