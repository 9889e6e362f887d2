package io.runink.slice.source;

/** Determines whether all values of a column differ, from a table of their hashes. */
final class UniqueValues {

    /** The limit on values; beyond it, uniqueness is unknown. */
    private static final int VALUES_MAX = 300_000;

    private static final long[] NONE = {};

    private final ProfileBudget.Pool memory;

    /** An open-addressing table in which 0 marks a free slot. */
    private long[] table = NONE;

    private int size;
    private boolean unique = true;

    UniqueValues(ProfileBudget.Pool memory) {
        this.memory = memory;
    }

    /** Returns whether the values are known to be unique. */
    boolean unique() {
        return unique;
    }

    void add(String value) {
        if (!unique) {
            return;
        }
        boolean fits = ++size <= VALUES_MAX && (size * 4 <= table.length * 3 || grow());
        if (!fits || !insert(hash(value.strip()))) {
            unique = false;
            memory.release((long) Long.BYTES * table.length);
            table = NONE;
        }
    }

    private boolean grow() {
        long[] old = table;
        int length = Math.max(16, 2 * old.length);
        if (!memory.take((long) Long.BYTES * (length - old.length))) {
            return false;
        }
        table = new long[length];
        for (long hash : old) {
            if (hash != 0) {
                insert(hash);
            }
        }
        return true;
    }

    private boolean insert(long hash) {
        int mask = table.length - 1;
        int at = Long.hashCode(hash * 0x9E3779B97F4A7C15L) & mask;
        while (table[at] != 0) {
            if (table[at] == hash) {
                return false;
            }
            at = (at + 1) & mask;
        }
        table[at] = hash;
        return true;
    }

    /** Computes FNV-1a over the characters. Collisions are negligible for this number of values. */
    private static long hash(String value) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < value.length(); i++) {
            hash = (hash ^ value.charAt(i)) * 0x100000001b3L;
        }
        return hash == 0 ? 1 : hash;
    }
}
