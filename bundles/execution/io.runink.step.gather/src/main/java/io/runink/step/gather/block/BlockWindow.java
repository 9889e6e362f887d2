package io.runink.step.gather.block;

import io.runink.spill.OffHeapArray;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Holds the current block of each of several streams. */
public final class BlockWindow extends Blocks {

    private @Nullable OffHeapArray memory;
    private ByteBuffer page = ByteBuffer.allocate(0);

    public BlockWindow(BlockLayout layout) {
        super(layout);
    }

    /**
     * Ensures capacity for blocks of a total size. If it must grow, the loaded ones become invalid.
     */
    void reserve(int bytes) {
        if (page.capacity() < bytes) {
            close();
            // The blocks of a stream vary slightly in size.
            memory = new OffHeapArray(bytes + bytes / 8L);
            page = memory.buffer();
        }
    }

    /** Replaces block 1, which must be the only one, and returns the number of its rows. */
    public int load(byte[] bytes, int offset, int length) {
        reserve(length);
        return load(1, 0, bytes, offset, length);
    }

    /**
     * Replaces a block at a position in the reserved memory, and returns the number of its rows.
     */
    int load(int block, int position, byte[] bytes, int offset, int length) {
        page.put(position, bytes, offset, length);
        int shift = position - offset;
        ParsedBlock parsed = new ParsedBlock(this, bytes, offset);
        for (ParsedBlock.Numbers it : parsed.numbers) {
            it.lane().set(block, page, it.least(), it.at() + shift, it.width(), it.width());
        }
        for (ParsedBlock.Strings strings : parsed.strings) {
            ParsedBlock.Numbers it = strings.starts();
            it.lane()
                    .set(
                            block,
                            page,
                            (long) strings.at() + shift,
                            it.at() + shift,
                            it.width(),
                            it.width());
        }
        return parsed.rows;
    }

    @Override
    public void close() {
        if (memory != null) {
            memory.close();
        }
    }
}
