package io.runink.synth.random;

import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;

/**
 * Counter-based randomness that depends only on the seed, a name and a row number. Adding a column
 * changes no other column, and any cell can be regenerated independently.
 */
public final class Seed {

    /** The odd number nearest to 2^64 divided by the golden ratio. It spreads consecutive rows. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final long key;

    private Seed(long key) {
        this.key = key;
    }

    public static Seed of(long seed) {
        return new Seed(mix(seed));
    }

    /** Derives an independent seed for a name. */
    public Seed derive(String name) {
        // 64-bit FNV-1a, with its standard offset basis and prime.
        long hash = 0xCBF29CE484222325L;
        for (byte octet : name.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (octet & 0xFF)) * 0x100000001B3L;
        }
        return new Seed(mix(key ^ mix(hash)));
    }

    /** Returns the random number generator for a row. */
    public SplittableRandom at(long row) {
        return new SplittableRandom(mix(key + (row + 1) * SPREAD));
    }

    /** Returns the generator for an attempt at a row. Attempt 0 equals {@link #at(long)}. */
    public SplittableRandom at(long row, int attempt) {
        return new SplittableRandom(mix(key + (row + 1) * SPREAD + mix(attempt * SPREAD)));
    }

    /**
     * Applies a pseudorandom permutation of {@code 0 .. size - 1}. It uses a Feistel network over
     * the next even number of bits, with cycle walking until the result is in range.
     */
    public long permute(long ordinal, long size) {
        int half = Math.max(1, (65 - Long.numberOfLeadingZeros(size - 1)) / 2);
        long mask = (1L << half) - 1;
        long place = ordinal;
        do {
            long left = place >>> half;
            long right = place & mask;
            for (int round = 0; round < 4; round++) {
                long next = left ^ (mix(key + right * SPREAD + round) & mask);
                left = right;
                right = next;
            }
            place = left << half | right;
        } while (place >= size);
        return place;
    }

    /** The finalizer of SplitMix64 (Steele, Lea, Flood 2014). */
    private static long mix(long value) {
        long mixed = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }
}
