package io.runink.servicekit.file;

import io.runink.service.ServiceError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Reads a key from standard input. A key that is decoded wrongly matches no row, and a search would
 * then report that the person has no data.
 */
public final class PipedKey {

    /** Longer than any key. */
    private static final int BYTES_MAX = 64 * 1024;

    private PipedKey() {}

    /** Accepts UTF-8, and the byte order marks that Windows tools write for UTF-8 and UTF-16. */
    public static String read(InputStream in) {
        try {
            byte[] bytes = in.readNBytes(BYTES_MAX);
            String text = charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            // UTF-16 without a mark can be valid UTF-8.
            if (text.indexOf('\0') >= 0) {
                throw new CharacterCodingException();
            }
            return (text.startsWith("\uFEFF") ? text.substring(1) : text).strip();
        } catch (CharacterCodingException e) {
            throw ServiceError.WRONG_USAGE.exception(
                    "the key on standard input is not UTF-8 text", "convert it to UTF-8");
        } catch (IOException e) {
            throw AtomicFile.unreadable("standard input", e);
        }
    }

    private static Charset charset(byte[] bytes) {
        char mark = bytes.length < 2 ? ' ' : ByteBuffer.wrap(bytes).getChar();
        return mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }
}
