package io.runink.barn.raft;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.AlreadyClosedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection to each node, which is replaced after a failure. Ratis can only reset whichever
 * connection is current, so a late failure would also abort the requests on the next one.
 */
final class PeerConnections implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerConnections.class);

    private final Supplier<RaftClientRpc> factory;
    private final Map<RaftPeerId, RaftClientRpc> open = new HashMap<>();
    private boolean closed;

    /** A request that is in progress on a connection. */
    record Call(RaftClientRpc connection, CompletableFuture<RaftClientReply> reply) {

        /** A connection rejects requests without sending them once its node has closed it. */
        private boolean unsent() {
            return reply.isCompletedExceptionally()
                    && reply.exceptionNow() instanceof AlreadyClosedException;
        }
    }

    PeerConnections(Supplier<RaftClientRpc> factory) {
        this.factory = factory;
    }

    /** Returns the current connection to a node. It connects when it is first used. */
    synchronized RaftClientRpc to(RaftPeer node) throws AlreadyClosedException {
        if (closed) {
            throw new AlreadyClosedException("this node is stopping");
        }
        RaftClientRpc connection = open.computeIfAbsent(node.getId(), _ -> factory.get());
        connection.addRaftPeers(node);
        return connection;
    }

    /** Sends a request, on a new connection if the node has restarted since the last one. */
    Call send(RaftPeer node, RaftClientRequest request) throws AlreadyClosedException {
        Call call = attempt(node, request);
        return call.unsent() ? attempt(node, request) : call;
    }

    private Call attempt(RaftPeer node, RaftClientRequest request) throws AlreadyClosedException {
        RaftClientRpc connection = to(node);
        return new Call(
                connection,
                connection
                        .sendRequestAsyncUnordered(request)
                        .whenComplete((_, failure) -> {
                            if (failure != null) {
                                discard(node, connection);
                            }
                        }));
    }

    /** Closes a connection, which fails its requests, unless it has already been replaced. */
    synchronized void discard(RaftPeer node, RaftClientRpc connection) {
        if (open.remove(node.getId(), connection)) {
            // Closing may take seconds.
            Thread.startVirtualThread(() -> close(connection));
        }
    }

    private static void close(RaftClientRpc connection) {
        try {
            connection.close();
        } catch (IOException e) {
            LOG.debug("a connection to another node did not close cleanly", e);
        }
    }

    @Override
    public void close() {
        List<RaftClientRpc> connections;
        synchronized (this) {
            closed = true;
            connections = List.copyOf(open.values());
            open.clear();
        }
        List<Thread> closing =
                connections.stream().map(it -> Thread.startVirtualThread(() -> close(it))).toList();
        try {
            for (Thread thread : closing) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
