package io.runink.slice.deadletter;

import com.fasterxml.jackson.core.JsonGenerator;
import io.runink.spi.contract.MaskedText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * An unparsable row as the dead-letter queue stores it: complete, so that it can be corrected, and
 * with its position in the source.
 *
 * @param raw the original bytes, or null if they must not be shown
 * @param length the number of valid bytes in {@code raw}
 * @param from the row's offset in the source's plain stream, or -1 if unknown
 * @param bytes the row's length in that stream
 */
public record MalformedRow(byte @Nullable [] raw, int length, long from, long bytes) {

    /** Longer rows are truncated; their position locates them in the source. */
    private static final int KEPT_MAX = 1 << 20;

    public MalformedRow hidden() {
        return new MalformedRow(null, 0, from, bytes);
    }

    void write(JsonGenerator into) throws IOException {
        into.writeStartObject();
        if (raw == null) {
            into.writeStringField("raw", MaskedText.REDACTED);
        } else {
            text(raw, Math.min(length, KEPT_MAX), into);
        }
        into.writeNumberField("bytes", bytes);
        if (from >= 0) {
            into.writeNumberField("from", from);
        }
        into.writeEndObject();
    }

    private static void text(byte[] raw, int length, JsonGenerator into) throws IOException {
        into.writeStringField("raw", new String(raw, 0, length, StandardCharsets.UTF_8));
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(raw, 0, length));
        } catch (CharacterCodingException e) {
            // Decoding as UTF-8 would lose the characters of another encoding.
            into.writeFieldName("base64");
            into.writeBinary(raw, 0, length);
        }
    }
}
