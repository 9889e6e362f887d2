package io.runink.agent.wire;

import io.runink.api.node.NodeLink;
import io.runink.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The services with which a node's runs exchange streams with other nodes.
 *
 * @param responder the server of the streams that originate here
 * @param link the link to the other nodes; supplies null while unavailable
 * @param patience how long a node may be unresponsive before its stream is abandoned
 */
public record StreamServices(
        WireResponder responder, Supplier<@Nullable NodeLink> link, Duration patience) {

    /**
     * Three lease periods. The Barn detects a dead node much sooner and restarts its runs. This
     * timeout ends runs that cannot restart, or whose nodes reach the leader but not each other.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Creates wires with the default timeout. */
    public StreamServices(WireResponder responder, Supplier<@Nullable NodeLink> link) {
        this(responder, link, PATIENCE);
    }

    /**
     * Fetches a whole stream. Resumes after a broken connection, and requests more bytes only after
     * the previous ones are written.
     *
     * @throws TimeoutException with the last failure, if the node is unresponsive for too long
     * @throws IOException if the bytes cannot be written
     */
    void fetch(String node, FetchRequest stream, OutputStream to)
            throws IOException, InterruptedException, TimeoutException {
        long offset = 0;
        byte[] answer = ask(node, stream);
        while (answer[0] != FetchRequest.END) {
            to.write(answer, 1, answer.length - 1);
            offset += answer.length - 1;
            answer = ask(node, stream.at(offset));
        }
    }

    private byte[] ask(String node, FetchRequest fetch)
            throws InterruptedException, TimeoutException {
        long deadline = System.nanoTime() + patience.toNanos();
        String reason = "no data was received";
        while (System.nanoTime() - deadline < 0) {
            NodeLink nodes = link.get();
            try {
                if (nodes != null) {
                    return nodes.ask(node, WireResponder.TOPIC, Json.bytes(fetch))
                            .get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                }
            } catch (ExecutionException e) {
                Throwable cause = e.getCause();
                reason = String.valueOf((cause == null ? e : cause).getMessage());
            } catch (TimeoutException e) {
                break;
            }
            Thread.sleep(PAUSE);
        }
        throw new TimeoutException(reason);
    }
}
