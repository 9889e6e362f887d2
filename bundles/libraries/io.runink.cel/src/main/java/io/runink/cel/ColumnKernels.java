package io.runink.cel;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.BaseFixedWidthVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.VarCharVector;

/** Evaluates tests on whole columns. Results are as for {@link Vectorized.Kernel}. */
final class ColumnKernels {

    private ColumnKernels() {}

    static byte[] present(FieldVector column, int rows, boolean present) {
        byte[] result = expand(column.getValidityBuffer(), rows);
        for (int row = 0; !present && row < rows; row++) {
            result[row] ^= Vectorized.TRUE;
        }
        return result;
    }

    static byte[] bits(FieldVector column, int rows) {
        return known(column, expand(column.getDataBuffer(), rows));
    }

    static byte[] equal(VarCharVector column, int rows, byte[] utf8) {
        ByteBuffer offsets = bytes(column.getOffsetBuffer(), (rows + 1) * Integer.BYTES);
        ByteBuffer data = bytes(column.getDataBuffer(), offsets.getInt(rows * Integer.BYTES));
        byte[] result = new byte[rows];
        for (int row = 0; row < rows; row++) {
            int start = offsets.getInt(row * Integer.BYTES);
            if (offsets.getInt((row + 1) * Integer.BYTES) - start == utf8.length) {
                int at = 0;
                while (at < utf8.length && data.get(start + at) == utf8[at]) {
                    at++;
                }
                result[row] = at == utf8.length ? Vectorized.TRUE : Vectorized.FALSE;
            }
        }
        return known(column, result);
    }

    /**
     * Tests whether values are in an inclusive range. Decimals are unscaled and limited to the
     * range of a long, dates are days, times are microseconds, and floats are their {@link
     * #ordinal}.
     */
    static byte[] within(FieldVector column, int rows, long least, long most) {
        int width = ((BaseFixedWidthVector) column).getTypeWidth();
        boolean floats = column instanceof Float4Vector || column instanceof Float8Vector;
        ByteBuffer data = bytes(column.getDataBuffer(), rows * width);
        byte[] result = new byte[rows];
        for (int row = 0; row < rows; row++) {
            int at = row * width;
            long value =
                    floats
                            ? ordinal(width == Float.BYTES ? data.getFloat(at) : data.getDouble(at))
                            : integer(data, width, at);
            result[row] = value >= least && value <= most ? Vectorized.TRUE : Vectorized.FALSE;
        }
        return known(column, result);
    }

    /** Returns an integer that is ordered like a float, and the same for both zeros. */
    static long ordinal(double value) {
        long bits = Double.doubleToRawLongBits(value);
        return bits < 0 ? -(bits & Long.MAX_VALUE) : bits;
    }

    private static long integer(ByteBuffer data, int width, int at) {
        return switch (width) {
            case Byte.BYTES -> data.get(at);
            case Short.BYTES -> data.getShort(at);
            case Integer.BYTES -> data.getInt(at);
            case Long.BYTES -> data.getLong(at);
            default -> {
                long low = data.getLong(at);
                long high = data.getLong(at + Long.BYTES);
                yield high == low >> 63 ? low : (high >> 63) ^ Long.MAX_VALUE;
            }
        };
    }

    /** Makes the result unknown where the column is null. */
    private static byte[] known(FieldVector column, byte[] result) {
        if (column.getNullCount() > 0) {
            byte[] present = expand(column.getValidityBuffer(), result.length);
            for (int row = 0; row < result.length; row++) {
                result[row] = present[row] == Vectorized.TRUE ? result[row] : Vectorized.UNKNOWN;
            }
        }
        return result;
    }

    private static byte[] expand(ArrowBuf bitmap, int rows) {
        ByteBuffer bits = bytes(bitmap, (rows + 7) >>> 3);
        byte[] result = new byte[rows];
        for (int row = 0; row < rows; row++) {
            result[row] = (byte) (((bits.get(row >>> 3) >> (row & 7)) & 1) * Vectorized.TRUE);
        }
        return result;
    }

    private static ByteBuffer bytes(ArrowBuf buffer, int count) {
        return buffer.nioBuffer(0, count).order(ByteOrder.LITTLE_ENDIAN);
    }
}
