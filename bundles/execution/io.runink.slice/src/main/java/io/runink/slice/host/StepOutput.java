package io.runink.slice.host;

import io.runink.api.error.RuninkException;
import io.runink.api.slice.SliceMessage;
import io.runink.json.Json;
import io.runink.slice.error.Failures;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends what steps print to the agent, which stores it as the run's output. The link for the
 * standard streams is static, like {@link System#out}.
 */
public final class StepOutput {

    /** Keeps each message within one datagram. */
    private static final int MESSAGE_BYTES_MAX = 16 * 1024;

    /** Null until the claim, so the output of a warm-up is discarded. */
    private static volatile @Nullable ControlLink agent;

    private StepOutput() {}

    /** Starts sending, because the slice has been claimed. */
    public static void connect(ControlLink link) {
        agent = link;
    }

    /**
     * Replaces the standard streams of this JVM. The runtime's own stack traces still go to the
     * slice log.
     *
     * @param node returns the node that the current thread executes; empty if it is unknown
     */
    public static void capture(Supplier<String> node) {
        OutputStream sender =
                new OutputStream() {
                    @Override
                    public void write(int one) {
                        send(agent, node.get(), new byte[] {(byte) one}, 0, 1);
                    }

                    @Override
                    public void write(byte[] bytes, int offset, int length) {
                        send(agent, node.get(), bytes, offset, offset + length);
                    }
                };
        Failures.logTo(System.err);
        System.setOut(new PrintStream(sender, false, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(sender, false, StandardCharsets.UTF_8));
    }

    /** Adds a line to the output of a node. */
    public static void line(ControlLink link, String node, String text) {
        byte[] bytes = (text + "\n").getBytes(StandardCharsets.UTF_8);
        send(link, node, bytes, 0, bytes.length);
    }

    private static void send(
            @Nullable ControlLink link, String node, byte[] bytes, int from, int to) {
        try {
            for (int at = from; link != null && at < to; at += MESSAGE_BYTES_MAX) {
                byte[] part = Arrays.copyOfRange(bytes, at, Math.min(to, at + MESSAGE_BYTES_MAX));
                link.send(Json.bytes(new SliceMessage.Output(node, part)));
            }
        } catch (IOException | RuninkException e) {
            // The agent is gone, which the slice detects separately.
            return;
        }
    }
}
