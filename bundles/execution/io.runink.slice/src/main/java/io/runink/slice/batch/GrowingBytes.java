package io.runink.slice.batch;

import io.runink.json.rows.Utf8Buffer;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A growable, reusable byte buffer. */
public final class GrowingBytes implements Utf8Buffer {

    /** Arrays double up to this size, then grow as needed: the old and new array must both fit. */
    private static final int DOUBLED_MAX = 4 << 20;

    /** Longer strings are encoded in chunks. */
    private static final int WHOLE_CHARS_MAX = 1 << 16;

    /** Values up to this length, the common case, are copied word by word. */
    private static final int SHORT_BYTES = 32;

    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private byte[] bytes;
    private int length;

    public GrowingBytes(int capacity) {
        bytes = new byte[capacity];
    }

    public byte[] bytes() {
        return bytes;
    }

    public int length() {
        return length;
    }

    /** Discards the bytes after the given length. */
    public void truncate(int to) {
        length = to;
    }

    /** Empties the buffer, and releases an array that was enlarged for a huge value. */
    public void reset() {
        length = 0;
        if (bytes.length > DOUBLED_MAX) {
            bytes = new byte[64];
        }
    }

    @Override
    public void put(byte value) {
        reserve(1);
        bytes[length++] = value;
    }

    @Override
    public void put(byte[] from, int offset, int count) {
        reserve(count);
        if (count <= SHORT_BYTES
                && offset + SHORT_BYTES <= from.length
                && length + SHORT_BYTES <= bytes.length) {
            // Copying past the end of the value is harmless and avoids a branch per byte.
            LONG.set(bytes, length, (long) LONG.get(from, offset));
            LONG.set(bytes, length + 8, (long) LONG.get(from, offset + 8));
            if (count > 16) {
                LONG.set(bytes, length + 16, (long) LONG.get(from, offset + 16));
                LONG.set(bytes, length + 24, (long) LONG.get(from, offset + 24));
            }
        } else {
            System.arraycopy(from, offset, bytes, length, count);
        }
        length += count;
    }

    public void put(String text) {
        if (text.length() > WHOLE_CHARS_MAX) {
            // Encode in chunks, split between characters: a full copy might not fit in memory.
            int from = 0;
            while (from < text.length()) {
                int to = Math.min(from + WHOLE_CHARS_MAX, text.length());
                if (to < text.length() && Character.isHighSurrogate(text.charAt(to - 1))) {
                    to--;
                }
                put(text.substring(from, to));
                from = to;
            }
            return;
        }
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        put(utf8, 0, utf8.length);
    }

    /** Appends ASCII characters. */
    public void put(char[] text, int offset, int count) {
        reserve(count);
        for (int i = offset; i < offset + count; i++) {
            bytes[length++] = (byte) text[i];
        }
    }

    private void reserve(long more) {
        long wanted = length + more;
        if (wanted > bytes.length) {
            long room = bytes.length < DOUBLED_MAX ? 2L * bytes.length : wanted + wanted / 8;
            bytes = Arrays.copyOf(bytes, Math.toIntExact(Math.max(wanted, room)));
        }
    }
}
