package io.runink.slice.repair;

import io.runink.api.contract.Contract;
import io.runink.api.slice.RepairedColumn;
import io.runink.api.slice.Repairs;
import io.runink.slice.part.SkippingRows;
import io.runink.slice.source.SourceRows;
import io.runink.spi.connector.Extent;
import io.runink.spi.connector.Malformation;
import java.util.List;
import java.util.Map;

/**
 * Applies a replay to a source's rows: skips some as if they did not exist, and changes others
 * before any rule is evaluated.
 */
public final class RepairedRows extends SkippingRows<SourceRows> {

    /** The line number before the first row of a file. */
    private static final long NO_LINE = -1;

    private final String source;
    private final Repairs repairs;
    private final List<String> files;
    private final List<RowChange> changes;
    private final Repairs.Rows only;

    /** The number of selected rows not yet seen; 0 if the replay selects no individual rows. */
    private long awaited;

    private String file = "";
    private long line = NO_LINE;

    /**
     * Creates the batch.
     *
     * @param source the source node's name, for messages
     * @param columns the columns that can be changed, by name
     */
    public RepairedRows(
            String source,
            Contract contract,
            SourceRows rows,
            Repairs repairs,
            Map<String, RepairedColumn> columns) {
        super(rows);
        this.source = source;
        this.repairs = repairs;
        this.files = repairs.files().stream().map(Repairs.File::name).toList();
        this.changes =
                repairs.changes().stream().map(it -> new RowChange(it, contract, columns)).toList();
        Repairs.Rows chosen = repairs.only();
        this.only = chosen == null ? Repairs.Rows.NONE : chosen;
        this.awaited = only.lines().values().stream().mapToLong(it -> it.length).sum();
    }

    /** Stops one row after the last selected row, in case the two share a line. */
    @Override
    public boolean enough() {
        return rows.enough() || (repairs.only() != null && awaited == 0 && skips);
    }

    @Override
    public boolean full() {
        return rows.full() || enough();
    }

    @Override
    public void file(int index, int most) {
        file = index < files.size() ? files.get(index) : "";
        line = NO_LINE;
        skips = awaited == 0;
        changes.forEach(it -> it.file(file));
        rows.file(index, most);
    }

    /** Returns whether the row that starts at this line is skipped. */
    private boolean skips(long next) {
        boolean chosen = repairs.only() == null || only.has(file, next);
        boolean meant =
                repairs.only() != null ? chosen : changes.stream().anyMatch(it -> it.has(next));
        boolean left = repairs.without().has(file, next);
        if (next == line && (meant || left)) {
            throw RepairError.SHARED_LINE.exception(
                    "several rows of source '"
                            + source
                            + "' start on line "
                            + next
                            + (file.isEmpty() ? "" : " of '" + file + "'")
                            + ", and one of them was rejected",
                    "write each row on a separate line, then run the pipeline again");
        }
        if (repairs.only() != null && chosen) {
            awaited--;
        }
        line = next;
        skips = !chosen || left;
        return skips;
    }

    @Override
    public void begin(long next) {
        if (!skips(next)) {
            rows.begin(next);
        }
    }

    @Override
    public void end() {
        if (!skips) {
            // The row was rejected with the corrections that its run had applied.
            rows.inspect();
            changes.forEach(it -> it.apply(line, rows));
            rows.end();
        }
    }

    @Override
    public void malformed(
            long next, Malformation malformation, String found, byte[] raw, int length) {
        if (!skips(next) && !made(next)) {
            rows.malformed(next, malformation, found, raw, length);
        }
    }

    @Override
    public void malformed(Extent extent, Malformation malformation, String found, byte[] raw) {
        if (!skips(extent.line()) && !made(extent.line())) {
            rows.malformed(extent, malformation, found, raw);
        }
    }

    /** Replaces an unparsable row with the values of a correction, if there is one. */
    private boolean made(long next) {
        if (changes.stream().noneMatch(it -> it.makes(next))) {
            return false;
        }
        rows.begin(next);
        rows.inspect();
        changes.forEach(it -> it.apply(next, rows));
        rows.end();
        return true;
    }

    /** Checks the source's column names only if all rows were read. */
    @Override
    public void finish() {
        if (repairs.only() == null) {
            rows.finish();
        }
        if (awaited > 0) {
            throw RepairError.ROW_GONE.exception(
                    "source '"
                            + source
                            + "' no longer contains "
                            + awaited
                            + " of the rejected rows: no row starts on their lines",
                    "restore the original source, or run the pipeline again");
        }
    }
}
