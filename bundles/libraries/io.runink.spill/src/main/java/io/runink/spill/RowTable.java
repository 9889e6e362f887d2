package io.runink.spill;

import io.runink.support.SipHash;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/**
 * A hash index over a {@link RowBuffer}, with linear probing. Rows with equal keys are chained in
 * insertion order, and rows can be marked as matched. The buffer must not change afterward. The
 * join of release 1.0 and other plugins use it.
 *
 * <p>Only the join step of version 1.0.0 uses it, whose build a home may still store.
 */
public final class RowTable {

    /** Per row: one entry and two slots, of eight bytes each. */
    private static final int INDEX_BYTES = 24;

    /** From the low bits, an entry has the row's address, the next row plus one, and the mark. */
    private static final int ADDRESS_BITS = 36;

    private static final long MARK = Long.MIN_VALUE;

    private final RowBuffer rows;
    private final int count;
    private final SipHash fingerprint;

    /**
     * The entries, followed by the slots. A slot is zero if it is free, and otherwise has the high
     * half of a key's hash and the key's first row plus one.
     */
    private final ByteBuffer index;

    private final int slots;
    private long[] hashes = new long[0];
    private long[] candidates = new long[0];

    /** Creates a buffer that reserves memory for this index. */
    public static RowBuffer buffer(long memoryBytes) {
        return new RowBuffer(Math.min(memoryBytes, 1L << (ADDRESS_BITS - 1)), INDEX_BYTES);
    }

    /** Indexes the rows of a buffer that {@link #buffer} created. */
    public RowTable(RowBuffer rows) {
        SplittableRandom random = new SplittableRandom();
        this.fingerprint = new SipHash(random.nextLong(), random.nextLong());
        this.rows = rows;
        this.count = Math.toIntExact(rows.count());
        this.slots = Math.max(1, 2 * count);
        this.index = rows.index(8L * (count + slots));
        int[] next = {0};
        rows.visit(address -> index.putLong(8 * next[0]++, address));
        RowBytes record = new RowBytes();
        // Prepend in reverse order, so that each chain is in insertion order.
        for (int row = count - 1; row >= 0; row--) {
            record.clear();
            rows.load(address(row), record);
            int length = RowBytes.getInt(record.array(), 0);
            long hash = fingerprint.hash(record.array(), RowBuffer.HEADER_BYTES, length);
            int place = place(hash, record.array(), RowBuffer.HEADER_BYTES, length);
            index.putLong(8 * row, entry(row) | ((row(slot(place)) + 1L) << ADDRESS_BITS));
            index.putLong(8 * (count + place), (hash >>> 32 << 32) | (row + 1));
        }
    }

    private long entry(int row) {
        return index.getLong(8 * row);
    }

    private long address(int row) {
        return entry(row) & ((1L << ADDRESS_BITS) - 1);
    }

    private long slot(int place) {
        return index.getLong(8 * (count + place));
    }

    private static int row(long slot) {
        return (int) slot - 1;
    }

    private int home(long hash) {
        return (int) (((hash >>> 32) * slots) >>> 32);
    }

    /** Returns whether a slot is free or has a hash. */
    private static boolean ends(long slot, long hash) {
        return (slot ^ hash) >>> 32 == 0 || slot == 0;
    }

    private int probe(int first, long hash) {
        int place = first == slots ? 0 : first;
        while (!ends(slot(place), hash)) {
            place = place + 1 == slots ? 0 : place + 1;
        }
        return place;
    }

    /** Returns the slot of a key, or the free slot for it. */
    private int place(long hash, byte[] key, int from, int length) {
        int place = probe(home(hash), hash);
        while (slot(place) != 0 && !rows.keyed(address(row(slot(place))), key, from, length)) {
            place = probe(place + 1, hash);
        }
        return place;
    }

    /** Returns the number of rows. Rows are numbered from 0 in insertion order. */
    public int count() {
        return count;
    }

    /** Returns the first row with a key, or -1. */
    public int find(RowBytes key) {
        long hash = fingerprint.hash(key.array(), 0, key.length());
        return row(slot(place(hash, key.array(), 0, key.length())));
    }

    /**
     * Looks up several keys, which is faster than one at a time because the cache misses overlap.
     *
     * @param starts the offset of each key in the array
     * @param found receives the first row with each key, or -1
     */
    public void find(byte[] keys, int[] starts, int[] lengths, int size, int[] found) {
        if (hashes.length < size) {
            hashes = new long[size];
            candidates = new long[size];
        }
        for (int i = 0; i < size; i++) {
            hashes[i] = fingerprint.hash(keys, starts[i], lengths[i]);
        }
        findCandidates(size, found);
        for (int i = 0; i < size; i++) {
            if (found[i] >= 0 && !rows.keyed(candidates[i], keys, starts[i], lengths[i])) {
                found[i] = row(slot(place(hashes[i], keys, starts[i], lengths[i])));
            }
        }
    }

    /** Finds the first row with each hash, and leaves its address in the candidates. */
    private void findCandidates(int size, int[] found) {
        for (int i = 0; i < size; i++) {
            candidates[i] = slot(home(hashes[i]));
        }
        for (int i = 0; i < size; i++) {
            long slot = candidates[i];
            found[i] = row(ends(slot, hashes[i]) ? slot : slot(probe(home(hashes[i]), hashes[i])));
        }
        for (int i = 0; i < size; i++) {
            candidates[i] = found[i] < 0 ? -1 : address(found[i]);
        }
        rows.prefetch(candidates, size);
    }

    /** Returns the next row with the same key as a row, or -1. */
    public int next(int row) {
        return (int) ((entry(row) & ~MARK) >>> ADDRESS_BITS) - 1;
    }

    /** Like {@link #next(int)}, for plugins built against version 1.0. */
    public int next(int row, RowBytes key) {
        return next(row);
    }

    /** Marks a row. */
    public void mark(int row) {
        index.putLong(8 * row, entry(row) | MARK);
    }

    /** Returns whether a row is marked. */
    public boolean marked(int row) {
        return entry(row) < 0;
    }

    /**
     * Loads a row's record.
     *
     * @param into the buffer, which is cleared first
     * @return the offset of the row in the buffer
     */
    public int load(int row, RowBytes into) {
        into.clear();
        rows.load(address(row), into);
        return RowBuffer.HEADER_BYTES + RowBytes.getInt(into.array(), 0);
    }
}
