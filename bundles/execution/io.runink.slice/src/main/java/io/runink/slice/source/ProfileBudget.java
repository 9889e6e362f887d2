package io.runink.slice.source;

/**
 * The memory that the profiles of all columns share, so that it does not grow with their number.
 * The total of 48 MiB fits the heap of a slice with the default memory limit.
 */
final class ProfileBudget {

    /** The bytes for distinct values and their counts. */
    final Pool values = new Pool(24 << 20);

    /** The bytes for the hashes that establish uniqueness. */
    final Pool hashes = new Pool(16 << 20);

    /** The bytes for the samples that estimate quantiles. */
    final Pool samples = new Pool(8 << 20);

    /** The number of nested members, which is as many as a contract can have. */
    final Pool members = new Pool(10_000);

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
