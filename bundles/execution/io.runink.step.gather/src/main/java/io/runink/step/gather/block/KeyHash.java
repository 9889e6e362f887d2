package io.runink.step.gather.block;

import io.runink.spill.RowBytes;
import io.runink.support.SipHash;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Hashes the keys of a block, one column at a time. Each half of a word has a random multiplier, so
 * any two keys collide with a probability of about 2^-31, even if crafted (multiply-shift hashing,
 * Dietzfelbinger 1996). Keyed SipHash first reduces a string to a word.
 */
final class KeyHash {

    /** The hash of a key that contains a null. */
    static final int NULL = -1;

    private final long[] multipliers;
    private final SipHash strings;
    private final RowBytes string = new RowBytes();
    private final long[] sums = new long[Blocks.CACHED_ROWS];

    KeyHash(int words, RandomGenerator random) {
        multipliers = random.longs(2L * words).toArray();
        strings = new SipHash(random.nextLong(), random.nextLong());
    }

    /** Computes the hashes of consecutive rows. */
    void compute(KeyWord[] key, int first, int count, int[] hashes) {
        Arrays.fill(sums, 0, count, 0);
        Arrays.fill(hashes, 0, count, 0);
        for (int i = 0; i < key.length; i++) {
            if (key[i].kind() != KeyWord.Kind.NULLS) {
                add(key[i], multipliers[2 * i], multipliers[2 * i + 1], first, count);
            } else if (!key[i].zero()) {
                markNulls(key[i].lane(), first, count, hashes);
            }
        }
        for (int i = 0; i < count; i++) {
            hashes[i] |= (int) (sums[i] >>> (Long.SIZE - RowIndex.RANK_BITS));
        }
    }

    private static void markNulls(Lane nulls, int first, int count, int[] hashes) {
        for (int i = 0; i < count; i++) {
            hashes[i] |= NULL * (int) nulls.get(first + i);
        }
    }

    private void add(KeyWord word, long lowFactor, long highFactor, int first, int count) {
        boolean text = word.kind() == KeyWord.Kind.STRING;
        for (int i = 0; i < count; i++) {
            long value = text ? hash(word, first + i) : word.get(first + i, 0);
            sums[i] += lowFactor * (value & 0xFFFF_FFFFL) + highFactor * (value >>> Integer.SIZE);
        }
    }

    private long hash(KeyWord word, int row) {
        int start = (int) word.lane().get(row);
        int length = (int) word.lengths().get(row);
        string.clear();
        string.grow(length);
        word.lane().page(row).get(start, string.array(), 0, length);
        return strings.hash(string.array(), 0, length);
    }
}
