package io.runink.duckdb;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.RuninkException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.BaseFixedWidthVector;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float8Vector;
import org.jspecify.annotations.Nullable;

/**
 * Copies a result column to an Arrow column of a contract's type. Values pass through arrays, whose
 * loops are fast with either JIT compiler. The slots of nulls are undefined in DuckDB, and stay
 * zero in Arrow.
 */
@SuppressWarnings("restricted")
final class ChunkReader {

    /** The range of days with four-digit years. */
    private static final long DAY_MIN = -719_528;

    private static final long DAY_END = 2_932_897;
    private static final long MICROS_A_DAY = 86_400_000_000L;

    /** The most decimal digits that always fit in a long. */
    private static final int LONG_DIGITS = 18;

    /** DuckDB stores strings up to this length inline. */
    static final int INLINE_MAX = 12;

    /** The size of a string's header, and of the widest numbers. */
    static final int WIDE_BYTES = 16;

    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;
    private static final ValueLayout.OfByte BYTE = ValueLayout.JAVA_BYTE;

    private static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

    private final MemorySegment data;
    private final long[] validity;
    private final ResultType type;
    private final int rows;

    /** Creates a reader, which is valid as long as the vector's chunk. */
    ChunkReader(MemorySegment vector, ResultType type, int rows) {
        this.type = type;
        this.rows = rows;
        this.data =
                NativeLibrary.pointer("vector_get_data", vector)
                        .reinterpret((long) type.bytes() * rows);
        this.validity = new long[(rows + 63) / 64];
        MemorySegment bits = NativeLibrary.pointer("vector_get_validity", vector);
        if (bits.address() == 0) {
            Arrays.fill(validity, -1);
        } else {
            MemorySegment.copy(MEMORY, LONG, bits.address(), validity, 0, validity.length);
        }
    }

    /** Returns a string as UTF-8, or null. */
    byte @Nullable [] utf8(int row) {
        if (!present(row)) {
            return null;
        }
        long at = (long) row * WIDE_BYTES;
        int length = data.get(INT, at);
        return (length <= INLINE_MAX
                        ? data.asSlice(at + Integer.BYTES, length)
                        : MEMORY.asSlice(data.get(LONG, at + Long.BYTES), length))
                .toArray(BYTE);
    }

    private boolean present(int row) {
        return ((validity[row >> 6] >>> row) & 1) != 0;
    }

    /**
     * Appends the values to a column that is allocated for them, except for the bytes of strings.
     *
     * @param at the number of rows in the column
     * @return the size of the strings that were appended
     */
    long append(Field field, FieldVector into, int at) {
        ArrowBuf bits = into.getValidityBuffer();
        for (int row = 0; row < rows; ) {
            int shift = (at + row) & 7;
            int count = Math.min(Math.min(8 - shift, 64 - (row & 63)), rows - row);
            long value = ((validity[row >> 6] >>> row) & ((1 << count) - 1)) << shift;
            int index = (at + row) >> 3;
            bits.setByte(index, (int) (bits.getByte(index) | value));
            row += count;
        }
        switch (into) {
            case BaseVariableWidthVector texts -> {
                return texts(texts, at);
            }
            case BitVector truths -> {
                for (int row = 0; row < rows; row++) {
                    if (present(row)) {
                        truths.set(at + row, data.get(BYTE, row));
                    }
                }
            }
            case DecimalVector decimals -> decimals(field, decimals, at);
            case Float8Vector reals when type.id() == ResultType.Id.FLOAT -> {
                for (int row = 0; row < rows; row++) {
                    if (present(row)) {
                        reals.set(at + row, data.getAtIndex(ValueLayout.JAVA_FLOAT, row));
                    }
                }
            }
            default -> fixed(field, (BaseFixedWidthVector) into, at);
        }
        return 0;
    }

    private void fixed(Field field, BaseFixedWidthVector into, int at) {
        long[] values = longs();
        if (values == null) {
            throw beyond(field);
        }
        int width = into.getTypeWidth();
        boolean fit =
                switch (field.type().kind()) {
                    case DATE -> scale(values, DAY_MIN, DAY_END - 1, 1);
                    case TIME -> scale(values, 0, MICROS_A_DAY - 1, 1);
                    // This also rejects infinities, which DuckDB stores as the extreme values.
                    case TIMESTAMP ->
                            scale(
                                    values,
                                    DAY_MIN * MICROS_A_DAY,
                                    DAY_END * MICROS_A_DAY - 1,
                                    type.micros());
                    default -> {
                        long max = Long.MAX_VALUE >> (Long.SIZE - Byte.SIZE * width);
                        yield scale(values, -max - 1, max, 1);
                    }
                };
        if (!fit) {
            throw beyond(field);
        }
        ArrowBuf to = into.getDataBuffer();
        if (width == Long.BYTES) {
            copy(values, to, (long) at * width);
            return;
        }
        for (int row = 0; row < rows; row++) {
            long offset = (long) (at + row) * width;
            switch (width) {
                case Integer.BYTES -> to.setInt(offset, (int) values[row]);
                case Short.BYTES -> to.setShort(offset, (int) values[row]);
                default -> to.setByte(offset, (int) values[row]);
            }
        }
    }

    private static void copy(long[] values, ArrowBuf to, long offset) {
        MemorySegment.copy(
                values,
                0,
                MEMORY.asSlice(to.memoryAddress(), to.capacity()),
                LONG,
                offset,
                values.length);
    }

    /** Multiplies the values by a factor; returns false if a product is out of a range around 0. */
    private static boolean scale(long[] values, long min, long max, long factor) {
        long low = min / factor;
        long high = max / factor;
        for (int row = 0; row < values.length; row++) {
            if (values[row] < low || values[row] > high) {
                return false;
            }
            values[row] *= factor;
        }
        return true;
    }

    /**
     * Returns the integers, or the bits of floats, with 0 for nulls; null if one exceeds a long.
     */
    private long @Nullable [] longs() {
        int bytes = type.bytes();
        long[] values = bytes == Long.BYTES ? data.toArray(LONG) : new long[rows];
        if (bytes == WIDE_BYTES) {
            long[] words = data.toArray(LONG);
            for (int row = 0; row < rows; row++) {
                values[row] = words[2 * row];
                if (words[2 * row + 1] != (values[row] >> 63) && present(row)) {
                    return null;
                }
            }
        } else if (bytes == Integer.BYTES) {
            int[] ints = data.toArray(INT);
            for (int row = 0; row < rows; row++) {
                values[row] = ints[row];
            }
        } else if (bytes < Integer.BYTES) {
            for (int row = 0; row < rows; row++) {
                values[row] =
                        bytes == 1
                                ? data.get(BYTE, row)
                                : data.getAtIndex(ValueLayout.JAVA_SHORT, row);
            }
        }
        boolean unsigned = type.unsigned();
        long mask = unsigned && bytes < Long.BYTES ? (1L << (Byte.SIZE * bytes)) - 1 : -1;
        for (int row = 0; row < rows; row++) {
            values[row] = present(row) ? values[row] & mask : 0;
            if (unsigned && values[row] < 0) {
                return null;
            }
        }
        return values;
    }

    private void decimals(Field field, DecimalVector into, int at) {
        DataType wanted = field.type();
        int shift = wanted.scale() - type.scale();
        long max = power(Math.min(wanted.precision(), LONG_DIGITS)) - 1;
        long[] values = shift > LONG_DIGITS ? null : longs();
        if (values != null && scale(values, -max, max, power(shift))) {
            long[] words = new long[2 * rows];
            for (int row = 0; row < rows; row++) {
                words[2 * row] = values[row];
                words[2 * row + 1] = values[row] >> 63;
            }
            copy(words, into.getDataBuffer(), (long) at * WIDE_BYTES);
            return;
        }
        for (int row = 0; row < rows; row++) {
            if (present(row)) {
                BigDecimal value =
                        new BigDecimal(whole(row), type.scale()).setScale(wanted.scale());
                if (value.precision() > wanted.precision()) {
                    throw beyond(field);
                }
                into.set(at + row, value);
            }
        }
    }

    private static long power(int exponent) {
        return BigInteger.TEN.pow(exponent).longValueExact();
    }

    private BigInteger whole(int row) {
        byte[] bigEndian = new byte[type.bytes()];
        for (int i = 0; i < bigEndian.length; i++) {
            bigEndian[i] = data.get(BYTE, (row + 1L) * bigEndian.length - 1 - i);
        }
        return type.unsigned() ? new BigInteger(1, bigEndian) : new BigInteger(bigEndian);
    }

    private static RuninkException beyond(Field field) {
        return DuckError.VALUE.says(
                "column '" + field.name() + "' has a value outside the range of " + field.type());
    }

    /** A header is a length and either twelve bytes, or four bytes and the address of all. */
    private long texts(BaseVariableWidthVector into, int at) {
        long[] headers = data.toArray(LONG);
        long bytes = 0;
        for (int row = 0; row < rows; row++) {
            bytes += present(row) ? (int) headers[2 * row] : 0;
        }
        ArrowBuf offsets = into.getOffsetBuffer();
        int end = offsets.getInt(at * 4L);
        // Inline strings are written with their padding, which the next string overwrites.
        long needed = end + bytes + INLINE_MAX;
        if (needed > into.getDataBuffer().capacity()) {
            into.reallocDataBuffer(Math.max(needed, 2L * end));
        }
        ArrowBuf to = into.getDataBuffer();
        int[] ends = new int[rows];
        for (int row = 0; row < rows; row++) {
            int length = present(row) ? (int) headers[2 * row] : 0;
            if (length > INLINE_MAX) {
                MemorySegment.copy(
                        MEMORY, headers[2 * row + 1], MEMORY, to.memoryAddress() + end, length);
            } else if (length > 0) {
                to.setInt(end, (int) (headers[2 * row] >>> Integer.SIZE));
                to.setLong(end + 4L, headers[2 * row + 1]);
            }
            end += length;
            ends[row] = end;
        }
        MemorySegment.copy(
                ends,
                0,
                MEMORY.asSlice(offsets.memoryAddress(), offsets.capacity()),
                INT,
                (at + 1) * 4L,
                rows);
        into.setLastSet(at + rows - 1);
        return bytes;
    }
}
