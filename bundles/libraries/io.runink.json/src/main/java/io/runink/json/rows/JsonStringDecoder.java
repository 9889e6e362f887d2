package io.runink.json.rows;

/**
 * Decodes a JSON string directly from the record's bytes, without an intermediate char array.
 * Jackson only locates, validates and skips the string, so even a very large string needs no more
 * memory than its own size.
 */
public final class JsonStringDecoder {

    private final byte[] bytes;
    private final int end;
    private int at;

    /**
     * Creates a decoder for one string.
     *
     * @param start the offset after the opening quote
     * @param end the offset of the end of the record
     */
    public JsonStringDecoder(byte[] bytes, int start, int end) {
        this.bytes = bytes;
        this.at = start;
        this.end = end;
    }

    /** Advances to the next backslash, the closing quote, or the end of the record. */
    private void plain() {
        while (at < end && bytes[at] != '"' && bytes[at] != '\\') {
            at++;
        }
    }

    /** Decodes the string into the target. Returns false if it is not valid Unicode. */
    boolean put(ValueBytes into) {
        int from = at;
        plain();
        if (at < end && bytes[at] == '"') {
            into.refer(bytes, from, at - from);
            return true;
        }
        into.clear();
        return append(from, into);
    }

    /** Appends the decoded string. Returns false if it is not valid Unicode. */
    public boolean appendTo(Utf8Buffer into) {
        int from = at;
        plain();
        return append(from, into);
    }

    private boolean append(int start, Utf8Buffer into) {
        int from = start;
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

    private boolean escape(Utf8Buffer into) {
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

    private boolean unicode(Utf8Buffer into) {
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

    /** Parses four hexadecimal digits. Returns -1 if they are invalid. */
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
