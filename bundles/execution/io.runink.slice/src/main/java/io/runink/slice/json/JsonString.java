package io.runink.slice.json;

import io.runink.slice.batch.GrowingBytes;

/**
 * Decodes a JSON string directly from the record's bytes, without an intermediate char array.
 * Jackson only locates, validates and skips the string. A string of many megabytes therefore needs
 * no memory beyond its own size.
 */
final class JsonString {

    private final byte[] bytes;
    private final int end;
    private int at;

    /**
     * Creates a decoder.
     *
     * @param start the offset after the opening quote
     * @param end the end of the record
     */
    JsonString(byte[] bytes, int start, int end) {
        this.bytes = bytes;
        this.at = start;
        this.end = end;
    }

    /** Advances to the next backslash, the closing quote or the end of the record. */
    private void plain() {
        while (at < end && bytes[at] != '"' && bytes[at] != '\\') {
            at++;
        }
    }

    /** Appends the decoded string; returns false if it is not valid text. */
    boolean put(GrowingBytes into) {
        int from = at;
        plain();
        into.put(bytes, from, at - from);
        while (at < end && bytes[at] == '\\') {
            if (!escape(into)) {
                return false;
            }
            from = at;
            plain();
            into.put(bytes, from, at - from);
        }
        return true;
    }

    private boolean escape(GrowingBytes into) {
        if (at + 1 >= end) {
            return false;
        }
        byte kind = bytes[at + 1];
        at += 2;
        switch (kind) {
            case 'n' -> into.put((byte) '\n');
            case 't' -> into.put((byte) '\t');
            case 'r' -> into.put((byte) '\r');
            case 'b' -> into.put((byte) '\b');
            case 'f' -> into.put((byte) '\f');
            case 'u' -> {
                return unicode(into);
            }
            default -> into.put(kind);
        }
        return true;
    }

    private boolean unicode(GrowingBytes into) {
        int unit = hex();
        if (unit < 0 || Character.isLowSurrogate((char) unit)) {
            return false;
        }
        int codePoint = unit;
        if (Character.isHighSurrogate((char) unit)) {
            if (at + 1 >= end || bytes[at] != '\\' || bytes[at + 1] != 'u') {
                return false;
            }
            at += 2;
            int low = hex();
            if (low < 0 || !Character.isLowSurrogate((char) low)) {
                return false;
            }
            codePoint = Character.toCodePoint((char) unit, (char) low);
        }
        into.putCodePoint(codePoint);
        return true;
    }

    /** Parses four hexadecimal digits; returns -1 if they are invalid. */
    private int hex() {
        if (at + 4 > end) {
            return -1;
        }
        int value = 0;
        for (int i = 0; i < 4; i++) {
            int digit = Character.digit(bytes[at++], 16);
            if (digit < 0) {
                return -1;
            }
            value = (value << 4) | digit;
        }
        return value;
    }
}
