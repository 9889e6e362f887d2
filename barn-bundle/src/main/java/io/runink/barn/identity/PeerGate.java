package io.runink.barn.identity;

import io.runink.barn.cluster.IdentityProtocol;
import io.runink.barn.cluster.IdentityProtocol.Reply;
import io.runink.barn.cluster.IdentityProtocol.Request;
import io.runink.barn.cluster.Keys;
import io.runink.barn.cluster.Roster;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.GroupInfoRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.SetConfigurationRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.apache.ratis.thirdparty.io.grpc.Contexts;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes every message on the cluster port by the sender's TLS key. Streams stay open for days,
 * so checking only the handshake would not lock out a removed node.
 */
public final class PeerGate implements ServerInterceptor, GrpcServices.Customizer {

    private static final String RAFT_SERVICE = "ratis.grpc.RaftServerProtocolService";

    private static final Context.Key<PublicKey> CALLER = Context.key("caller");

    private final Peers peers;
    private volatile @Nullable Registrar registrar;

    public PeerGate(Peers peers) {
        this.peers = peers;
    }

    Peers peers() {
        return peers;
    }

    /** Sets the handler of the identity protocol, once the Barn has started. */
    void serve(Registrar handler) {
        registrar = handler;
    }

    @Override
    public NettyServerBuilder customize(
            NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
        return builder.addService(
                        ServerServiceDefinition.builder(IdentityProtocol.SERVICE)
                                .addMethod(
                                        IdentityProtocol.METHOD,
                                        ServerCalls.asyncUnaryCall(this::answer))
                                .build())
                .intercept(this);
    }

    private void answer(Request request, StreamObserver<Reply> replies) {
        try {
            Registrar handler = Objects.requireNonNull(registrar, "the node is starting");
            replies.onNext(handler.answer(CALLER.get(), request));
            replies.onCompleted();
        } catch (GeneralSecurityException | RuntimeException e) {
            replies.onError(Status.UNAVAILABLE.withDescription(e.getMessage()).asException());
        }
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        X509Certificate certificate = certificate(call);
        if (IdentityProtocol.SERVICE.equals(call.getMethodDescriptor().getServiceName())) {
            Context context = Context.current().withValue(CALLER, certificate.getPublicKey());
            return Contexts.interceptCall(context, call, headers, next);
        }
        return new Checked<>(call, next.startCall(call, headers), certificate);
    }

    private static X509Certificate certificate(ServerCall<?, ?> call) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        try {
            return (X509Certificate) Objects.requireNonNull(session).getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException e) {
            throw Status.UNAUTHENTICATED.withCause(e).asRuntimeException();
        }
    }

    /** Passes on a call's messages until one is refused. */
    private final class Checked<Q> extends SimpleForwardingServerCallListener<Q> {

        private final ServerCall<Q, ?> call;
        private final String key;
        private final String subject;
        private final boolean raft;
        private boolean refused;

        Checked(ServerCall<Q, ?> call, ServerCall.Listener<Q> next, X509Certificate certificate) {
            super(next);
            this.call = call;
            this.key = Keys.fingerprint(certificate.getPublicKey());
            this.subject = certificate.getSubjectX500Principal().getName().replace("CN=", "");
            this.raft = RAFT_SERVICE.equals(call.getMethodDescriptor().getServiceName());
        }

        @Override
        public void onMessage(Q message) {
            if (refused) {
                return;
            }
            Roster roster = peers.roster();
            Roster.Node node = roster.withKey(key).orElse(null);
            if (!roster.enforced() && (node == null || !node.removed())) {
                super.onMessage(signed(message, subject, false));
            } else if (node == null) {
                peers.doubt();
                refuse("the Barn does not list the key of node '" + subject + "'");
            } else if (permits(node, message, roster)) {
                super.onMessage(signed(message, node.name(), !node.votes()));
            } else {
                String reason = node.removed() ? "was removed" : "may not send this request";
                refuse("node '" + node.name() + "' " + reason);
            }
        }

        private boolean permits(Roster.Node node, Q message, Roster roster) {
            if (peers.lockedOut(node)) {
                return false;
            }
            boolean voter = node.votes() && !node.removed();
            return switch (message) {
                // Only the leader's own process writes to the log, after deciding the commands.
                case RaftClientRequestProto it ->
                        !node.removed() && (it.hasRead() || it.hasStaleRead());
                case SetConfigurationRequestProto it -> voter || changesOnly(node, it, roster);
                case GroupInfoRequestProto _ -> true;
                default -> raft ? node.votes() : voter;
            };
        }

        private void refuse(String reason) {
            refused = true;
            call.close(Status.PERMISSION_DENIED.withDescription(reason), new Metadata());
        }

        @Override
        public void onHalfClose() {
            if (!refused) {
                super.onHalfClose();
            }
        }
    }

    @SuppressWarnings("unchecked") // The result has the class of the message.
    private static <Q> Q signed(Q message, String sender, boolean worker) {
        if (!(message instanceof RaftClientRequestProto request)
                || !(request.hasRead() || request.hasStaleRead())
                || request.getMessage().getContent().isEmpty()) {
            return message;
        }
        ByteString content =
                ByteString.copyFrom(Delivery.header(sender, worker))
                        .concat(request.getMessage().getContent());
        return (Q)
                request.toBuilder()
                        .setMessage(request.getMessage().toBuilder().setContent(content))
                        .build();
    }

    /** Whether a change only takes a node out of the group, or adds it as a worker. */
    static boolean changesOnly(
            Roster.Node node, SetConfigurationRequestProto change, Roster roster) {
        String name = node.name();
        return change.getMode() == SetConfigurationRequestProto.Mode.COMPARE_AND_SET
                && names(change.getPeersList(), "")
                        .equals(names(change.getCurrentPeersList(), name))
                && names(change.getListenersList(), node.removed() ? "" : name)
                        .equals(names(change.getCurrentListenersList(), name))
                // Ratis compares only the names of the members.
                && Stream.concat(change.getPeersList().stream(), change.getListenersList().stream())
                        .allMatch(it -> isListed(it, roster));
    }

    private static Set<String> names(List<RaftPeerProto> members, String except) {
        return members.stream()
                .map(it -> it.getId().toStringUtf8())
                .filter(it -> !it.equals(except))
                .collect(Collectors.toSet());
    }

    private static boolean isListed(RaftPeerProto member, Roster roster) {
        // Clients prefer these other addresses, so a worker could divert a voter's requests to
        // itself.
        if (member.getPriority() != 0
                || !(member.getClientAddress()
                                + member.getAdminAddress()
                                + member.getDataStreamAddress())
                        .isEmpty()) {
            return false;
        }
        return roster.named(member.getId().toStringUtf8())
                .filter(it -> it.votes() != (member.getStartupRole() == RaftPeerRole.LISTENER))
                .filter(it -> it.address().text().equals(member.getAddress()))
                .isPresent();
    }
}
