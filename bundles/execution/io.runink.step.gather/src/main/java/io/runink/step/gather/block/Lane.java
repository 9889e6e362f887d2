package io.runink.step.gather.block;

import io.runink.spill.RowBytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * One number for each row of a set of blocks. A block stores the minimum, and each number's
 * distance from it in as few bytes as the largest needs (frame-of-reference encoding). Any number
 * can therefore be read without decoding the others.
 */
final class Lane {

    /** The heap memory for each block. */
    static final int HEAP_BYTES = 20;

    /** In place of a width: the number of a row is its own offset. */
    static final int OFFSET = 9;

    private static final long[] MASKS =
            LongStream.rangeClosed(0, 8).map(it -> it == 8 ? -1 : (1L << (8 * it)) - 1).toArray();
    private static final ByteBuffer ZEROS =
            ByteBuffer.allocateDirect(BlockLayout.PADDING).order(ByteOrder.LITTLE_ENDIAN);

    private ByteBuffer[] pages = {ZEROS};

    /** Two words for each block: the minimum, and then the offset, stride and width. */
    private long[] frames;

    private boolean zero = true;

    /** Whether all rows so far have had one number, such as the index of their source. */
    private boolean constant = true;

    /** The buffer that contains all blocks, if any. Loops over it need fewer checks. */
    private @Nullable ByteBuffer common = ZEROS;

    /** Creates a lane that has only the number of {@link Blocks#NONE}. */
    Lane(long none) {
        frames = new long[] {none, 0};
    }

    /** Appends a range of numbers to a block. */
    static void write(long[] numbers, int from, int to, RowBytes block) {
        long least = numbers[from];
        long most = least;
        for (int i = from; i < to; i++) {
            least = Math.min(least, numbers[i]);
            most = Math.max(most, numbers[i]);
        }
        int width = Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(most - least), Byte.SIZE);
        block.putLong(least);
        block.put(width);
        if (width > 0) {
            int at = block.grow((to - from) * width + Long.BYTES);
            byte[] bytes = block.array();
            for (int i = from; i < to; i++, at += width) {
                RowBytes.setLong(bytes, at, numbers[i] - least);
            }
            block.truncate(at);
        }
    }

    /** Appends a number that all rows of a block have. */
    static void write(long constant, RowBytes block) {
        block.putLong(constant);
        block.put(0);
    }

    /** Returns the mask of the low bytes of a word. */
    static long mask(int bytes) {
        return MASKS[bytes];
    }

    /**
     * Registers the numbers of a block.
     *
     * @param stride the distance from one row's number to the next, below 2²⁴
     */
    @SuppressWarnings("ReferenceEquality")
    void set(int block, ByteBuffer page, long least, int at, int stride, int width) {
        if (block >= pages.length) {
            pages = Arrays.copyOf(pages, 2 * block);
            frames = Arrays.copyOf(frames, 4 * block);
        }
        constant &= width == 0 && (block == 1 ? pages.length == 2 : least == frames[2]);
        pages[block] = page;
        common = pages.length == 2 || page == common ? page : null;
        frames[2 * block] = least;
        frames[2 * block + 1] = ((long) at << Integer.SIZE) | ((long) stride << Byte.SIZE) | width;
        zero &= width == 0 && least == 0;
    }

    /** Returns whether all blocks so far have had only zeros. */
    boolean zero() {
        return zero;
    }

    ByteBuffer page(int row) {
        return common != null ? common : pages[Blocks.block(row)];
    }

    private static int stride(long frame) {
        return (int) frame >>> Byte.SIZE;
    }

    private static int offset(long frame, int row) {
        return (int) (frame >>> Integer.SIZE) + Blocks.index(row) * stride(frame);
    }

    long get(int row) {
        return get(page(row), frames, row);
    }

    private static long get(ByteBuffer page, long[] frames, int row) {
        int block = Blocks.block(row);
        long frame = frames[2 * block + 1];
        int width = (byte) frame;
        int at = offset(frame, row);
        return width == OFFSET ? at : frames[2 * block] + (page.getLong(at) & MASKS[width]);
    }

    /** Reads the numbers of selected rows. */
    void gather(Selection rows, long[] into) {
        if (constant && !rows.gaps()) {
            Arrays.fill(into, 0, rows.count(), frames[2]);
            return;
        }
        if (rows.consecutive() && (byte) frames[2 * Blocks.block(rows.get(0)) + 1] != OFFSET) {
            read(rows.get(0), rows.count(), into);
            return;
        }
        if (common != null) {
            gather(common, rows.rows(), rows.from(), rows.count(), into);
            return;
        }
        for (int i = 0; i < rows.count(); i++) {
            into[i] = get(rows.get(i));
        }
    }

    private void gather(ByteBuffer page, int[] rows, int from, int count, long[] into) {
        long[] all = frames;
        for (int i = 0; i < count; i++) {
            into[i] = get(page, all, rows[from + i]);
        }
    }

    /** Reads the numbers of consecutive rows, unless they are offsets. */
    void read(int first, int count, long[] into) {
        int block = Blocks.block(first);
        ByteBuffer page = pages[block];
        long least = frames[2 * block];
        long frame = frames[2 * block + 1];
        long mask = MASKS[(byte) frame];
        int stride = stride(frame);
        for (int i = 0, at = offset(frame, first); i < count; i++, at += stride) {
            into[i] = least + (page.getLong(at) & mask);
        }
    }
}
