package io.runink.step.gather.block;

import io.runink.spill.Pages;
import io.runink.spill.RowBytes;
import java.util.Arrays;

/** Collects blocks up to a memory limit, which includes a {@link RowIndex} of their rows. */
public final class BlockStore extends Blocks {

    private final Pages pages;
    private final long[] prefetched = new long[CACHED_ROWS];
    private final int blocksMax;
    private int rows;
    private int blocks;

    /** For each block: the address and size of its rows, and the number of rows up to its end. */
    private long[] addresses = new long[2];

    private int[] strides = new int[2];
    private int[] ends = new int[2];

    public BlockStore(BlockLayout layout, long memoryBytes) {
        super(layout);
        pages = new Pages(memoryBytes);
        // Thousands of columns would otherwise fill the heap with descriptions of blocks.
        long heapBytes = Math.max(256 << 10, memoryBytes / 8);
        blocksMax =
                Math.clamp(
                        heapBytes / (Lane.HEAP_BYTES * (3L * layout.stored().length + 4)),
                        1,
                        BLOCKS_MAX - 1);
    }

    /** Adds a block; returns false if the store is full. The first block always fits. */
    public boolean add(byte[] bytes, int offset) {
        int total = rows + RowBytes.getInt(bytes, offset);
        if (total > RowIndex.ROWS_MAX
                || blocks == blocksMax
                || !pages.reserve((long) total * RowIndex.ROW_BYTES)) {
            return false;
        }
        InterleavedBlock block = new InterleavedBlock(new ParsedBlock(this, bytes, offset));
        long address = pages.allocate(block.length());
        if (address < 0) {
            return false;
        }
        if (++blocks == ends.length) {
            addresses = Arrays.copyOf(addresses, 2 * blocks);
            strides = Arrays.copyOf(strides, 2 * blocks);
            ends = Arrays.copyOf(ends, 2 * blocks);
        }
        addresses[blocks] = address;
        strides[blocks] = block.stride();
        ends[blocks] = total;
        pages.region()
                .ifPresentOrElse(
                        it -> block.write(blocks, it, (int) address),
                        () -> block.write(blocks, pages.buffer(address), Pages.offset(address)));
        rows = total;
        return true;
    }

    /** Returns the number of the last block. */
    public int blocks() {
        return blocks;
    }

    public int rows() {
        return rows;
    }

    public int rows(int block) {
        return ends[block] - ends[block - 1];
    }

    /** Returns the zero-based position of a row among all rows. */
    public int position(int row) {
        return ends[block(row) - 1] + index(row);
    }

    /** Loads up to {@link #CACHED_ROWS} rows into the CPU cache, with overlapping misses. */
    public void prefetch(int[] selected, int count) {
        for (int i = 0; i < count; i++) {
            int block = block(selected[i]);
            prefetched[i] = addresses[block] + (long) index(selected[i]) * strides[block];
        }
        pages.prefetch(prefetched, blocks == 0 ? 0 : count, strides[blocks] + Long.BYTES);
    }

    @Override
    public void close() {
        pages.close();
    }
}
