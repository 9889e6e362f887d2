package io.runink.step.gather.rows;

import io.runink.spill.GroupTable;
import io.runink.spill.KeyEncoder;
import io.runink.spill.RowBytes;

/** The keys of consecutive rows, which are looked up together in a hash table. */
public final class KeyBatch {

    /** Enough to overlap cache misses, while the entries found remain in the CPU cache. */
    public static final int KEYS_MAX = 256;

    private final RowBytes bytes = new RowBytes();
    private final int[] starts = new int[KEYS_MAX];
    private final int[] lengths = new int[KEYS_MAX];

    /** Replaces the keys with the first ones of a range of rows, and returns their number. */
    public int read(KeyEncoder encoder, int from, int to) {
        bytes.clear();
        return encoder.write(from, Math.min(to - from, KEYS_MAX), bytes, starts, lengths);
    }

    /** Finds the group of each key, or -1. */
    public void find(GroupTable table, int count, long[] found) {
        table.find(bytes.array(), starts, lengths, count, found);
    }

    /** Replaces the content of a buffer with a key, and returns that buffer. */
    public RowBytes get(int index, RowBytes into) {
        into.clear();
        into.put(bytes.array(), starts[index], lengths[index]);
        return into;
    }
}
