package io.runink.posix;

import java.util.List;

/**
 * A complete received message.
 *
 * @param message its bytes
 * @param descriptors the attached descriptors, which the receiver must close
 */
public record Received(byte[] message, List<Integer> descriptors) {

    public Received {
        descriptors = List.copyOf(descriptors);
    }
}
