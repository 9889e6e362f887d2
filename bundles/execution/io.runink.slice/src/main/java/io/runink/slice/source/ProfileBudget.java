package io.runink.slice.source;

import org.jspecify.annotations.Nullable;

/**
 * The memory that the profiles of all columns share, so that it does not grow with their number.
 * The total of 52 MiB fits the heap of a slice with the default memory limit.
 */
final class ProfileBudget {

    /** The bytes for distinct values and their counts. */
    final Pool values;

    /** The bytes for the hashes that establish uniqueness. */
    final Pool hashes;

    /** The bytes for the samples that estimate quantiles. */
    final Pool samples;

    /** The number of nested members, which is as many as a contract can have. */
    final Pool members;

    /**
     * The budget for JSON that is stored as text, which must not reduce what type inference sees.
     * It is null within such a document's own embedded documents, which ends the recursion.
     */
    final @Nullable ProfileBudget embedded;

    ProfileBudget() {
        this(24 << 20, 16 << 20, 8 << 20, 10_000, small(small(null)));
    }

    private ProfileBudget(
            long values,
            long hashes,
            long samples,
            long members,
            @Nullable ProfileBudget embedded) {
        this.values = new Pool(values);
        this.hashes = new Pool(hashes);
        this.samples = new Pool(samples);
        this.members = new Pool(members);
        this.embedded = embedded;
    }

    private static ProfileBudget small(@Nullable ProfileBudget embedded) {
        return new ProfileBudget(2 << 20, 0, 0, 2_000, embedded);
    }

    /** An amount that is granted in the order of the requests. */
    static final class Pool {

        private long left;

        private Pool(long size) {
            left = size;
        }

        /** Reserves an amount, and returns false if it is not available. */
        boolean take(long amount) {
            if (amount > left) {
                return false;
            }
            left -= amount;
            return true;
        }

        void release(long amount) {
            left += amount;
        }
    }
}
