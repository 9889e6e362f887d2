package io.runink.step.gather.block;

import io.runink.spill.RowBytes;
import io.runink.step.gather.block.ParsedBlock.Numbers;
import io.runink.step.gather.block.ParsedBlock.Strings;
import java.nio.ByteBuffer;

/**
 * A block rearranged for random access: the values of a row are adjacent, at fixed offsets. Reading
 * a row then takes one cache miss instead of one for each column, and operators still process one
 * column at a time. Strings whose lengths differ widely follow the rows.
 */
final class InterleavedBlock {

    /** A longer string fills whole cache lines. */
    private static final int INLINE_BYTES_MAX = 128;

    private final ParsedBlock source;
    private int stride;
    private int separateBytes;

    InterleavedBlock(ParsedBlock source) {
        this.source = source;
        for (Numbers numbers : source.numbers) {
            stride += numbers.width();
        }
        for (Strings strings : source.strings) {
            stride += inline(strings) ? strings.longest() : strings.starts().width();
            separateBytes += inline(strings) ? 0 : strings.total();
        }
    }

    /** Each row can hold the longest string, which must take at most about twice the space. */
    private boolean inline(Strings strings) {
        return strings.longest()
                <= Math.min(INLINE_BYTES_MAX, 2L * strings.total() / source.rows + Integer.BYTES);
    }

    int stride() {
        return stride;
    }

    int length() {
        return source.rows * stride + separateBytes + BlockLayout.PADDING;
    }

    /** Writes the block, and registers it with its lanes. */
    void write(int block, ByteBuffer page, int offset) {
        byte[] rows = new byte[source.rows * stride + Long.BYTES];
        int field = 0;
        for (Numbers it : source.numbers) {
            it.lane().set(block, page, it.least(), offset + field, stride, it.width());
            field += copy(it, rows, field);
        }
        int separate = offset + source.rows * stride;
        for (Strings it : source.strings) {
            Numbers starts = it.starts();
            if (inline(it)) {
                starts.lane().set(block, page, 0, offset + field, stride, Lane.OFFSET);
                field += copy(it, rows, field);
            } else {
                starts.lane().set(block, page, separate, offset + field, stride, starts.width());
                field += copy(starts, rows, field);
                page.put(separate, source.bytes, it.at(), it.total());
                separate += it.total();
            }
        }
        page.put(offset, rows, 0, source.rows * stride);
    }

    /** Fills a field of all rows, and returns its width. */
    private int copy(Numbers numbers, byte[] rows, int field) {
        int count = numbers.width() == 0 ? 0 : source.rows;
        for (int row = 0; row < count; row++) {
            merge(rows, row * stride + field, numbers.distance(source.bytes, row));
        }
        return numbers.width();
    }

    private int copy(Strings strings, byte[] rows, int field) {
        int from = strings.at();
        for (int row = 0; row < source.rows; row++) {
            int length =
                    (int)
                            (strings.lengths().least()
                                    + strings.lengths().distance(source.bytes, row));
            int at = row * stride + field;
            if (length <= Long.BYTES) {
                merge(rows, at, RowBytes.getLong(source.bytes, from) & Lane.mask(length));
            } else {
                System.arraycopy(source.bytes, from, rows, at, length);
            }
            from += length;
        }
        return strings.longest();
    }

    /** A word can extend into the next row, whose bytes must remain. */
    private static void merge(byte[] rows, int at, long word) {
        RowBytes.setLong(rows, at, RowBytes.getLong(rows, at) | word);
    }
}
