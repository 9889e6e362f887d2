package io.runink.slice.part;

import io.runink.spi.engine.RecordFile;
import io.runink.spill.RowBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A block of one part's keys, sent as one engine record. The record's key is the part number and a
 * flag for whether the rows hold their keys. Its value contains the rule number, length and bytes
 * of each key. Matching keys are returned in the same format.
 */
final class KeyBlock {

    /** A part buffers up to 128 blocks at a time, or 2 MiB. */
    private static final int BYTES_MAX = 16 * 1024;

    private static final int HEAD_BYTES = 2 * Integer.BYTES;

    private final byte[] order;
    private final RowBytes keys = new RowBytes();

    KeyBlock(int part, boolean holds) {
        this.order =
                ByteBuffer.allocate(Integer.BYTES + 1)
                        .putInt(part)
                        .put((byte) (holds ? 1 : 0))
                        .array();
    }

    void add(int rule, byte[] key, int length) {
        keys.putBigEndian((long) rule << Integer.SIZE | length);
        keys.put(key, 0, length);
    }

    boolean full() {
        return keys.length() >= BYTES_MAX;
    }

    /** Writes the block, unless it is empty, and clears it. */
    void moveTo(RecordFile file, int bucket) throws IOException {
        if (keys.length() > 0) {
            file.add(bucket, order, Arrays.copyOf(keys.array(), keys.length()));
            keys.clear();
        }
    }

    /** Returns the part number in a record's key. */
    static int part(byte[] order) {
        return ByteBuffer.wrap(order).getInt();
    }

    /** Returns whether the rows of a record hold their keys. */
    static boolean holds(byte[] order) {
        return order[Integer.BYTES] != 0;
    }

    /** Returns the end offset of the entry that starts at an offset in a record's value. */
    static int end(byte[] keys, int from) {
        return from + HEAD_BYTES + (int) RowBytes.getBigEndian(keys, from);
    }
}
