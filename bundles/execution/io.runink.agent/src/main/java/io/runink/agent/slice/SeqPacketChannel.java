package io.runink.agent.slice;

import io.runink.posix.Posix;
import io.runink.posix.Received;
import io.runink.posix.TextChannel;
import io.runink.spi.isolation.ControlChannel;
import java.util.List;
import java.util.Optional;

/** A control channel to a slice in this JVM. */
final class SeqPacketChannel implements ControlChannel {

    /** Matches the launcher's channels: a peer that reads nothing for this long has failed. */
    private static final int SEND_MILLIS_MAX = 10_000;

    private final TextChannel texts;

    private SeqPacketChannel(int descriptor) {
        this.texts = new TextChannel(descriptor, SEND_MILLIS_MAX);
    }

    /**
     * Both ends of a channel.
     *
     * @param agent the agent's end
     * @param descriptor the slice's end, which the slice closes
     */
    record Pair(SeqPacketChannel agent, int descriptor) {}

    static Pair pair() {
        int[] ends = Posix.datagramPair();
        return new Pair(new SeqPacketChannel(ends[0]), ends[1]);
    }

    @Override
    public void send(byte[] message, List<Integer> descriptors) {
        texts.send(message, descriptors);
    }

    @Override
    public Optional<byte[]> receive() {
        return texts.receive(MESSAGE_BYTES_MAX).map(Received::message);
    }

    @Override
    public void close() {
        texts.close();
    }
}
