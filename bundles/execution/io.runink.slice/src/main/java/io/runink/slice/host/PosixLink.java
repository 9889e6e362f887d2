package io.runink.slice.host;

import io.runink.posix.TextChannel;
import java.util.List;
import java.util.Optional;

/** The control channel of a slice's process: a socket that preserves message boundaries. */
public final class PosixLink implements ControlLink, AutoCloseable {

    /** A claim contains the DAG, including all rules of its contracts. */
    private static final int MESSAGE_BYTES_MAX = 64 << 20;

    /** An agent that reads nothing for this long is considered gone. */
    private static final int SEND_MILLIS_MAX = 30_000;

    private final TextChannel texts;

    /** Creates the channel, which takes ownership of the descriptor. */
    public PosixLink(int descriptor) {
        this.texts = new TextChannel(descriptor, SEND_MILLIS_MAX);
    }

    @Override
    public void send(byte[] message) {
        texts.send(message, List.of());
    }

    @Override
    public Optional<Mail> receive() {
        return texts.receiveAll(MESSAGE_BYTES_MAX)
                .map(received ->
                        new Mail(
                                received.message(),
                                received.descriptors().stream()
                                        .<Grant>map(PosixGrant::new)
                                        .toList()));
    }

    @Override
    public void close() {
        texts.close();
    }
}
