package io.runink.slice.command;

import io.runink.spi.spill.SpillFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.apache.arrow.flatbuf.Message;
import org.jspecify.annotations.Nullable;

/**
 * Reads the messages of an Arrow IPC stream written by an external program. Unneeded parts of a
 * body are skipped, so a body may have any length.
 */
final class ArrowStream implements AutoCloseable {

    /** Enough for tens of thousands of columns; pandas writes about 300 bytes for each. */
    private static final int METADATA_BYTES_MAX = 16 << 20;

    /** The continuation marker before every length since Arrow 0.15. */
    private static final int CONTINUATION = -1;

    private final InputStream stream;
    private final byte[] chunk = new byte[64 * 1024];
    private long left;

    ArrowStream(InputStream stream) {
        this.stream = stream;
    }

    /**
     * Returns the next message, or null at the end-of-stream marker.
     *
     * @throws EOFException if the stream ends before the marker
     */
    @Nullable Message next() throws IOException {
        move(left, null);
        ByteBuffer prefix = read(2 * Integer.BYTES);
        if (prefix.getInt() != CONTINUATION) {
            throw new InvalidOutputException("data that is not an Arrow stream");
        }
        int length = prefix.getInt();
        if (length == 0) {
            return null;
        }
        if (length < 0 || length > METADATA_BYTES_MAX) {
            throw new InvalidOutputException(
                    "a message with '"
                            + length
                            + "' bytes of metadata, above the limit of "
                            + METADATA_BYTES_MAX);
        }
        Message message = Message.getRootAsMessage(read(length));
        left = message.bodyLength();
        return message;
    }

    private ByteBuffer read(int length) throws IOException {
        byte[] bytes = stream.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException();
        }
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Copies the next bytes of the body to a file, or skips them if the file is null. */
    void move(long length, @Nullable SpillFile into) throws IOException {
        if (length < 0 || length > left) {
            throw new InvalidOutputException("a buffer that lies outside its batch");
        }
        long end = left - length;
        while (left > end) {
            int count = stream.read(chunk, 0, (int) Math.min(chunk.length, left - end));
            if (count < 0) {
                throw new EOFException();
            }
            if (into != null) {
                into.append(chunk, 0, count);
            }
            left -= count;
        }
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }
}
