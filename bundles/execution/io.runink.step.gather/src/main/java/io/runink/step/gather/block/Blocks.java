package io.runink.step.gather.block;

import io.runink.spill.BatchBuilder;
import java.util.Arrays;

/**
 * Random access to the rows of blocks in off-heap memory. Blocks are numbered from 1. A row is
 * referred to by an int that consists of its block and its index in that block.
 */
public abstract sealed class Blocks implements AutoCloseable permits BlockStore, BlockWindow {

    /** Refers to a row that has only nulls, and no size. */
    public static final int NONE = 0;

    public static final int ROWS_MAX = BatchBuilder.ROWS_MAX;

    /** The number of scattered rows that stay in the CPU cache and the TLB while they are used. */
    public static final int CACHED_ROWS = 512;

    /** One more than needed, so that the rows of two blocks are never consecutive. */
    private static final int INDEX_BITS = 13;

    static final int BLOCKS_MAX = Integer.MAX_VALUE >>> INDEX_BITS;

    final BlockLayout layout;
    final BlockColumn[] columns;

    /** The size of a row's emitted columns, and that of its other stored columns. */
    final Lane emittedBytes = new Lane(0);

    final Lane otherBytes = new Lane(0);

    Blocks(BlockLayout layout) {
        this.layout = layout;
        this.columns = new BlockColumn[layout.columns()];
        Arrays.setAll(columns, it -> new BlockColumn(layout.width(it)));
    }

    /** Returns the reference to a block's first row. Those to its other rows follow. */
    public static int first(int block) {
        return block << INDEX_BITS;
    }

    static int block(int row) {
        return row >>> INDEX_BITS;
    }

    static int index(int row) {
        return row & ((1 << INDEX_BITS) - 1);
    }

    @Override
    public abstract void close();
}
