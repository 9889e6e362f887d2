package io.runink.spill;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * A size-limited off-heap hash set of fingerprints, using open addressing with linear probing. A
 * key's slot is proportional to its first word, so the table is almost sorted.
 */
final class FingerprintTable implements AutoCloseable {

    static final int KEY_BYTES = 16;

    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;

    /** At this load, a lookup takes 5.5 probes on average (Knuth, vol. 3, 6.4). */
    private static final double LOAD_MAX = 0.9;

    private static final int GROWTH = 4;
    private static final long FIRST_BYTES = 64 << 10;

    /** The result of adding a key. */
    enum Added {
        YES,
        /** The key was already present. */
        NO,
        /** The table is full. */
        FULL
    }

    private final long slotsMax;
    private OffHeapArray memory;
    private MemorySegment table;
    private long slots;

    /** The number of overflow slots at the end, since probing does not wrap around. */
    private long slack;

    private long size;

    /** Stores the result of {@link #prefetch}, so that the compiler does not remove the reads. */
    @SuppressWarnings("unused")
    private long touched;

    /**
     * Creates a set with a memory limit, which it temporarily exceeds by a quarter while growing.
     *
     * @param memoryBytes the limit, at least 4 KiB
     */
    FingerprintTable(long memoryBytes) {
        long all = memoryBytes / KEY_BYTES;
        slotsMax = all - all / 32;
        long first = slotsMax;
        while (first / GROWTH * KEY_BYTES >= FIRST_BYTES) {
            first /= GROWTH;
        }
        slots = first;
        slack = first / 32;
        memory = new OffHeapArray((slots + slack) * KEY_BYTES);
        table = memory.segment();
    }

    /** Returns the number of keys. */
    long size() {
        return size;
    }

    /** Returns whether the set contains a key, which must not be all zeros. */
    boolean contains(long high, long low) {
        long place = place(high, low);
        return place >= 0 && !free(place);
    }

    /** Adds a key, which must not be all zeros. */
    Added add(long high, long low) {
        while (true) {
            long place = place(high, low);
            if (place >= 0 && !free(place)) {
                return Added.NO;
            }
            if (place >= 0 && size < (long) (slots * LOAD_MAX)) {
                set(place, high, low);
                size++;
                return Added.YES;
            }
            if (slots == slotsMax) {
                return Added.FULL;
            }
            grow();
        }
    }

    /**
     * Loads the slots of several keys, given as two words each, into the CPU cache before the keys
     * are looked up individually.
     */
    void prefetch(long[] some, int count) {
        long read = 0;
        for (int i = 0; i < count; i++) {
            read |= table.get(LONG, Math.unsignedMultiplyHigh(some[2 * i], slots) * KEY_BYTES);
        }
        touched = read;
    }

    private void grow() {
        OffHeapArray old = memory;
        MemorySegment from = table;
        long count = slots + slack;
        slots = Math.min(slotsMax, slots * GROWTH);
        slack = slots / 32;
        memory = new OffHeapArray((slots + slack) * KEY_BYTES);
        table = memory.segment();
        for (long i = 0; i < count; i++) {
            long high = from.get(LONG, i * KEY_BYTES);
            long low = from.get(LONG, i * KEY_BYTES + 8);
            if ((high | low) != 0) {
                set(place(high, low), high, low);
            }
        }
        old.close();
    }

    /** Returns the key's slot or the free slot for it, or -1 if there is neither. */
    private long place(long high, long low) {
        long place = Math.unsignedMultiplyHigh(high, slots);
        long end = slots + slack;
        for (; place < end; place++) {
            long first = table.get(LONG, place * KEY_BYTES);
            long second = table.get(LONG, place * KEY_BYTES + 8);
            if ((first == high && second == low) || (first | second) == 0) {
                return place;
            }
        }
        return -1;
    }

    private boolean free(long place) {
        return (high(place) | low(place)) == 0;
    }

    private void set(long place, long high, long low) {
        table.set(LONG, place * KEY_BYTES, high);
        table.set(LONG, place * KEY_BYTES + 8, low);
    }

    /** Sorts the keys to the front of the table. Afterward, they can only be read by index. */
    void sort() {
        long sorted = 0;
        for (long i = 0; i < slots + slack; i++) {
            long high = high(i);
            long low = low(i);
            if ((high | low) == 0) {
                continue;
            }
            // Insertion sort, since a key is at most one cluster from its sorted position.
            long at = sorted++;
            while (at > 0 && compare(high(at - 1), low(at - 1), high, low) > 0) {
                set(at, high(at - 1), low(at - 1));
                at--;
            }
            set(at, high, low);
        }
    }

    /** Returns the first word of the key in a slot. */
    long high(long place) {
        return table.get(LONG, place * KEY_BYTES);
    }

    /** Returns the second word of the key in a slot. */
    long low(long place) {
        return table.get(LONG, place * KEY_BYTES + 8);
    }

    /** Compares two keys as unsigned words. */
    static int compare(long high, long low, long otherHigh, long otherLow) {
        return high != otherHigh
                ? Long.compareUnsigned(high, otherHigh)
                : Long.compareUnsigned(low, otherLow);
    }

    @Override
    public void close() {
        memory.close();
    }
}
