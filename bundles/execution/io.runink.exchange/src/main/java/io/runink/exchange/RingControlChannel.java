package io.runink.exchange;

import io.runink.api.error.RuninkException;
import io.runink.posix.Posix;
import io.runink.posix.PosixError;
import io.runink.posix.Received;
import io.runink.spi.exchange.EdgeSocket;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries the control messages of a shared-memory edge over a Unix socket. A message is a sequence
 * of words, the first of which is its type. Messages pass the memory's descriptor, wake the waiting
 * side, and mark the end of the stream. A closed socket means that the peer died.
 */
final class RingControlChannel {

    /** The consumer's handshake, with its control page's descriptor. Payload: {@code VERSION}. */
    static final long OPEN = 1;

    /** The producer's response, with the ring's descriptor: {@code VERSION, slotBytes, digest}. */
    static final long RING = 2;

    /** A wake-up from either side, which prompts the peer to check the shared memory. */
    static final long WAKE = 3;

    /** The producer's announcement that a row too large for a slot follows in chunks. */
    static final long ROW = 4;

    /** The producer's end-of-stream marker. Payload: the number of batches. */
    static final long END = 5;

    /** The chunk size for large rows, well below the socket's buffer size. */
    static final int PIECE_BYTES = 64 * 1024;

    /** The polling interval of a waiting side that receives no wake-up. */
    private static final int SLEEP_MILLIS = 1000;

    private final EdgeSocket socket;

    /** Not confined to a thread, since a slot is released by the thread that used it last. */
    private final MemorySegment wake = Arena.ofAuto().allocateFrom(ValueLayout.JAVA_LONG, WAKE);

    private final MemorySegment room;
    private volatile boolean peerClosed;

    /**
     * Creates a channel.
     *
     * @param words the length of the longest message that the peer may send
     */
    RingControlChannel(EdgeSocket socket, int words) {
        this.socket = socket;
        this.room = Arena.ofAuto().allocate(words * 8L, 8);
    }

    /** Returns whether the peer closed the socket, in which case all its messages were received. */
    boolean peerClosed() {
        return peerClosed;
    }

    /** Sends a message and any descriptors. Blocks while the socket's buffer is full. */
    void send(List<Integer> descriptors, long... words) throws IOException {
        ByteBuffer message = ByteBuffer.allocate(words.length * 8).order(ByteOrder.nativeOrder());
        message.asLongBuffer().put(words);
        try {
            run(it -> Posix.send(it, message.array(), descriptors, Integer.MAX_VALUE));
        } catch (RuninkException e) {
            throw broken(e);
        }
    }

    /** Sends a chunk of a buffer. Blocks while the socket's buffer is full. */
    void sendPiece(MemorySegment piece) throws IOException {
        try {
            while (!socket.use(it -> Posix.sendNow(it, piece))) {
                run(it -> Posix.awaitRoom(it, SLEEP_MILLIS));
            }
        } catch (RuninkException e) {
            throw broken(e);
        }
    }

    /** Wakes the peer. If the socket's buffer is full, enough wake-ups are already pending. */
    void wake() {
        try {
            run(it -> Posix.sendNow(it, wake));
        } catch (RuninkException e) {
            // Let the next receive detect that the peer is gone: its last message, such as the end
            // of the stream, may still be pending.
        }
    }

    /** Blocks until a message arrives or the polling interval elapses. */
    void awaitMessage() {
        run(it -> Posix.awaitReadable(it, SLEEP_MILLIS));
    }

    /** Returns the words of a pending message, or null. Attached descriptors are closed. */
    long @Nullable [] receive() {
        int bytes = receive(room);
        return bytes < 0 ? null : words(room.asSlice(0, bytes).toArray(ValueLayout.JAVA_BYTE));
    }

    /** Receives a message without blocking; returns its length in bytes, or -1 if there is none. */
    int receive(MemorySegment into) {
        int bytes = socket.use(it -> Posix.receiveNow(it, into));
        peerClosed |= bytes == 0;
        return bytes == 0 ? -1 : bytes;
    }

    /**
     * Receives a handshake message, blocking for at most one polling interval. The caller must
     * close its descriptors.
     */
    Optional<Received> receiveHandshake() {
        if (!socket.use(it -> Posix.awaitReadable(it, SLEEP_MILLIS))) {
            return Optional.empty();
        }
        Optional<Received> received = socket.use(it -> Posix.receive(it, (int) room.byteSize()));
        peerClosed |= received.isEmpty();
        return received;
    }

    private void run(IntConsumer call) {
        var _ =
                socket.use(it -> {
                    call.accept(it);
                    return true;
                });
    }

    /** Decodes a message into words. */
    static long[] words(byte[] message) {
        if (message.length % 8 != 0) {
            throw BatchValidator.malformed(
                    "a message of '" + message.length + "' bytes",
                    "a whole number of 8-byte words");
        }
        return MemorySegment.ofArray(message).toArray(ValueLayout.JAVA_LONG_UNALIGNED);
    }

    private static IOException broken(RuninkException e) {
        if (isGone(e)) {
            return new IOException("the other end of the edge is closed", e);
        }
        throw e;
    }

    private static boolean isGone(RuninkException e) {
        return e.problems().getFirst().code().equals(PosixError.PEER_GONE.code());
    }

    void close() throws IOException {
        socket.close();
    }
}
