package io.runink.quarantine.queue;

import io.runink.service.quarantine.QuarantineService.RowFilter;
import java.util.BitSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Selects open rows of a dead-letter queue; see {@link RowFilter}.
 *
 * @param omitted the rows that are not selected in any case
 */
public record RowSelection(String rule, String rows, BitSet omitted) {
    public RowSelection(RowFilter filter) {
        this(filter.rule(), filter.rows(), new BitSet());
    }

    /** Omits superseded rows, unless the user has numbered them or the filter selects no others. */
    public static RowSelection of(RowFilter filter, RejectingRun run, QueueIndex queues) {
        BitSet superseded = queues.update(run.context()).superseded(run.run().run());
        RowSelection others = new RowSelection(filter.rule(), "", superseded);
        boolean[] found = new boolean[1];
        if (filter.rows().isEmpty() && !superseded.isEmpty()) {
            Predicate<RejectedRow> chosen = others.chosen();
            run.queue()
                    .read(
                            0,
                            row -> {
                                found[0] = chosen.test(row) && run.resolutions().of(row).isEmpty();
                                return !found[0];
                            });
        }
        return found[0] ? others : new RowSelection(filter);
    }

    /**
     * Returns the most compact form of the selection.
     *
     * @param open the numbers of the open, selected rows
     * @param others whether further criteria have narrowed the selection
     */
    public RowSet compact(SortedSet<Long> open, boolean others) {
        if (rows.isEmpty() && omitted.isEmpty() && !others) {
            return rule.isEmpty() ? new RowSet.All() : new RowSet.OfRule(rule);
        }
        return RowSet.of(open);
    }

    public boolean omits(RejectedRow row) {
        return omitted.get(Math.toIntExact(row.row()));
    }

    /** Returns a test for the selected rows, open or not. */
    public Predicate<RejectedRow> chosen() {
        RowSet numbered = RowSet.option(rows);
        return row ->
                numbered.has(row.row(), Set.of())
                        && !omits(row)
                        && (rule.isEmpty() || row.letter().rules().contains(rule));
    }

    /**
     * Returns the numbers of the open, selected rows.
     *
     * @throws io.runink.api.error.RuninkException if there are none
     */
    public SortedSet<Long> open(RejectingRun run) {
        SortedSet<Long> open = new TreeSet<>();
        boolean[] any = new boolean[1];
        Predicate<RejectedRow> chosen = chosen();
        run.queue()
                .read(
                        0,
                        row -> {
                            if (chosen.test(row)) {
                                any[0] = true;
                                if (run.resolutions().of(row).isEmpty()) {
                                    open.add(row.row());
                                }
                            }
                            return true;
                        });
        if (open.isEmpty()) {
            throw nothing(run.run().run(), any[0]);
        }
        return open;
    }

    private RuntimeException nothing(String run, boolean any) {
        return any
                ? QuarantineError.NOTHING_OPEN.exception(
                        "the selected rows of run '" + run + "' are already replayed or discarded",
                        "see 'runi quarantine show " + run + "'")
                : QuarantineError.NOT_REJECTED.exception(
                        "run '"
                                + run
                                + "' has no rejected rows"
                                + (rule.isEmpty() ? "" : " that violate rule '" + rule + "'")
                                + (rows.isEmpty() ? "" : " with the numbers " + rows),
                        "see 'runi quarantine show " + run + "'");
    }
}
