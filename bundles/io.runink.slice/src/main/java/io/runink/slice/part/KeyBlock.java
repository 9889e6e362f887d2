package io.runink.slice.part;

import io.runink.spi.engine.RecordFile;
import io.runink.spill.RowBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Keys of one part, as one record of an engine. Its key is the part, then whether their rows hold
 * them; its value has of each the number of the rule, the length, and the bytes. That is also the
 * form in which keys are answered.
 */
final class KeyBlock {

    /** A part has up to 128 blocks at a time: 2 MiB. */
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

    /** Writes it, if it has keys, and empties it. */
    void moveTo(RecordFile file, int bucket) throws IOException {
        if (keys.length() > 0) {
            file.add(bucket, order, Arrays.copyOf(keys.array(), keys.length()));
            keys.clear();
        }
    }

    /** Whose keys a record has. */
    static int part(byte[] order) {
        return ByteBuffer.wrap(order).getInt();
    }

    /** Whether the rows of a record's keys hold them. */
    static boolean holds(byte[] order) {
        return order[Integer.BYTES] != 0;
    }

    /** Where the key ends that begins, with its rule, somewhere in a record's value. */
    static int end(byte[] keys, int from) {
        return from + HEAD_BYTES + (int) RowBytes.getBigEndian(keys, from);
    }
}
