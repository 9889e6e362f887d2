package io.runink.step.gather.block;

/**
 * One column of a set of blocks. The value of a null is zero or empty.
 *
 * @param nulls 1 for a null, and otherwise 0
 * @param low a value of up to 64 bits, or the offset of a string in its page
 * @param high the length of a string, or the multiple of 2^64 that a decimal adds to its signed low
 *     word
 */
record BlockColumn(int width, Lane nulls, Lane low, Lane high) {

    BlockColumn(int width) {
        this(width, new Lane(1), new Lane(0), new Lane(0));
    }
}
