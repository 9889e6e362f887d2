package io.runink.synth.random;

import java.util.SplittableRandom;
import java.util.function.LongPredicate;

/** A uniform reservoir sample of the valid rows so far, in constant memory. */
public final class Reservoir {

    private static final int SIZE = 64;

    private final long[] rows = new long[SIZE];
    private long seen;

    /** Adds a row. */
    public void add(long row, Seed seed) {
        if (seen < SIZE) {
            rows[(int) seen] = row;
        } else {
            long place = seed.at(row).nextLong(seen + 1);
            if (place < SIZE) {
                rows[(int) place] = row;
            }
        }
        seen++;
    }

    /** Returns a sampled row that matches the predicate, or -1. */
    public long any(SplittableRandom random, LongPredicate fits) {
        int held = (int) Math.min(seen, SIZE);
        if (held == 0) {
            return -1;
        }
        int start = random.nextInt(held);
        for (int i = 0; i < held; i++) {
            long row = rows[(start + i) % held];
            if (fits.test(row)) {
                return row;
            }
        }
        return -1;
    }
}
