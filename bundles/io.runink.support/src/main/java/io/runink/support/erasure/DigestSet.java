package io.runink.support.erasure;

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

    public boolean contains(long high, long low) {
        if ((filter[word(high)] & (1L << high)) == 0) {
            return false;
        }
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
