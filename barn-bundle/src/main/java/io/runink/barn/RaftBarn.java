package io.runink.barn;

import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Facts;
import io.runink.api.error.RuninkException;
import io.runink.api.scheme.Schemes;
import io.runink.barn.cluster.Membership;
import io.runink.barn.commit.ForwardedCommands;
import io.runink.barn.commit.GroupCommit;
import io.runink.barn.commit.NodeVersions;
import io.runink.barn.commit.Patience;
import io.runink.barn.decisionlog.DecisionLogFiles;
import io.runink.barn.decisionlog.SignedDecisionLog;
import io.runink.barn.identity.Delivery;
import io.runink.barn.identity.Identity;
import io.runink.barn.identity.PeerGate;
import io.runink.barn.link.Responders;
import io.runink.barn.raft.LocalGroup;
import io.runink.barn.raft.Members;
import io.runink.barn.raft.RaftNode;
import io.runink.barn.raft.RaftStateMachine;
import io.runink.barn.ratis.JoinedListeners;
import io.runink.barn.ratis.RatisFailures;
import io.runink.barn.state.AuthorizedBarn;
import io.runink.barn.state.ChangeLog;
import io.runink.barn.state.Fingerprint;
import io.runink.barn.state.FormatVersion;
import io.runink.barn.state.LogEntry;
import io.runink.barn.state.PolicyEnforcement;
import io.runink.barn.state.State;
import io.runink.barn.state.decision.BarnError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedKeyManager;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;

/** The open, Raft-backed Barn of one home. */
final class RaftBarn implements Barn, AutoCloseable {

    /** Changes retained for watches: a few thousand runs, at four changes per run. */
    private static final int CHANGES = 8192;

    /** Timeout for one entry. A disk that takes longer to sync is considered broken. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ChangeLog changes;
    private final RaftStateMachine machine;
    private final RaftNode node;
    private final Members members;
    private final GroupCommit commits;
    private final NodeVersions versions;
    private final Authorizer authorizer;
    private final SignedDecisionLog log;
    private final @Nullable Identity identity;

    private RaftBarn(
            Path folder,
            ChangeLog changes,
            RaftStateMachine machine,
            RaftNode node,
            Authorizer authorizer,
            SignedDecisionLog log,
            Responders responders,
            Schemes schemes) {
        this.authorizer = authorizer;
        this.log = log;
        this.changes = changes;
        this.machine = machine;
        this.node = node;
        this.members = new Members(node, folder);
        this.versions = new NodeVersions(members::others, node.link()::ask);
        IntPredicate supported = version -> !clustered() || versions.supported(version);
        var gate = new PolicyEnforcement(authorizer, InstantSource.system(), supported, schemes);
        this.commits = new GroupCommit(new Log(), gate, TIMEOUT);
        // Save every change: a node that discards its files needs the other members' addresses.
        machine.onMembersChanged(_ -> {
            members.save(null);
            JoinedListeners.markCaughtUp(node.division());
        });
        if (clustered()) {
            machine.compareStates();
        }
        PeerGate peers = node.setup().gate();
        this.identity = peers == null ? null : new Identity(peers, this, new LocalGroup(node));
        machine.onForwardedCommands(query -> answer(Delivery.parse(query), responders));
    }

    private CompletableFuture<byte[]> answer(Delivery query, Responders responders) {
        if (Responders.isQuestion(query.content())) {
            boolean restricted = query.worker() && Facts.restrictsWorkers(state().image());
            return responders.answer(query.sender(), restricted, query.content());
        }
        ForwardedCommands forwarded = ForwardedCommands.parse(query.content());
        try {
            identity().requirePermitted(query, forwarded.commands());
        } catch (RuninkException e) {
            // Ratis closes the whole stream after any other exception.
            return CompletableFuture.failedFuture(new StateMachineException(e.getMessage()));
        }
        return commits.submit(query.worker() ? query.sender() : "", forwarded)
                .thenApply(ForwardedCommands.Answers::bytes);
    }

    /** Proposes entries to the local log, or forwards commands to the leader. */
    private final class Log implements GroupCommit.Log {

        @Override
        public boolean leads() {
            // Throws if this node can no longer apply the log.
            machine.state();
            return !clustered() || node.leads();
        }

        @Override
        public CompletableFuture<?> propose(byte[] entry) {
            return node.propose(entry);
        }

        @Override
        public CompletableFuture<ForwardedCommands.Answers> forward(ForwardedCommands commands) {
            // Learn the versions now: after a failover, the former leader cannot be asked.
            versions.supported(FormatVersion.NEWEST);
            RaftPeer leader = members.leader();
            return leader == null
                    ? CompletableFuture.failedFuture(new IOException("no leader is known"))
                    : node.link()
                            .forward(leader, commands.bytes())
                            .thenApply(ForwardedCommands.Answers::parse);
        }

        @Override
        public State state() {
            return machine.state();
        }

        @Override
        public @Nullable Fingerprint fingerprint() {
            return !clustered() ? null : machine.fingerprints().latest();
        }
    }

    /**
     * Opens the Barn in a directory, creating it if necessary, and waits until it is ready.
     *
     * @param authorizer the authorizer for commands and reads
     * @throws RuninkException if the Barn cannot be opened
     */
    static RaftBarn open(Path folder, Authorizer authorizer) {
        RaftBarn barn = start(folder, authorizer, new Responders(), Schemes.RELEASED);
        try {
            barn.awaitLeader();
            return barn;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            barn.close();
            throw RatisFailures.ofStart(folder, e);
        } catch (RuntimeException e) {
            barn.close();
            throw e;
        }
    }

    /**
     * Starts the Barn in a directory. A standalone Barn is ready when this method returns.
     *
     * @param responders the handlers for requests from other nodes
     * @throws RuninkException if the Barn cannot start
     */
    static RaftBarn start(
            Path folder, Authorizer authorizer, Responders responders, Schemes schemes) {
        // The first serialization loads about 500 classes, so warm it up on another core.
        Thread.ofPlatform()
                .name("barn-warm")
                .daemon()
                .start(() -> LogEntry.parse(new LogEntry(0, List.of()).bytes()));
        ChangeLog changes = new ChangeLog(CHANGES);
        DecisionLogFiles leaves = new DecisionLogFiles(folder.resolve("ledger"));
        RaftStateMachine machine = new RaftStateMachine(changes, leaves);
        RaftNode node = RaftNode.start(folder, machine, TIMEOUT.multipliedBy(3));
        RaftBarn barn =
                new RaftBarn(
                        folder,
                        changes,
                        machine,
                        node,
                        authorizer,
                        new SignedDecisionLog(
                                machine::state,
                                leaves,
                                folder.resolve("ledger").resolve("signing.key")),
                        responders,
                        schemes);
        barn.commits.start();
        if (barn.clustered()) {
            barn.identity().start();
        }
        return barn;
    }

    /**
     * Waits indefinitely until a leader responds. A new node first joins the cluster.
     *
     * @throws RuninkException if this node was removed, or its state is damaged
     */
    void awaitLeader() throws InterruptedException {
        Membership member = node.setup().membership();
        if (member != null) {
            new LeaderWait(this, commits, changes).await(member);
        }
    }

    /** Returns the TLS identity of this node, or null if it is standalone. */
    @Nullable X509ExtendedKeyManager keys() {
        return identity == null ? null : identity.keys();
    }

    Identity identity() {
        if (identity == null) {
            throw BarnError.BAD_MEMBER.exception(
                    "this home is not in a cluster", "create one with 'runi server init'");
        }
        return identity;
    }

    /** Throws if this node knows that it was removed. */
    void requireAccepted() {
        if (identity != null) {
            identity.requireAccepted();
        }
    }

    /** Whether this node is, or was, a member of a cluster. */
    boolean clustered() {
        return node.setup().membership() != null;
    }

    @Override
    public String node() {
        return node.setup().node();
    }

    @Override
    public String id() {
        if (machine.state().decisions().salt().isEmpty()) {
            // The first log entry creates the salt, even if it is only a read.
            applied(await("a read of the Barn", commits::confirm));
        }
        return machine.state().decisions().id();
    }

    @Override
    public long submit(BarnCommand command) {
        requireAccepted();
        checkVersions(command);
        return applied(await("a command to the Barn", () -> commits.submit(command)));
    }

    @Override
    public boolean upgraded() {
        return supports(FormatVersion.ELEVENTH);
    }

    @Override
    public boolean recordsDatasets() {
        return supports(FormatVersion.THIRTEENTH);
    }

    private boolean supports(int version) {
        return !clustered()
                || versions.supported(version)
                || FormatVersion.uses(machine.state(), version);
    }

    /**
     * Rejects a command that older nodes in the cluster cannot read. Once the state uses a format
     * version, all nodes support it, so only its first use requires every node to respond.
     */
    private void checkVersions(BarnCommand command) {
        if (clustered() && !FormatVersion.uses(machine.state(), FormatVersion.of(command))) {
            try {
                versions.require(command, members.leader());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw RatisFailures.unanswered("a command to the Barn", e);
            }
        }
    }

    @Override
    public BarnImage image() {
        if (!clustered()) {
            // Ratis steps down after a long pause. A read through the log waits for the election.
            await(
                    "a read of the Barn",
                    () ->
                            node.confirm()
                                    .thenApply(_ -> 0L)
                                    .exceptionallyCompose(_ -> commits.confirm()));
        } else {
            requireAccepted();
            applied(await("a read of the Barn", commits::confirm));
        }
        return machine.state().image();
    }

    /** Waits until a revision is applied locally, so that followers also read their own writes. */
    private long applied(long revision) {
        try {
            for (Patience patience = new Patience(TIMEOUT); patience.remains(); ) {
                if (changes.await(revision, Patience.STEP)) {
                    return revision;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        machine.state();
        throw BarnError.NO_ANSWER.exception(
                "revision '%d' is durable but did not reach this node in time".formatted(revision),
                "see 'runi barn status'");
    }

    @Override
    public Watch watch(long after, Consumer<Change> listener) {
        if (after <= machine.state().image().revision()) {
            // The state is published slightly before its changes are.
            applied(after);
        }
        return changes.watch(after, listener);
    }

    @Override
    public Barn as(Principal who) {
        return new AuthorizedBarn(this, who, authorizer, InstantSource.system());
    }

    /** Returns the decision log. In a new Barn, {@link #id} first creates the required salt. */
    SignedDecisionLog log() {
        id();
        return log;
    }

    private static <T> T await(String what, Supplier<CompletableFuture<T>> request) {
        // Group commit times out first, with a more specific error.
        return new Patience(TIMEOUT.multipliedBy(2)).await(what, request.get());
    }

    /** Takes a snapshot and returns the last index that it covers. */
    long snapshot() {
        // Wait even if it fails: a new request would share the result of an unfinished one.
        CompletableFuture<Void> failure = machine.snapshotFailure();
        await("a snapshot of the Barn", () -> node.snapshot().thenApply(_ -> failure.getNow(null)));
        return snapshotIndex();
    }

    /** Returns the last index that a snapshot covers, or -1 if there is no snapshot. */
    long snapshotIndex() {
        SnapshotInfo latest = machine.getLatestSnapshot();
        return latest == null ? -1 : latest.getIndex();
    }

    Members members() {
        return members;
    }

    RaftNode raft() {
        return node;
    }

    /** Returns the locally applied state. This read is not linearizable. */
    State state() {
        return machine.state();
    }

    @Override
    public void close() {
        if (identity != null) {
            identity.close();
        }
        commits.close();
        changes.close();
        machine.closing();
        node.close();
    }
}
