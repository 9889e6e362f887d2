package io.runink.slice.source;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * Converts a text dataset to a plain UTF-8 stream. It decompresses gzip or zip, decodes according
 * to the byte-order mark or the scenario, removes that mark, and converts carriage-return line
 * endings to line feeds. Other file types are rejected with an error that names the type.
 */
final class PlainText {

    /** The number of bytes examined to detect line endings; longer than any header. */
    private static final int LINES_LOOKED_AT = 64 * 1024;

    private static final int GZIP_BUFFER = 64 * 1024;

    private final String uri;
    private final Optional<Charset> encoding;

    /**
     * Creates a converter for one dataset.
     *
     * @param uri the dataset's URI, for messages
     * @param encoding the encoding that the scenario specifies, if any
     */
    PlainText(String uri, Optional<String> encoding) {
        this.uri = uri;
        this.encoding = encoding.map(Charset::forName);
    }

    /** Returns the plain text of a stream. */
    InputStream of(InputStream input) throws IOException {
        Begun begun = Begun.of(input, FileSignature.LOOKED_AT);
        byte[] first = begun.first();
        if (begins(first, 0x1F, 0x8B)) {
            return of(new GZIPInputStream(begun.all(), GZIP_BUFFER));
        }
        if (begins(first, 'P', 'K', 3, 4)) {
            return of(new SingleFileZip(begun.all(), uri));
        }
        FileSignature.foreign(first)
                .ifPresent(foreign -> {
                    throw SourceError.FOREIGN.exception(
                            "'" + uri + "' is " + foreign.name() + ", expected text",
                            foreign.remedy());
                });
        return lines(decoded(begun));
    }

    private InputStream decoded(Begun begun) throws IOException {
        byte[] first = begun.first();
        if (begins(first, 0xEF, 0xBB, 0xBF)) {
            return begun.without(3);
        }
        // The UTF-32 mark starts with the UTF-16 mark, so test it first.
        if (begins(first, 0xFF, 0xFE, 0, 0)) {
            return new Utf8Stream(begun.without(4), Charset.forName("UTF-32LE"), uri);
        }
        if (begins(first, 0xFF, 0xFE)) {
            return new Utf8Stream(begun.without(2), StandardCharsets.UTF_16LE, uri);
        }
        if (begins(first, 0xFE, 0xFF)) {
            return new Utf8Stream(begun.without(2), StandardCharsets.UTF_16BE, uri);
        }
        if (encoding.isPresent()) {
            return encoding.get().equals(StandardCharsets.UTF_8)
                    ? begun.all()
                    : new Utf8Stream(begun.all(), encoding.get(), uri);
        }
        if (FileSignature.wide(first)) {
            throw SourceError.FOREIGN.exception(
                    "'" + uri + "' looks like UTF-16 and has no byte-order mark",
                    "add encoding=\""
                            + (first[0] == 0 ? "utf-16be" : "utf-16le")
                            + "\" to the source");
        }
        return begun.all();
    }

    /** Converts the bare carriage returns with which old Macintosh programs end lines. */
    private static InputStream lines(InputStream text) throws IOException {
        Begun begun = Begun.of(text, LINES_LOOKED_AT);
        boolean returns = false;
        for (byte one : begun.first()) {
            if (one == '\n') {
                return begun.all();
            }
            returns |= one == '\r';
        }
        return returns ? new LineFeeds(begun.all()) : begun.all();
    }

    private static boolean begins(byte[] first, int... mark) {
        if (first.length < mark.length) {
            return false;
        }
        for (int i = 0; i < mark.length; i++) {
            if (first[i] != (byte) mark[i]) {
                return false;
            }
        }
        return true;
    }

    /**
     * A stream whose first bytes have been read.
     *
     * @param first the requested number of bytes, or fewer if the stream is shorter
     */
    private record Begun(byte[] first, InputStream rest) {

        static Begun of(InputStream input, int count) throws IOException {
            return new Begun(input.readNBytes(count), input);
        }

        InputStream all() {
            return without(0);
        }

        InputStream without(int count) {
            InputStream beginning =
                    new ByteArrayInputStream(Arrays.copyOfRange(first, count, first.length));
            return new SequenceInputStream(beginning, rest);
        }
    }
}
