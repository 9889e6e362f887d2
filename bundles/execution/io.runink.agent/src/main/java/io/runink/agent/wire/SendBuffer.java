package io.runink.agent.wire;

import io.runink.api.node.NodeLink;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * A stream that another node fetches. It buffers at most two messages, however slow that node is:
 * the unacknowledged response and the next one. Further writes block, which provides back-pressure.
 */
final class SendBuffer extends OutputStream {

    /** Rejections and outcomes are small, so the buffer grows only on demand. */
    private static final int BYTES_FIRST = 16 * 1024;

    private static final byte[] NOTHING = {FetchRequest.BYTES};

    /** The next response, which may be incomplete. */
    private byte[] next = new byte[BYTES_FIRST];

    private int filled = 1;

    /** The last response, and its offset in the stream. */
    private byte[] sent = NOTHING;

    private long offset;
    private boolean ended;
    private boolean abandoned;

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int length) throws IOException {
        int done = 0;
        while (done < length) {
            while (filled == NodeLink.BYTES_MAX && !abandoned) {
                await(0);
            }
            refuseAbandoned();
            int count = Math.min(length - done, NodeLink.BYTES_MAX - filled);
            if (filled + count > next.length) {
                next = Arrays.copyOf(next, Math.min(NodeLink.BYTES_MAX, 2 * (filled + count)));
            }
            System.arraycopy(bytes, from + done, next, filled, count);
            filled += count;
            done += count;
            notifyAll();
        }
    }

    /** Ends the stream. Bytes already written can still be fetched. */
    @Override
    public synchronized void close() {
        ended = true;
        notifyAll();
    }

    /** Abandons the stream. Unlike after closing, a reader cannot mistake it for complete. */
    synchronized void abandon() {
        abandoned = true;
        notifyAll();
    }

    /**
     * Returns the response to a {@link FetchRequest}.
     *
     * @param patience how long to wait for bytes (long polling)
     * @throws IOException if the bytes at the offset were discarded or never sent
     */
    synchronized byte[] fetch(long from, Duration patience) throws IOException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            refuseAbandoned();
            if (from == offset + sent.length - 1) {
                offset = from;
                sent = NOTHING;
            } else if (from == offset) {
                return sent;
            } else {
                throw new IOException("byte " + from + " was requested, expected " + offset);
            }
            if (filled > 1) {
                next[0] = FetchRequest.BYTES;
                sent = Arrays.copyOf(next, filled);
                filled = 1;
                notifyAll();
                return sent;
            }
            if (ended) {
                return new byte[] {FetchRequest.END};
            }
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (left <= 0) {
                return NOTHING;
            }
            await(left);
        }
    }

    private void refuseAbandoned() throws IOException {
        if (abandoned) {
            throw new IOException("the attempt has finished on this node");
        }
    }

    @SuppressWarnings("WaitNotInLoop") // Its callers loop.
    private void await(long millis) throws InterruptedIOException {
        try {
            wait(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
