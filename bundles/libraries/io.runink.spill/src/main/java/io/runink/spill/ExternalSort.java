package io.runink.spill;

import io.runink.spi.spill.Spill;
import io.runink.spi.spill.SpillFile;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stable external merge sort that orders any number of rows by their keys, compared as unsigned
 * bytes, within a memory limit. Rows that do not fit spill to disk as sorted runs, which a k-way
 * merge combines, in several passes if necessary. A single row may exceed the limit.
 */
public final class ExternalSort implements AutoCloseable {

    private static final int BLOCK_BYTES_MIN = 4 << 10;
    private static final int BLOCK_BYTES_MAX = 128 << 10;

    /** The maximum number of runs merged at once; each needs a block of memory. */
    private static final int RUNS_MAX = 512;

    /** The limit for the blocks of a merge, which are on the heap. */
    private static final long MERGE_BYTES_MAX = 16 << 20;

    private final Spill spill;
    private final RowBuffer rows;
    private final long mergeBytes;
    private final int fanIn;
    private @Nullable SpillFile file;
    private List<Run> runs = new ArrayList<>();
    private @Nullable RowCursor cursor;

    /**
     * A sorted range of a file.
     *
     * @param from the start offset
     * @param to the end offset
     */
    record Run(long from, long to) {}

    /** Creates a sort with a memory limit. */
    public ExternalSort(long memoryBytes, Spill spill) {
        this(new RowBuffer(memoryBytes), memoryBytes, spill);
    }

    /**
     * Creates a sort that starts with the rows of an existing buffer.
     *
     * @param rows the buffer, which the sort takes ownership of
     */
    public ExternalSort(RowBuffer rows, long memoryBytes, Spill spill) {
        this.rows = rows;
        this.spill = spill;
        this.mergeBytes = Math.min(memoryBytes, MERGE_BYTES_MAX);
        // Reserve one block for the output.
        this.fanIn = Math.clamp(mergeBytes / blockBytes(RUNS_MAX) - 1, 2, RUNS_MAX);
    }

    /** Returns the size of each block in a merge of the given number of runs. */
    private int blockBytes(int merged) {
        return Math.clamp(mergeBytes / (merged + 1), BLOCK_BYTES_MIN, BLOCK_BYTES_MAX);
    }

    /** Adds a row. */
    public void add(RowBytes key, RowBytes row) {
        add(key.array(), 0, key.length(), row.array(), 0, row.length());
    }

    /** Adds a row whose key and content are array ranges. */
    public void add(byte[] key, int keyAt, int keyLength, byte[] row, int rowAt, int rowLength) {
        if (!rows.add(key, keyAt, keyLength, row, rowAt, rowLength)) {
            flush();
            if (!rows.add(key, keyAt, keyLength, row, rowAt, rowLength)) {
                throw new IllegalStateException("an empty buffer did not accept a row");
            }
        }
    }

    /** Returns whether any rows were written to disk. */
    public boolean spilled() {
        return file != null;
    }

    private void flush() {
        if (file == null) {
            file = spill.create();
        }
        SortedIndex sorted = new SortedIndex(rows);
        RunWriter writer =
                new RunWriter(file, Math.clamp(mergeBytes / 16, BLOCK_BYTES_MIN, BLOCK_BYTES_MAX));
        for (long address = sorted.nextAddress(); address >= 0; address = sorted.nextAddress()) {
            writer.write(rows, address);
        }
        runs.add(writer.end());
        rows.clear();
    }

    /** Ends the input and returns the rows in key order. Closing the sort closes the cursor. */
    public RowCursor sorted() {
        if (cursor != null) {
            throw new IllegalStateException("the rows are already sorted");
        }
        if (file == null) {
            cursor = new SortedIndex(rows);
            return cursor;
        }
        if (rows.count() > 0) {
            flush();
        }
        rows.close();
        SpillFile from = file;
        while (runs.size() > fanIn) {
            from = merge(from);
        }
        cursor = new MergeCursor(from, runs, blockBytes(runs.size()));
        return cursor;
    }

    /** Merges groups of adjacent runs, which preserves the order of rows with equal keys. */
    private SpillFile merge(SpillFile from) {
        SpillFile into = spill.create();
        file = into;
        int blockBytes = blockBytes(fanIn);
        List<Run> merged = new ArrayList<>();
        for (int first = 0; first < runs.size(); first += fanIn) {
            List<Run> group = runs.subList(first, Math.min(first + fanIn, runs.size()));
            RunWriter writer = new RunWriter(into, blockBytes);
            try (MergeCursor rest = new MergeCursor(from, group, blockBytes)) {
                while (rest.next()) {
                    writer.write(rest);
                }
            }
            merged.add(writer.end());
        }
        from.close();
        runs = merged;
        return into;
    }

    @Override
    public void close() {
        if (cursor != null) {
            cursor.close();
        }
        rows.close();
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
