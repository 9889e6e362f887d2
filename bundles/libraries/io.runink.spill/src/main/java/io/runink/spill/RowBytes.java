package io.runink.spill;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.apache.arrow.memory.ArrowBuf;

/** A growable byte buffer, reused from row to row. */
public final class RowBytes {

    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final VarHandle BIG_ENDIAN_LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private byte[] bytes = new byte[256];
    private int length;

    /** Returns the backing array. */
    public byte[] array() {
        return bytes;
    }

    /** Returns the number of valid bytes. */
    public int length() {
        return length;
    }

    /** Empties the buffer. */
    public void clear() {
        length = 0;
    }

    /** Extends the length by a number of bytes and returns their offset. */
    public int grow(int more) {
        int from = length;
        if (bytes.length - length < more) {
            long twice = Math.min(2L * bytes.length, Integer.MAX_VALUE - 8);
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(length, more), (int) twice));
        }
        length += more;
        return from;
    }

    /** Discards the bytes after the given length. */
    public void truncate(int to) {
        length = to;
    }

    /** Appends a byte. */
    public void put(int value) {
        int at = grow(1);
        bytes[at] = (byte) value;
    }

    /** Appends a little-endian int. */
    public void putInt(int value) {
        int at = grow(4);
        INT.set(bytes, at, value);
    }

    /** Appends a little-endian long. */
    public void putLong(long value) {
        int at = grow(8);
        LONG.set(bytes, at, value);
    }

    /** Appends a big-endian long. */
    public void putBigEndian(long value) {
        int at = grow(8);
        BIG_ENDIAN_LONG.set(bytes, at, value);
    }

    /** Appends a range of an array. */
    public void put(byte[] from, int offset, int count) {
        int at = grow(count);
        System.arraycopy(from, offset, bytes, at, count);
    }

    /** Appends a range of an Arrow buffer. */
    public void put(ArrowBuf from, long index, int count) {
        int at = grow(count);
        from.getBytes(index, bytes, at, count);
    }

    /** Reads a little-endian int. */
    public static int getInt(byte[] from, int offset) {
        return (int) INT.get(from, offset);
    }

    /** Reads a little-endian long. */
    public static long getLong(byte[] from, int offset) {
        return (long) LONG.get(from, offset);
    }

    /** Reads a big-endian long. */
    public static long getBigEndian(byte[] from, int offset) {
        return (long) BIG_ENDIAN_LONG.get(from, offset);
    }

    /** Writes a little-endian int. */
    static void setInt(byte[] into, int offset, int value) {
        INT.set(into, offset, value);
    }

    /** Writes a little-endian long. */
    public static void setLong(byte[] into, int offset, long value) {
        LONG.set(into, offset, value);
    }
}
