package io.runink.json.rows;

import java.util.Arrays;

/** The UTF-8 bytes of one value, either in an internal buffer or in a range of another array. */
public final class ValueBytes implements Utf8Buffer {

    /** An internal buffer larger than this is released before the next value. */
    private static final int KEPT_MAX = 1 << 20;

    private byte[] own = new byte[64];
    private byte[] bytes = own;
    private int start;
    private int length;

    /** Returns the backing array, which may also contain other data. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns the offset of the value in the backing array. */
    public int start() {
        return start;
    }

    /** Returns the length of the value in bytes. */
    public int length() {
        return length;
    }

    /** Starts an empty value in the internal buffer. */
    void clear() {
        if (own.length > KEPT_MAX) {
            own = new byte[64];
        }
        bytes = own;
        start = 0;
        length = 0;
    }

    /** Points to a range of another array, without copying it. */
    void refer(byte[] array, int from, int count) {
        clear();
        bytes = array;
        start = from;
        length = count;
    }

    @Override
    public void put(byte value) {
        reserve(1);
        own[length++] = value;
    }

    @Override
    public void put(byte[] from, int offset, int count) {
        reserve(count);
        System.arraycopy(from, offset, own, length, count);
        length += count;
    }

    /** Appends ASCII characters. */
    void put(char[] text, int offset, int count) {
        reserve(count);
        for (int i = offset; i < offset + count; i++) {
            own[length++] = (byte) text[i];
        }
    }

    private void reserve(int more) {
        if (length + more > own.length) {
            // Grow by 50%, because doubling a 16 MiB buffer would waste memory.
            own = Arrays.copyOf(own, Math.max(length + more, own.length + (own.length >> 1)));
            bytes = own;
        }
    }
}
