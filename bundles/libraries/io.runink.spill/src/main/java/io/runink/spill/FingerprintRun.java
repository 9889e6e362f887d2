package io.runink.spill;

import io.runink.spi.spill.SpillFile;

/**
 * A sorted run of fingerprints in a file, with a sparse index in memory.
 *
 * @param file the file, which contains only this run
 * @param firsts the first word of each block's first key, which is eight bytes per 256 keys
 * @param level the number of times its keys were merged
 */
record FingerprintRun(SpillFile file, long[] firsts, int level) implements AutoCloseable {

    private static final int KEY_BYTES = FingerprintTable.KEY_BYTES;

    /** The number of bytes that one lookup reads. */
    static final int BLOCK_BYTES = 4 << 10;

    /** Returns the number of keys. */
    long count() {
        return file.length() / KEY_BYTES;
    }

    /** Starts reading the block that {@link #contains} will need. */
    void expect(long high) {
        file.expect((long) first(high) * BLOCK_BYTES, BLOCK_BYTES);
    }

    /**
     * Returns whether the run contains a key, using one read and a binary search in that block.
     *
     * @param block a read buffer of {@link #BLOCK_BYTES}
     */
    boolean contains(long high, long low, byte[] block) {
        for (int at = first(high);
                at < firsts.length && Long.compareUnsigned(firsts[at], high) <= 0;
                at++) {
            long position = (long) at * BLOCK_BYTES;
            int bytes = (int) Math.min(BLOCK_BYTES, file.length() - position);
            file.read(position, block, 0, bytes);
            if (contains(block, bytes / KEY_BYTES, high, low)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the first block that may contain a key: the last one that starts with less. */
    private int first(long high) {
        int from = 0;
        int to = firsts.length;
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (Long.compareUnsigned(firsts[middle], high) < 0) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return Math.max(0, from - 1);
    }

    private static boolean contains(byte[] block, int keys, long high, long low) {
        int from = 0;
        int to = keys;
        while (from < to) {
            int middle = (from + to) >>> 1;
            int compared =
                    FingerprintTable.compare(
                            RowBytes.getLong(block, middle * KEY_BYTES),
                            RowBytes.getLong(block, middle * KEY_BYTES + 8),
                            high,
                            low);
            if (compared == 0) {
                return true;
            }
            if (compared < 0) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return false;
    }

    @Override
    public void close() {
        file.close();
    }
}
