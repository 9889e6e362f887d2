package io.runink.step.gather.block;

import io.runink.spill.OffHeapArray;
import io.runink.spill.RadixSort;
import java.nio.ByteBuffer;

/** Off-heap entries that each have a row and a rank of 31 bits, by which they can be sorted. */
final class RowIndex implements AutoCloseable {

    static final int RANK_BITS = 31;

    /** An entry, and a word of working space. */
    static final int ROW_BYTES = 16;

    /** Keeps an index below 2 GiB, the limit of a buffer. */
    static final int ROWS_MAX = 1 << 26;

    /** A word for each entry. Sorting overwrites those of its range. */
    final ByteBuffer spare;

    private final OffHeapArray memory;
    private final ByteBuffer entries;
    private final RadixSort radix;

    RowIndex(int capacity) {
        int count = Math.max(1, capacity);
        memory = new OffHeapArray((long) count * ROW_BYTES);
        entries = memory.buffer();
        spare = entries.slice(8 * count, 8 * count).order(entries.order());
        radix = new RadixSort(entries, count, Integer.SIZE);
    }

    void set(int place, long rank, int row) {
        entries.putLong(8 * place, (rank << Integer.SIZE) | row);
    }

    int row(int place) {
        return entries.getInt(8 * place);
    }

    int rank(int place) {
        return entries.getInt(8 * place + Integer.BYTES);
    }

    /** Sorts a range whose rows ascend, and whose ranks have the given number of bits. */
    void sort(int from, int to, int bits) {
        radix.sort(from, to, bits);
    }

    @Override
    public void close() {
        memory.close();
    }
}
