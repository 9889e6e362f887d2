package io.runink.kernel.ipc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Length-prefixed framing on a socket: a one-byte type, a four-byte length, and the payload. Only
 * one thread may read; any thread may write.
 */
final class FrameChannel implements AutoCloseable {

    /** The type of a frame. */
    enum Kind {
        /** Client to kernel, first: an encoded {@link Request}. */
        REQUEST('Q'),
        /**
         * Kernel to client, first, and empty: the request was accepted. Only before it may a client
         * retry with another kernel, as commands are not idempotent. Later frames of this kind name
         * the work that the command waits for; older clients ignore them.
         */
        TAKEN('T'),
        /** Client to kernel: standard input; empty at end-of-file. */
        INPUT('I'),
        /** Client to kernel, last: the client detaches, and the command continues. */
        LEAVE('L'),
        /** Kernel to client: standard output. */
        OUTPUT('O'),
        /** Kernel to client: standard error. */
        ERROR('E'),
        /** Kernel to client, last: the exit status, four bytes. */
        EXIT('X');

        private final byte mark;

        Kind(char mark) {
            this.mark = (byte) mark;
        }

        private static Kind of(byte mark) throws IOException {
            for (Kind kind : values()) {
                if (kind.mark == mark) {
                    return kind;
                }
            }
            throw new IOException("unknown frame type " + mark);
        }
    }

    record Frame(Kind kind, byte[] payload) {}

    /** The maximum frame size. Output is split, and a request is within the OS's argv limit. */
    static final int LENGTH_MAX = 4 * 1024 * 1024;

    private static final int HEADER = 5;

    private final SocketChannel channel;
    private final ReentrantLock writing = new ReentrantLock();
    private final ByteBuffer header = ByteBuffer.allocate(HEADER);

    FrameChannel(SocketChannel channel) {
        this.channel = channel;
    }

    void send(Kind kind, byte[] bytes, int offset, int length) throws IOException {
        if (length > LENGTH_MAX) {
            throw new IOException(
                    "a frame of " + length + " bytes exceeds the limit of " + LENGTH_MAX);
        }
        ByteBuffer frame = ByteBuffer.allocate(HEADER + length);
        frame.put(kind.mark).putInt(length).put(bytes, offset, length).flip();
        writing.lock();
        try {
            while (frame.hasRemaining()) {
                channel.write(frame);
            }
        } finally {
            writing.unlock();
        }
    }

    void send(Kind kind, byte[] bytes) throws IOException {
        send(kind, bytes, 0, bytes.length);
    }

    void exit(int status) throws IOException {
        send(Kind.EXIT, ByteBuffer.allocate(4).putInt(status).array());
    }

    /** Returns the next frame, or null if the peer has closed the connection. */
    @Nullable Frame receive() throws IOException {
        header.clear();
        if (!fill(header)) {
            return null;
        }
        header.flip();
        Kind kind = Kind.of(header.get());
        int length = header.getInt();
        if (length < 0 || length > LENGTH_MAX) {
            throw new IOException("invalid frame length " + length);
        }
        ByteBuffer payload = ByteBuffer.allocate(length);
        if (!fill(payload)) {
            return null;
        }
        return new Frame(kind, payload.array());
    }

    private boolean fill(ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            if (channel.read(buffer) < 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            // There is no peer left to notify.
        }
    }
}
