package io.runink.barn.identity;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A query from another node, with its authenticated sender. Ratis passes only the content to the
 * state machine, on another thread, so {@link PeerGate} prepends the sender to every query.
 *
 * @param worker whether the sender has only a worker's rights
 */
public record Delivery(String sender, boolean worker, byte[] content) {

    static byte[] header(String sender, boolean worker) {
        byte[] name = sender.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(1 + Integer.BYTES + name.length)
                .put((byte) (worker ? 1 : 0))
                .putInt(name.length)
                .put(name)
                .array();
    }

    public static Delivery parse(byte[] query) {
        ByteBuffer rest = ByteBuffer.wrap(query);
        boolean worker = rest.get() == 1;
        byte[] name = new byte[rest.getInt()];
        rest.get(name);
        byte[] content = new byte[rest.remaining()];
        rest.get(content);
        return new Delivery(new String(name, StandardCharsets.UTF_8), worker, content);
    }
}
