package io.runink.slice.validation;

import java.util.Arrays;

/**
 * The violations in one batch, as sparse triples of row, rule and element. The element is the
 * zero-based index among the values that the rule's path selects. Each triple is packed into a
 * long, so that sorting groups them by row and rule. Valid data costs one bit per row.
 */
final class BatchViolations {

    /** The limit on rows per batch; the exchange accepts at most half as many. */
    private static final int ROWS_MAX = 1 << 21;

    /** The limit on rules per contract. */
    private static final int RULES_MAX = 1 << 16;

    /** The limit on values in one column of a row; a row has at most about 40 MiB. */
    private static final int ELEMENTS_MAX = 1 << 26;

    private final long[] rejected;
    private long[] triples = new long[16];
    private int size;

    BatchViolations(int rows) {
        if (rows > ROWS_MAX) {
            throw new IllegalArgumentException(rows + " rows");
        }
        rejected = new long[(rows + 63) >>> 6];
    }

    /**
     * Adds a violation.
     *
     * @param rejects whether the violation rejects the row
     */
    void add(int row, int rule, int element, boolean rejects) {
        if (rule >= RULES_MAX || element >= ELEMENTS_MAX) {
            throw new IllegalArgumentException("rule " + rule + ", element " + element);
        }
        if (size == triples.length) {
            triples = Arrays.copyOf(triples, 2 * size);
        }
        triples[size++] = (long) row << 42 | (long) rule << 26 | element;
        if (rejects) {
            rejected[row >>> 6] |= 1L << (row & 63);
        }
    }

    /**
     * Removes the violations of a row that is rejected for another reason.
     *
     * @param from the index of the first triple to consider
     */
    void retract(int row, int from) {
        int kept = from;
        for (int i = from; i < size; i++) {
            if (row(i) != row) {
                triples[kept++] = triples[i];
            }
        }
        size = kept;
    }

    /** Returns the number of triples. */
    int size() {
        return size;
    }

    /** Returns whether a row is rejected. */
    boolean rejected(int row) {
        return (rejected[row >>> 6] & 1L << (row & 63)) != 0;
    }

    /** Returns a snapshot of the rows rejected so far. */
    BatchViolations rejectedSoFar() {
        BatchViolations copy = new BatchViolations(rejected.length << 6);
        System.arraycopy(rejected, 0, copy.rejected, 0, rejected.length);
        return copy;
    }

    /** Sorts the triples by row, rule and element. Nothing may be added afterward. */
    void sort() {
        Arrays.sort(triples, 0, size);
    }

    int row(int index) {
        return (int) (triples[index] >>> 42);
    }

    int rule(int index) {
        return (int) (triples[index] >>> 26) & (RULES_MAX - 1);
    }

    /** Returns the elements of a range of triples. */
    int[] elements(int from, int to) {
        int[] elements = new int[to - from];
        for (int i = from; i < to; i++) {
            elements[i - from] = (int) triples[i] & (ELEMENTS_MAX - 1);
        }
        return elements;
    }
}
