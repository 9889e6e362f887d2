package io.runink.step.gather.block;

/**
 * A nonempty range of an array of row references.
 *
 * @param consecutive whether the rows follow each other in one block
 * @param gaps whether any of them is {@link Blocks#NONE}
 */
record Selection(int[] rows, int from, int count, boolean consecutive, boolean gaps) {

    static Selection of(int[] rows, int from, int to) {
        int start = rows[from] - from;
        int differences = 0;
        int least = Integer.MAX_VALUE;
        for (int i = from; i < to; i++) {
            differences |= rows[i] ^ (start + i);
            least = Math.min(least, rows[i]);
        }
        return new Selection(rows, from, to - from, differences == 0, least == Blocks.NONE);
    }

    int get(int index) {
        return rows[from + index];
    }
}
