package io.runink.slice.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/** Transcodes a stream to UTF-8. Bytes that are invalid in its encoding fail the run. */
final class Utf8Stream extends InputStream {

    private static final int CHUNK = 64 * 1024;

    private final InputStream input;
    private final Charset encoding;
    private final CharsetDecoder decoder;
    private final String uri;
    private final ByteBuffer coded = ByteBuffer.allocate(CHUNK);
    private final CharBuffer characters = CharBuffer.allocate(CHUNK);
    private ByteBuffer utf8 = ByteBuffer.allocate(0);
    private boolean ended;

    Utf8Stream(InputStream input, Charset encoding, String uri) {
        this.input = input;
        this.encoding = encoding;
        this.uri = uri;
        this.decoder =
                encoding.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPORT)
                        .onUnmappableCharacter(CodingErrorAction.REPORT);
        coded.flip();
    }

    @Override
    public int read() throws IOException {
        return more() ? utf8.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!more()) {
            return -1;
        }
        int count = Math.min(length, utf8.remaining());
        utf8.get(into, offset, count);
        return count;
    }

    /** Returns whether another byte is available, decoding the next chunk if necessary. */
    private boolean more() throws IOException {
        while (!utf8.hasRemaining()) {
            if (ended) {
                return false;
            }
            decode();
        }
        return true;
    }

    private void decode() throws IOException {
        coded.compact();
        int count = input.read(coded.array(), coded.position(), coded.remaining());
        coded.position(coded.position() + Math.max(0, count));
        coded.flip();
        boolean last = count < 0;
        CoderResult result = decoder.decode(coded, characters, last);
        if (result.isError()) {
            throw foreign();
        }
        if (last && result.isUnderflow()) {
            decoder.flush(characters);
            ended = true;
        }
        characters.flip();
        // Do not split a surrogate pair between chunks.
        int end = characters.limit();
        boolean half = !ended && end > 0 && Character.isHighSurrogate(characters.get(end - 1));
        characters.limit(half ? end - 1 : end);
        try {
            utf8 = StandardCharsets.UTF_8.newEncoder().encode(characters);
        } catch (CharacterCodingException e) {
            throw foreign();
        }
        characters.limit(end);
        characters.compact();
    }

    private RuntimeException foreign() {
        return SourceError.FOREIGN.exception(
                "'" + uri + "' contains bytes that are not valid " + encoding.name(),
                "specify the encoding on the source: encoding=\"…\"");
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}
