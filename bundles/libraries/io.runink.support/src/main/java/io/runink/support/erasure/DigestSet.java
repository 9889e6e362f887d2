package io.runink.support.erasure;

import io.runink.support.SipHash;

/** An immutable set of 128-bit digests, with open addressing. */
public final class DigestSet {

    /**
     * Most lookups fail, and with 32 bits for each digest, 97 % of them end at the filter. It stays
     * in the CPU's cache, unlike the table.
     */
    private static final int FILTER_BITS = 32;

    /** Both halves of each digest. */
    private final long[] digests;

    private final long[] filter;

    /** For each slot, the index after the first half of its digest; 0 if the slot is free. */
    private final int[] slots;

    DigestSet(long[] digests) {
        this.digests = digests;
        this.slots = new int[Integer.highestOneBit(digests.length + 1) * 2];
        this.filter =
                new long
                        [Integer.highestOneBit(digests.length / 2 / (Long.SIZE / FILTER_BITS) + 1)
                                * 2];
        for (int i = 0; i < digests.length; i += 2) {
            long high = digests[i];
            filter[word(high)] |= 1L << high;
            int slot = (int) digests[i + 1] & (slots.length - 1);
            while (slots[slot] != 0) {
                slot = (slot + 1) & (slots.length - 1);
            }
            slots[slot] = i + 1;
        }
    }

    private int word(long high) {
        return (int) (high >>> Integer.SIZE) & (filter.length - 1);
    }

    /** Returns whether the set has the digest of a value. Its second half is rarely needed. */
    public boolean contains(SipHash hasher, byte[] value, int offset, int length) {
        long high = high(hasher, value, offset, length);
        return mayContain(high) && contains(high, low(hasher, value, offset, length));
    }

    /** The first half is SipHash-1-3, which has fewer than half the rounds of the second. */
    static long high(SipHash hasher, byte[] value, int offset, int length) {
        return hasher.hash(value, offset, length);
    }

    static long low(SipHash hasher, byte[] value, int offset, int length) {
        hasher.compute(value, offset, length);
        return hasher.low();
    }

    boolean mayContain(long high) {
        return (filter[word(high)] & (1L << high)) != 0;
    }

    boolean contains(long high, long low) {
        for (int slot = (int) low & (slots.length - 1);
                slots[slot] != 0;
                slot = (slot + 1) & (slots.length - 1)) {
            if (digests[slots[slot] - 1] == high && digests[slots[slot]] == low) {
                return true;
            }
        }
        return false;
    }
}
