package io.runink.api.node;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends requests to other cluster nodes over their cluster port, using mutual TLS. Requests are not
 * recorded in the log.
 */
public interface NodeLink {

    /** The maximum message size. Messages are buffered in memory, so larger data must be split. */
    int BYTES_MAX = 1024 * 1024;

    /** Returns whether this node believes that it is the leader. */
    boolean leads();

    /** Returns the leader's name; empty if none is known. */
    Optional<String> leader();

    /** Returns the names of the other nodes, including unresponsive ones. */
    List<String> others();

    /** Returns the names of the voting nodes, including this one if it votes. */
    default List<String> voters() {
        return List.of();
    }

    /**
     * Sends a request to a node, which may be this one. A handler on another node may work for
     * three minutes, but a node that stops or becomes unreachable is detected within three seconds.
     *
     * @param topic the topic of a {@link NodeResponder} on that node
     * @return the response; fails if the node does not exist, does not respond, or reports an error
     */
    CompletableFuture<byte[]> ask(String node, String topic, byte[] question);
}
