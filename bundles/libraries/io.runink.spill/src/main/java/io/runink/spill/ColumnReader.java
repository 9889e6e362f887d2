package io.runink.spill;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.BaseFixedWidthVector;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.FieldVector;

/**
 * Reads values from the buffers of a vector. Arrow's accessors check the buffer's reference count
 * for every value, which costs more than the read. A reader checks only bounds, so it must be bound
 * again after the vector is reallocated or a value is set to null, and must not be used after the
 * vector is closed.
 */
public final class ColumnReader {

    static final ByteBuffer EMPTY = ByteBuffer.allocateDirect(0);

    private ByteBuffer validity = EMPTY;
    private ByteBuffer offsets = EMPTY;
    private ByteBuffer data = EMPTY;
    private int width;

    /** The number of leading rows that are known to have values. */
    private int valid;

    /** Returns a little-endian view of a whole buffer. */
    public static ByteBuffer view(ArrowBuf buffer) {
        int bytes = (int) Math.min(buffer.capacity(), Integer.MAX_VALUE);
        return bytes == 0 ? EMPTY : buffer.nioBuffer(0, bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Sets the vector for subsequent reads. Its values must not be nested. */
    public void bind(FieldVector vector) {
        validity = view(vector.getValidityBuffer());
        data = view(vector.getDataBuffer());
        offsets =
                vector instanceof BaseVariableWidthVector ? view(vector.getOffsetBuffer()) : EMPTY;
        width = vector instanceof BaseFixedWidthVector fixed ? fixed.getTypeWidth() : 0;
        valid = vector.getNullCount() == 0 ? vector.getValueCount() : 0;
    }

    /** Returns whether a value is null. */
    public boolean isNull(int row) {
        return row >= valid && (validity.get(row >>> 3) & (1 << (row & 7))) == 0;
    }

    /** Returns a value of up to 64 bits with its sign extended, or the low word of a decimal. */
    public long low(int row) {
        return switch (width) {
            case 1 -> data.get(row);
            case 2 -> data.getShort(row * 2);
            case 4 -> data.getInt(row * 4);
            default -> data.getLong(row * width);
        };
    }

    /** Returns bits 64 to 127 of an integer or decimal. */
    public long high(int row) {
        return width == 16 ? data.getLong(row * 16 + 8) : low(row) >> 63;
    }

    /** Returns a float of either width. */
    public double real(int row) {
        return width == 4 ? data.getFloat(row * 4) : data.getDouble(row * 8);
    }

    /** Returns a boolean as 0 or 1. */
    int bit(int row) {
        return (data.get(row >>> 3) >>> (row & 7)) & 1;
    }

    /** Returns the length of a string or binary value. */
    int length(int row) {
        return offsets.getInt(row * 4 + 4) - offsets.getInt(row * 4);
    }

    /** Copies a string or binary value of the given {@link #length}. */
    void copy(int row, int length, byte[] into, int at) {
        data.get(offsets.getInt(row * 4), into, at, length);
    }
}
