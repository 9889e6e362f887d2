package io.runink.barn.link;

import io.runink.api.node.NodeResponder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Dispatches requests from other nodes to local handlers by topic. The first byte of a response
 * indicates whether it contains a result or an error message.
 */
public final class Responders {

    private static final byte ANSWER = 0;
    private static final byte REASON = 1;

    private final Map<String, NodeResponder> byTopic = new ConcurrentHashMap<>();

    /** Registers a handler. */
    public void add(NodeResponder responder) {
        byTopic.put(responder.topic(), responder);
    }

    /** Unregisters a handler. */
    public void remove(NodeResponder responder) {
        byTopic.remove(responder.topic(), responder);
    }

    /** Encodes a request for another node. */
    public static byte[] question(String topic, byte[] content) {
        return new PeerRequest(topic, content).bytes();
    }

    /** Whether a message is a request for a handler. */
    public static boolean isQuestion(byte[] message) {
        return PeerRequest.isOne(message);
    }

    /** Handles a request whose sender is unknown. */
    public CompletableFuture<byte[]> answer(byte[] message) {
        return answer("", message);
    }

    /** Handles a request on a separate thread, so that Raft's threads are not blocked. */
    public CompletableFuture<byte[]> answer(String sender, byte[] message) {
        return answer(sender, false, message);
    }

    /** Handles a request whose sender may be a restricted worker. */
    public CompletableFuture<byte[]> answer(String sender, boolean restricted, byte[] message) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        Thread.ofVirtual()
                .name("node-answer")
                .start(() -> answer.complete(answered(sender, restricted, message)));
        return answer;
    }

    private byte[] answered(String sender, boolean restricted, byte[] message) {
        PeerRequest question = PeerRequest.parse(message);
        NodeResponder responder = byTopic.get(question.topic());
        if (responder == null) {
            return marked(REASON, text("that node has no handler for '" + question.topic() + "'"));
        }
        if (restricted && !responder.servesRestrictedWorkers()) {
            return marked(REASON, text("worker '" + sender + "' is restricted"));
        }
        try {
            return marked(ANSWER, responder.answer(sender, question.content()));
        } catch (IOException | RuntimeException e) {
            return marked(REASON, text(String.valueOf(e.getMessage())));
        }
    }

    private static byte[] text(String reason) {
        return reason.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] marked(byte mark, byte[] rest) {
        byte[] all = new byte[rest.length + 1];
        all[0] = mark;
        System.arraycopy(rest, 0, all, 1, rest.length);
        return all;
    }

    /**
     * Returns the content of a response.
     *
     * @throws IOException if the response is an error
     */
    public static byte[] content(byte[] answer) throws IOException {
        if (answer.length == 0) {
            throw new IOException(
                    "that node runs a version that does not support requests from other nodes");
        }
        byte[] rest = Arrays.copyOfRange(answer, 1, answer.length);
        if (answer[0] != ANSWER) {
            throw new IOException(new String(rest, StandardCharsets.UTF_8));
        }
        return rest;
    }
}
