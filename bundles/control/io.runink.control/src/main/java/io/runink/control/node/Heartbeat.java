package io.runink.control.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The heartbeat that a node sends to the leader.
 *
 * @param node the sender
 * @param life the sender's incarnation number
 */
record Heartbeat(String node, long life) {

    /** The topic of heartbeat requests. */
    static final String TOPIC = "beat";

    /** The leader's response. */
    enum Answer {
        /** The node is a registered worker. */
        HEARD,
        /** The node is lost or was removed, and must rejoin. */
        LOST,
        /** The recipient is not the leader. */
        ELSEWHERE;

        byte[] bytes() {
            return name().getBytes(StandardCharsets.US_ASCII);
        }

        static Answer parse(byte[] bytes) {
            return valueOf(new String(bytes, StandardCharsets.US_ASCII));
        }
    }

    byte[] bytes() {
        return (node + " " + life).getBytes(StandardCharsets.US_ASCII);
    }

    static Heartbeat parse(byte[] bytes) throws IOException {
        String[] words = new String(bytes, StandardCharsets.US_ASCII).split(" ", 2);
        try {
            return new Heartbeat(words[0], Long.parseLong(words[words.length - 1]));
        } catch (NumberFormatException e) {
            throw new IOException("malformed heartbeat", e);
        }
    }
}
