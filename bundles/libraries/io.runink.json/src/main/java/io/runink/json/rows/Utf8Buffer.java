package io.runink.json.rows;

/** Receives text as UTF-8. */
public interface Utf8Buffer {

    void put(byte value);

    void put(byte[] from, int offset, int count);

    /** Appends a code point, which must not be a surrogate. */
    default void putCodePoint(int codePoint) {
        if (codePoint < 0x80) {
            put((byte) codePoint);
            return;
        }
        if (codePoint < 0x800) {
            put((byte) (0xC0 | (codePoint >> 6)));
        } else if (codePoint < 0x10000) {
            put((byte) (0xE0 | (codePoint >> 12)));
            put((byte) (0x80 | ((codePoint >> 6) & 0x3F)));
        } else {
            put((byte) (0xF0 | (codePoint >> 18)));
            put((byte) (0x80 | ((codePoint >> 12) & 0x3F)));
            put((byte) (0x80 | ((codePoint >> 6) & 0x3F)));
        }
        put((byte) (0x80 | (codePoint & 0x3F)));
    }
}
