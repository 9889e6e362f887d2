package io.runink.step.gather.block;

import io.runink.spill.ColumnReader;
import io.runink.spill.RowCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.FieldVector;

/** Copies selected rows of a column to the end of a vector. */
final class VectorWriter {

    private static final int WORDWISE_MAX = 64;

    private final long[] low = new long[Blocks.CACHED_ROWS];
    private final long[] high = new long[Blocks.CACHED_ROWS];
    private final int[] ints = new int[Blocks.CACHED_ROWS];

    /** Writes rows from an index on. Earlier rows that were not written are null. */
    void append(BlockColumn column, Selection rows, FieldVector vector, int at) {
        int count = rows.count();
        while (vector.getValueCapacity() < at + count) {
            if (vector instanceof BaseVariableWidthVector strings) {
                strings.reallocValidityAndOffsetBuffers();
            } else {
                vector.reAlloc();
            }
        }
        ByteBuffer validity = ColumnReader.view(vector.getValidityBuffer());
        if (column.nulls().zero() && !rows.gaps()) {
            setAll(validity, at, at + count);
        } else {
            column.nulls().gather(rows, low);
            if (!setBits(validity, at, count, 1)) {
                return;
            }
        }
        column.low().gather(rows, low);
        if (vector instanceof BaseVariableWidthVector strings) {
            column.high().gather(rows, high);
            appendStrings(column.low(), rows, strings, at);
            return;
        }
        ByteBuffer data = ColumnReader.view(vector.getDataBuffer());
        switch (column.width()) {
            case BlockLayout.WIDE -> {
                if (column.high().zero()) {
                    Arrays.fill(high, 0, count, 0);
                } else {
                    column.high().gather(rows, high);
                }
                putDecimals(data, at, count);
            }
            case Long.BYTES -> data.asLongBuffer().put(at, low, 0, count);
            case Integer.BYTES -> putInts(data, at, count);
            case RowCodec.BIT -> setBits(data, at, count, 0);
            default -> putSmall(data, column.width(), at, count);
        }
    }

    private static void setAll(ByteBuffer bits, int from, int to) {
        int row = from;
        while (row < to) {
            if ((row & 7) == 0 && to - row >= Long.SIZE) {
                bits.putLong(row >>> 3, -1);
                row += Long.SIZE;
            } else {
                or(bits, row, (1 << Math.min(Byte.SIZE, to - row)) - 1);
                row = (row | 7) + 1;
            }
        }
    }

    /** Returns whether any bit was set. */
    private boolean setBits(ByteBuffer bits, int at, int count, int inverted) {
        int any = 0;
        for (int i = 0; i < count; i++) {
            int bit = (int) low[i] ^ inverted;
            or(bits, at + i, bit);
            any |= bit;
        }
        return any != 0;
    }

    private static void or(ByteBuffer bits, int row, int value) {
        bits.put(row >>> 3, (byte) (bits.get(row >>> 3) | (value << (row & 7))));
    }

    private void putDecimals(ByteBuffer data, int at, int count) {
        for (int i = 0; i < count; i++) {
            data.putLong((at + i) * BlockLayout.WIDE, low[i]);
            data.putLong((at + i) * BlockLayout.WIDE + Long.BYTES, high[i] + (low[i] >> 63));
        }
    }

    private void putInts(ByteBuffer data, int at, int count) {
        for (int i = 0; i < count; i++) {
            ints[i] = (int) low[i];
        }
        data.asIntBuffer().put(at, ints, 0, count);
    }

    private void putSmall(ByteBuffer data, int width, int at, int count) {
        for (int i = 0; i < count; i++) {
            if (width == Byte.BYTES) {
                data.put(at + i, (byte) low[i]);
            } else {
                data.putShort((at + i) * Short.BYTES, (short) low[i]);
            }
        }
    }

    private void appendStrings(
            Lane offsets, Selection rows, BaseVariableWidthVector vector, int at) {
        int count = rows.count();

        if (vector.getLastSet() < at - 1) {
            vector.fillEmpties(at);
        }
        int start = vector.getOffsetBuffer().getInt(4L * at);
        int end = computeEnds(start, count);
        if (end > vector.getDataBuffer().capacity()) {
            vector.reallocDataBuffer(end);
        }
        ColumnReader.view(vector.getOffsetBuffer()).asIntBuffer().put(at + 1, ints, 0, count);
        vector.setLastSet(at + count - 1);
        ByteBuffer data = ColumnReader.view(vector.getDataBuffer());
        if (rows.consecutive() && low[count - 1] + high[count - 1] - low[0] == end - start) {
            data.put(start, offsets.page(rows.get(0)), (int) low[0], end - start);
        } else {
            copyStrings(offsets, rows, data, start, end);
        }
    }

    private int computeEnds(int start, int count) {
        int end = start;
        for (int i = 0; i < count; i++) {
            end += (int) high[i];
            ints[i] = end;
        }
        return end;
    }

    private void copyStrings(Lane offsets, Selection rows, ByteBuffer data, int start, int end) {
        int at = start;
        for (int i = 0; i < rows.count(); i++) {
            ByteBuffer page = offsets.page(rows.get(i));
            int from = (int) low[i];
            // A few words are much faster than a call. Later values overwrite the excess.
            if (ints[i] - at <= BlockLayout.PADDING && at + BlockLayout.PADDING <= end) {
                data.putLong(at, page.getLong(from));
                data.putLong(at + Long.BYTES, page.getLong(from + Long.BYTES));
            } else if (ints[i] - at <= WORDWISE_MAX && ints[i] + Long.BYTES <= end) {
                for (int done = 0; done < ints[i] - at; done += Long.BYTES) {
                    data.putLong(at + done, page.getLong(from + done));
                }
            } else {
                data.put(at, page, from, ints[i] - at);
            }
            at = ints[i];
        }
    }
}
