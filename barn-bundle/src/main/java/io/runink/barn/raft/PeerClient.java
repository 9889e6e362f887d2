package io.runink.barn.raft;

import io.runink.barn.raft.PeerConnections.Call;
import io.runink.barn.ratis.Settings;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.AlreadyClosedException;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;

/** A client for the other nodes. It uses their Raft port and the same mutual TLS certificates. */
public final class PeerClient implements AutoCloseable {

    private static final RaftClientRequest.Type LOCAL_READ =
            RaftClientRequest.staleReadRequestType(0);

    /** While a response is outstanding, the node is probed at this interval. */
    private static final long PROBE_AFTER_MILLIS = 1_000;

    /** Together with the interval, this equals the time that Ratis allows a command. */
    private static final long PROBE_MILLIS_MAX = 2_000;

    /** Commands and administrative requests, which fail after Ratis's default of three seconds. */
    private final PeerConnections commands;

    /** Requests for handlers, which may work much longer. */
    private final PeerConnections questions;

    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final RaftGroupId group;

    private PeerClient(
            Function<RaftProperties, RaftClientRpc> connect,
            RaftProperties properties,
            RaftGroupId group) {
        this.commands = new PeerConnections(() -> connect.apply(properties));
        this.questions =
                new PeerConnections(() -> connect.apply(Settings.checked(Settings.questions())));
        this.group = group;
    }

    static PeerClient open(PeerSetup setup, RaftProperties properties) {
        GrpcFactory grpc = setup.membership() == null ? null : new GrpcFactory(setup.parameters());
        return new PeerClient(
                options -> {
                    if (grpc == null) {
                        throw new IllegalStateException("a standalone node has no peers to query");
                    }
                    return grpc.newRaftClientRpc(ClientId.randomId(), options);
                },
                properties,
                setup.group().getGroupId());
    }

    /** Builds a request from this node. */
    RaftClientRequest request(RaftPeerId to, RaftClientRequest.Type type, Message message) {
        return RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(to)
                .setGroupId(group)
                .setCallId(calls.incrementAndGet())
                .setMessage(message)
                .setType(type)
                .build();
    }

    /**
     * Forwards commands to the leader. They are sent as a non-linearizable query, which reaches the
     * leader's state machine immediately and creates no log entry.
     */
    public CompletableFuture<byte[]> forward(RaftPeer leader, byte[] batch) {
        try {
            RaftClientRequest request =
                    query(leader, RaftClientRequest.readRequestType(true), batch);
            return content(commands.send(leader, request).reply());
        } catch (AlreadyClosedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Sends a message to the state machine of any node, leader or not. The request fails if the
     * node stops responding to probes, so the caller decides how long a working node may take.
     */
    public CompletableFuture<byte[]> ask(RaftPeer node, byte[] question) {
        try {
            Call call = questions.send(node, query(node, LOCAL_READ, question));
            watch(node, call);
            return content(call.reply());
        } catch (AlreadyClosedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void watch(RaftPeer node, Call call) {
        var _ =
                call.reply()
                        .handle((_, _) -> true)
                        .completeOnTimeout(false, PROBE_AFTER_MILLIS, TimeUnit.MILLISECONDS)
                        .thenAccept(ended -> {
                            if (!ended) {
                                probe(node, call);
                            }
                        });
    }

    /** Nodes of every version respond to an empty query at once. */
    private void probe(RaftPeer node, Call call) {
        var _ =
                call.connection()
                        .sendRequestAsyncUnordered(request(node.getId(), LOCAL_READ, Message.EMPTY))
                        .orTimeout(PROBE_MILLIS_MAX, TimeUnit.MILLISECONDS)
                        .whenComplete((_, failure) -> {
                            if (failure == null) {
                                watch(node, call);
                            } else if (call.reply().completeExceptionally(silent(node, failure))) {
                                questions.discard(node, call.connection());
                            }
                        });
    }

    private static IOException silent(RaftPeer node, Throwable cause) {
        return new IOException("node '" + node.getId() + "' is not responding", cause);
    }

    private RaftClientRequest query(RaftPeer node, RaftClientRequest.Type type, byte[] content) {
        return request(
                node.getId(), type, Message.valueOf(UnsafeByteOperations.unsafeWrap(content)));
    }

    private static CompletableFuture<byte[]> content(CompletableFuture<RaftClientReply> reply) {
        return reply.thenCompose(PeerClient::successful)
                .thenApply(it -> it.getMessage().getContent().toByteArray());
    }

    /** Sends an administrative request. A peer that is not the leader replies with the leader. */
    RaftClientReply administer(RaftPeer peer, RaftClientRequest request) throws IOException {
        RaftClientRpc connection = commands.to(peer);
        try {
            return connection.sendRequest(request);
        } catch (IOException | StatusRuntimeException e) {
            commands.discard(peer, connection);
            throw new IOException("node '" + peer + "' is not responding", e);
        }
    }

    ClientId client() {
        return client;
    }

    long call() {
        return calls.incrementAndGet();
    }

    static CompletableFuture<RaftClientReply> successful(RaftClientReply reply) {
        return reply.isSuccess()
                ? CompletableFuture.completedFuture(reply)
                : CompletableFuture.failedFuture(reply.getException());
    }

    @Override
    public void close() {
        questions.close();
        commands.close();
    }
}
