package io.runink.synth.random;

/** Selects the rows to make invalid by stratified sampling, one from each equal-sized stratum. */
public final class StratifiedRows {

    /** The first rows contain valid edge cases, so they are skipped if possible. */
    private static final long SPARED = 3;

    private final long rows;
    private final long invalid;
    private final Seed seed;
    private long stratum;
    private long position;

    public StratifiedRows(long rows, long invalid, Seed seed) {
        this.rows = rows;
        this.invalid = invalid;
        this.seed = seed;
        this.position = position(0);
    }

    private long position(long number) {
        if (number >= invalid) {
            return -1;
        }
        // Both counts are at most 10^9, so their product fits in a long.
        long start = number * rows / invalid;
        long end = (number + 1) * rows / invalid;
        if (number == 0) {
            start = Math.min(SPARED, end - 1);
        }
        return start + seed.at(number).nextLong(end - start);
    }

    /** Whether a row is selected. Rows must be queried in order. */
    public boolean contains(long row) {
        if (row != position) {
            return false;
        }
        stratum++;
        position = position(stratum);
        return true;
    }
}
