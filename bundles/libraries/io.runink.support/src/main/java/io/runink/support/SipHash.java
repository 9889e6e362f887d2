package io.runink.support;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Computes 128-bit fingerprints with keyed SipHash-2-4, as defined by the authors' reference
 * implementation. If the key is unknown to the data's producer, n distinct inputs collide with a
 * probability of about n²/2¹²⁹, or 1.5 in 10²¹ for a billion inputs, and inputs cannot be crafted
 * to cluster.
 */
public final class SipHash {

    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final long key0;
    private final long key1;
    private long high;
    private long low;

    /** Creates a hasher with the given key. */
    public SipHash(long key0, long key1) {
        this.key0 = key0;
        this.key1 = key1;
    }

    /** Returns the first 64 bits of the last computed fingerprint. */
    public long high() {
        return high;
    }

    /** Returns the last 64 bits of the last computed fingerprint. */
    public long low() {
        return low;
    }

    /** Computes the fingerprint of an array range. */
    public void compute(byte[] bytes, int offset, int length) {
        // Use local variables, since fields would be stored and loaded at every step.
        long v0 = key0 ^ 0x736f6d6570736575L;
        long v1 = key1 ^ 0x646f72616e646f6dL ^ 0xee;
        long v2 = key0 ^ 0x6c7967656e657261L;
        long v3 = key1 ^ 0x7465646279746573L;
        int words = length >>> 3;
        for (int i = 0; i <= words; i++) {
            long word =
                    i < words
                            ? word(bytes, offset + 8 * i)
                            : rest(bytes, offset + 8 * words, length);
            v3 ^= word;
            for (int round = 0; round < 2; round++) {
                v0 += v1;
                v2 += v3;
                v1 = Long.rotateLeft(v1, 13) ^ v0;
                v3 = Long.rotateLeft(v3, 16) ^ v2;
                v0 = Long.rotateLeft(v0, 32) + v3;
                v2 += v1;
                v3 = Long.rotateLeft(v3, 21) ^ v0;
                v1 = Long.rotateLeft(v1, 17) ^ v2;
                v2 = Long.rotateLeft(v2, 32);
            }
            v0 ^= word;
        }
        v2 ^= 0xee;
        for (int round = 0; round < 8; round++) {
            if (round == 4) {
                high = v0 ^ v1 ^ v2 ^ v3;
                v1 ^= 0xdd;
            }
            v0 += v1;
            v2 += v3;
            v1 = Long.rotateLeft(v1, 13) ^ v0;
            v3 = Long.rotateLeft(v3, 16) ^ v2;
            v0 = Long.rotateLeft(v0, 32) + v3;
            v2 += v1;
            v3 = Long.rotateLeft(v3, 21) ^ v0;
            v1 = Long.rotateLeft(v1, 17) ^ v2;
            v2 = Long.rotateLeft(v2, 32);
        }
        low = v0 ^ v1 ^ v2 ^ v3;
    }

    /**
     * Returns the 64-bit SipHash-1-3 of an array range, which the hash tables of Rust and Python
     * also use against hash flooding. It is for tables that compare the keys themselves.
     */
    public long hash(byte[] bytes, int offset, int length) {
        long v0 = key0 ^ 0x736f6d6570736575L;
        long v1 = key1 ^ 0x646f72616e646f6dL;
        long v2 = key0 ^ 0x6c7967656e657261L;
        long v3 = key1 ^ 0x7465646279746573L;
        int words = length >>> 3;
        // One round for each word including the final one, and three rounds to finalize.
        for (int i = 0; i <= words + 3; i++) {
            long word = 0;
            if (i < words) {
                word = word(bytes, offset + 8 * i);
            } else if (i == words) {
                word = rest(bytes, offset + 8 * words, length);
            } else if (i == words + 1) {
                v2 ^= 0xff;
            }
            v3 ^= word;
            v0 += v1;
            v2 += v3;
            v1 = Long.rotateLeft(v1, 13) ^ v0;
            v3 = Long.rotateLeft(v3, 16) ^ v2;
            v0 = Long.rotateLeft(v0, 32) + v3;
            v2 += v1;
            v3 = Long.rotateLeft(v3, 21) ^ v0;
            v1 = Long.rotateLeft(v1, 17) ^ v2;
            v2 = Long.rotateLeft(v2, 32);
            v0 ^= word;
        }
        return v0 ^ v1 ^ v2 ^ v3;
    }

    /** Returns the final word, made of the trailing bytes and the total length. */
    private static long rest(byte[] bytes, int from, int length) {
        long word = (long) length << 56;
        int rest = length & 7;
        if (from <= bytes.length - 8) {
            return word | (word(bytes, from) & ((1L << (8 * rest)) - 1));
        }
        for (int i = 0; i < rest; i++) {
            word |= (bytes[from + i] & 0xFFL) << (8 * i);
        }
        return word;
    }

    private static long word(byte[] bytes, int offset) {
        return (long) LONG.get(bytes, offset);
    }
}
