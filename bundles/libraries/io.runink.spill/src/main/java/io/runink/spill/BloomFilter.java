package io.runink.spill;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * A blocked Bloom filter, in which all bits of a key are in one cache line. At ten bits per key,
 * the false positive rate is about 1%. Lines are in key order, so adding sorted keys accesses
 * memory sequentially.
 */
final class BloomFilter implements AutoCloseable {

    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;

    /** The size of a CPU cache line. */
    static final int LINE_BYTES = 64;

    /** The bits set per key; near optimal for filters with four to ten bits per key. */
    private static final int BITS = 4;

    private final OffHeapArray memory;
    private final MemorySegment bits;
    private final long blocks;

    /** Stores the result of {@link #prefetch}, so that the compiler does not remove the reads. */
    @SuppressWarnings("unused")
    private long touched;

    /** Creates an empty filter of the given size, but at least one cache line. */
    BloomFilter(long bytes) {
        blocks = Math.max(1, bytes / LINE_BYTES);
        memory = new OffHeapArray(blocks * LINE_BYTES);
        bits = memory.segment();
    }

    long bytes() {
        return blocks * LINE_BYTES;
    }

    void add(long high, long low) {
        long block = Math.unsignedMultiplyHigh(high, blocks) * LINE_BYTES;
        for (int i = 0; i < BITS; i++) {
            int bit = (int) (low >>> (9 * i)) & 511;
            long at = block + (bit >>> 6) * 8L;
            bits.set(LONG, at, bits.get(LONG, at) | (1L << bit));
        }
    }

    /**
     * Loads the blocks of several keys, given as two words each, into the CPU cache before the keys
     * are looked up individually.
     */
    void prefetch(long[] some, int count) {
        long read = 0;
        for (int i = 0; i < count; i++) {
            long block = Math.unsignedMultiplyHigh(some[2 * i], blocks) * LINE_BYTES;
            read |= bits.get(LONG, block);
        }
        touched = read;
    }

    /** Returns false if the key was definitely never added. */
    boolean mayContain(long high, long low) {
        long block = Math.unsignedMultiplyHigh(high, blocks) * LINE_BYTES;
        for (int i = 0; i < BITS; i++) {
            int bit = (int) (low >>> (9 * i)) & 511;
            if ((bits.get(LONG, block + (bit >>> 6) * 8L) & (1L << bit)) == 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() {
        memory.close();
    }
}
