package io.runink.slice.sink;

import io.runink.api.slice.SliceMessage.Written;
import io.runink.slice.error.Failures;
import java.io.IOException;
import java.io.OutputStream;

/** An output stream that buffers, counts and digests the bytes of a staged file. */
public final class StagedOutput extends OutputStream {

    private static final int BUFFER_BYTES = 128 * 1024;

    /** The initial buffer size. Most outputs are small, and touching fresh memory is expensive. */
    private static final int FIRST_BYTES = 8 * 1024;

    private final String uri;
    private final OutputStream file;
    private final OutputDigest sha256 = new OutputDigest();
    private byte[] buffer = new byte[FIRST_BYTES];
    private int buffered;
    private long bytes;

    public StagedOutput(String uri, OutputStream file) {
        this.uri = uri;
        this.file = file;
    }

    @Override
    public void write(int value) {
        if (buffered == buffer.length) {
            makeRoom();
        }
        buffer[buffered++] = (byte) value;
    }

    @Override
    public void write(byte[] from, int offset, int length) {
        if (length > buffer.length - buffered) {
            makeRoom();
        }
        if (length > buffer.length - buffered) {
            pass(from, offset, length);
        } else {
            System.arraycopy(from, offset, buffer, buffered, length);
            buffered += length;
        }
    }

    @Override
    public void flush() {
        drain();
    }

    private void makeRoom() {
        drain();
        if (buffer.length < BUFFER_BYTES) {
            buffer = new byte[BUFFER_BYTES];
        }
    }

    private void drain() {
        pass(buffer, 0, buffered);
        buffered = 0;
    }

    private void pass(byte[] from, int offset, int length) {
        try {
            file.write(from, offset, length);
        } catch (IOException e) {
            // Create the error here, where the URI is known; a connector might wrap it.
            throw Failures.output(uri, e);
        }
        sha256.update(from, offset, length);
        bytes += length;
    }

    /** Returns the size and digest of the output. Call once, at the end. */
    Written written(String node, long rows) {
        return new Written(node, rows, bytes, sha256.finish());
    }
}
