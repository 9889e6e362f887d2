package io.runink.slice.source;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Converts carriage-return line endings to line feeds. */
final class LineFeeds extends FilterInputStream {

    LineFeeds(InputStream text) {
        super(text);
    }

    @Override
    public int read() throws IOException {
        int one = in.read();
        return one == '\r' ? '\n' : one;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        int count = in.read(into, offset, length);
        for (int i = offset; i < offset + count; i++) {
            if (into[i] == '\r') {
                into[i] = '\n';
            }
        }
        return count;
    }
}
