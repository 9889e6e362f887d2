package io.runink.posix;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A thread-safe end of a {@link Posix#datagramPair} for messages of any length. The descriptor is
 * closed only when no call is using it. Otherwise, a newly opened file could reuse its number and
 * receive a message.
 */
public final class TextChannel implements AutoCloseable {

    /** The body of a message that only carries descriptors of the following message. */
    private static final byte[] MORE = {1};

    /** A long message needs one descriptor for its text. */
    private static final int DESCRIPTORS_EACH = SocketMessages.DESCRIPTORS_MAX - 1;

    private final int fd;
    private final int sendMillisMax;
    private int users = 1;
    private boolean closed;

    /**
     * Creates a channel.
     *
     * @param fd the socket, which the channel takes ownership of
     * @param sendMillisMax the time to wait for the peer to read
     */
    public TextChannel(int fd, int sendMillisMax) {
        this.fd = fd;
        this.sendMillisMax = sendMillisMax;
    }

    /**
     * Sends a message like {@link Posix#sendText}. Throws if the channel is closed. The peer needs
     * {@link #receiveAll} if there are more descriptors than the kernel passes in one message.
     */
    public void send(byte[] text, List<Integer> descriptors) {
        if (!enter()) {
            throw PosixError.PEER_GONE.exception(
                    "message not sent: the channel is closed",
                    "restart the process at the other end");
        }
        try {
            List<Integer> rest = descriptors;
            while (rest.size() > DESCRIPTORS_EACH) {
                Posix.sendText(fd, MORE, rest.subList(0, DESCRIPTORS_EACH), sendMillisMax);
                rest = rest.subList(DESCRIPTORS_EACH, rest.size());
            }
            Posix.sendText(fd, text, rest, sendMillisMax);
        } finally {
            leave();
        }
    }

    /**
     * Receives a message like {@link Posix#receiveText}. Returns empty if the channel is closed.
     */
    public Optional<Received> receive(int textBytesMax) {
        if (!enter()) {
            return Optional.empty();
        }
        try {
            return Posix.receiveText(fd, textBytesMax);
        } finally {
            leave();
        }
    }

    /** Receives a message with any number of descriptors. Use it only with a trusted peer. */
    public Optional<Received> receiveAll(int textBytesMax) {
        List<Integer> descriptors = new ArrayList<>();
        Optional<Received> part = receive(textBytesMax);
        while (part.isPresent()) {
            descriptors.addAll(part.get().descriptors());
            if (!Arrays.equals(part.get().message(), MORE)) {
                return Optional.of(new Received(part.get().message(), descriptors));
            }
            part = receive(textBytesMax);
        }
        descriptors.forEach(Posix::close);
        return Optional.empty();
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        // Unblock the calls in progress; the last one to finish closes the descriptor.
        Posix.shutdown(fd);
        leave();
    }

    private synchronized boolean enter() {
        if (closed) {
            return false;
        }
        users++;
        return true;
    }

    private synchronized void leave() {
        users--;
        if (users == 0) {
            Posix.close(fd);
        }
    }
}
