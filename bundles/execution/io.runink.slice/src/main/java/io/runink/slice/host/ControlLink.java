package io.runink.slice.host;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The slice's end of the control channel to its agent. Delivers whole messages, in order. */
public interface ControlLink {

    /**
     * A message and its attached descriptors.
     *
     * @param message the message's bytes
     * @param grants the descriptors, in order
     */
    record Mail(byte[] message, List<Grant> grants) {
        public Mail {
            grants = List.copyOf(grants);
        }
    }

    /** Sends one message. Thread-safe. */
    void send(byte[] message) throws IOException;

    /** Waits for a message; returns empty if the agent is gone. */
    Optional<Mail> receive() throws IOException;

    /** Returns whether the agent abandoned the slice, which explains any subsequent failure. */
    default boolean abandoned() {
        return false;
    }
}
