package io.runink.slice.json;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.runink.json.rows.JsonStringDecoder;
import io.runink.slice.batch.GrowingBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Converts JSON scalars to the text form of column values. Reusable, but not thread-safe. */
public final class JsonText {

    /** The placeholder for an object when only the kind of a value matters. */
    static final byte[] OBJECT = "{}".getBytes(StandardCharsets.US_ASCII);

    /** The placeholder for an array when only the kind of a value matters. */
    static final byte[] ARRAY = "[]".getBytes(StandardCharsets.US_ASCII);

    private final GrowingBytes text = new GrowingBytes(64);

    /** Replaces line breaks with spaces. This is safe because JSON strings escape line breaks. */
    public static String onOneLine(String json) {
        return json.replace('\n', ' ').replace('\r', ' ');
    }

    public byte[] bytes() {
        return text.bytes();
    }

    public int length() {
        return text.length();
    }

    /**
     * Loads the parser's current scalar: strings unquoted and unescaped, numbers and booleans
     * verbatim.
     *
     * @param from the start of the parsed text in the bytes
     * @param to the end of the parsed text
     * @param quoted whether to keep a string's quotes, so that it is never mistaken for the nested
     *     value that is expected
     */
    public void scalar(
            JsonParser parser, JsonToken token, byte[] bytes, int from, int to, boolean quoted)
            throws IOException {
        text.reset();
        if (token != JsonToken.VALUE_STRING) {
            text.put(parser.getTextCharacters(), parser.getTextOffset(), parser.getTextLength());
            return;
        }
        if (quoted) {
            text.put((byte) '"');
        }
        int quote = from + (int) parser.currentTokenLocation().getByteOffset();
        // The parser validates the string's syntax when it advances.
        if (!new JsonStringDecoder(bytes, quote + 1, to).appendTo(text)) {
            throw new JsonParseException(parser, "the string contains an unpaired surrogate");
        }
        if (quoted) {
            text.put((byte) '"');
        }
    }
}
