package io.runink.barn.identity;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.PutFacts;
import io.runink.barn.cluster.Address;
import io.runink.barn.cluster.CertificateAuthority;
import io.runink.barn.cluster.Credentials;
import io.runink.barn.cluster.IdentityProtocol;
import io.runink.barn.cluster.IdentityProtocol.Refusal;
import io.runink.barn.cluster.IdentityProtocol.Reply;
import io.runink.barn.cluster.IdentityProtocol.Request;
import io.runink.barn.cluster.Keys;
import io.runink.barn.cluster.Membership;
import io.runink.barn.cluster.RenewingKeyManager;
import io.runink.barn.cluster.Roster;
import io.runink.barn.state.decision.BarnError;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains a running node's identity: it lists its key, renews its certificate, and keeps its
 * roster current even while its log is not.
 */
public final class Identity implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Identity.class);

    /** The remedy for a removed node. */
    public static final String REJOIN =
            "stop its server, and join a new home under a new name with a token from 'runi nodes"
                    + " token'";

    private static final Duration POLL = Duration.ofMillis(250);

    /** The pause after contacting other nodes, which limits the load that a stranger can cause. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** A node that missed its own removal receives no messages, so it must ask. */
    private static final Duration REFRESH = Duration.ofSeconds(30);

    private static final Duration CLOSING = Duration.ofSeconds(2);

    private final Peers peers;
    private final Barn barn;
    private final Registration registration;
    private final PeerTrust trust;
    private final Thread thread;

    private volatile boolean ready;
    private volatile boolean closed;
    private volatile @Nullable Refusal refusal;
    private boolean migrated;
    private Instant refreshed = Instant.now();

    public Identity(PeerGate gate, Barn barn, Group group) {
        this.peers = gate.peers();
        this.barn = barn;
        this.registration = new Registration(peers, barn, group);
        this.trust = new PeerTrust(peers);
        this.thread = Thread.ofPlatform().name("barn-identity").daemon().unstarted(this::repeat);
        peers.votersFrom(group::electorate);
        gate.serve(new Registrar(peers, barn, group));
    }

    public void start() {
        thread.start();
    }

    /** Signals that this node is a member and has reached a leader. */
    public void ready() throws IOException {
        if (peers.member().stage() == Membership.Stage.FOUNDING) {
            registration.found();
        }
        ready = true;
    }

    public RenewingKeyManager keys() {
        return peers.keys();
    }

    public WorkerRestriction restriction() {
        return new WorkerRestriction(peers, barn);
    }

    public JoinTokens tokens() {
        return new JoinTokens(peers, barn);
    }

    /**
     * Throws if this node knows that the others refuse it.
     *
     * @throws io.runink.api.error.RuninkException if it was removed, or was never accepted
     */
    public void requireAccepted() {
        Refusal told = refusal;
        if (told != null) {
            throw told.exception();
        }
        String name = peers.member().node();
        if (peers.roster().named(name).filter(peers::lockedOut).isPresent()) {
            throw BarnError.REMOVED.exception(Registrar.removed(name), REJOIN);
        }
    }

    /** Throws if a worker has sent commands that would change the cluster's voters or members. */
    public void requirePermitted(Delivery from, List<BarnCommand> commands) {
        if (from.worker() && !commands.stream().allMatch(peers.facts()::permitsWorker)) {
            throw BarnError.VOTER_ONLY.exception(
                    "worker '" + from.sender() + "' cannot change the keys of the cluster",
                    "run the command on a voting node");
        }
    }

    static void requireVoter(Peers peers, String to) {
        if (!peers.member().votes()) {
            throw BarnError.VOTER_ONLY.exception(
                    "a worker cannot " + to, "run the command on a voting node");
        }
    }

    /** Throws if this node is a worker. */
    public void requireVoter(String to) {
        requireVoter(peers, to);
    }

    /** Whether the Barn lists a key for a node, and has not revoked it. */
    public boolean isListed(String name) {
        return peers.facts(barn).roster().named(name).filter(it -> !it.removed()).isPresent();
    }

    /** Marks a node's key as removed, if it is listed. */
    public void revoke(String name) {
        IdentityFacts facts = peers.facts(barn);
        facts.roster()
                .named(name)
                .ifPresent(
                        it -> barn.submit(new PutFacts(List.of(facts.node(name, it.asRemoved())))));
    }

    /** Whether a node's key is marked as removed. */
    private boolean isRevoked(String name) {
        return peers.roster().named(name).filter(Roster.Node::removed).isPresent();
    }

    private void repeat() {
        String last = "";
        try {
            while (!closed && refusal == null) {
                try {
                    Thread.sleep(maintain() ? PAUSE : POLL);
                    last = "";
                } catch (IOException | GeneralSecurityException | RuntimeException e) {
                    if (!closed && !e.toString().equals(last)) {
                        LOG.warn("this node's identity is not up to date: {}", e.getMessage());
                    }
                    last = e.toString();
                    Thread.sleep(PAUSE);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether other nodes were contacted. */
    private boolean maintain() throws IOException, GeneralSecurityException {
        Instant now = Instant.now();
        renewLocally(peers, now);
        boolean due = peers.keys().credentials().due(now);
        boolean asks =
                peers.takeDoubt()
                        || due
                        || isRevoked(peers.member().node())
                        || ((!ready || peers.roster().enforced())
                                && now.isAfter(refreshed.plus(REFRESH)));
        if (asks) {
            refreshed = now;
            refresh();
        }
        if (due && refusal == null && peers.keys().credentials().due(now)) {
            throw new IOException("no voting node has renewed its certificate");
        }
        if (ready && !migrated) {
            registration.migrate();
            if (peers.roster().enforced()) {
                registration.deleteAuthorityKey();
                migrated = true;
            }
        }
        return asks;
    }

    /** Renews the certificate if it is due and this node has the authority's key. */
    public static void renewLocally(Peers peers, Instant now) throws IOException {
        Credentials keys = peers.keys().credentials();
        CertificateAuthority authority = keys.signer();
        if (authority == null || !keys.due(now)) {
            return;
        }
        Membership member = peers.member();
        try {
            var key = keys.certificate().getPublicKey();
            peers.keys()
                    .replace(keys.with(authority.issue(key, member.node(), member.address(), now)));
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificate cannot be renewed", e);
        }
    }

    /** Asks the voting nodes for their roster, and for a certificate if one is due. */
    private void refresh() throws IOException, GeneralSecurityException {
        boolean enforced = peers.roster().enforced();
        for (Address voter : contacts()) {
            Credentials keys = peers.keys().credentials();
            Reply reply;
            try {
                Request request = keys.due(Instant.now()) ? Request.RENEWAL : Request.ROSTER;
                reply = IdentityProtocol.ask(voter, keys, trust, request);
            } catch (IOException e) {
                LOG.debug("a node did not send its roster", e);
                continue;
            }
            if (reply.roster() != null) {
                peers.learn(reply.roster());
            }
            if (reply.issued() != null) {
                peers.keys().replace(keys.with(Keys.certificate(reply.issued().certificate())));
            }
            // A node that is behind may not know a listed key yet.
            if (reply.refusal() != null
                    && (!enforced || reply.refusal().error() == BarnError.REMOVED)) {
                refusal = reply.refusal();
                return;
            }
        }
    }

    private List<Address> contacts() {
        Roster roster = peers.roster();
        return roster.enforced()
                ? roster.voters().stream()
                        .filter(it -> !it.name().equals(peers.member().node()))
                        .map(Roster.Node::address)
                        .toList()
                : peers.member().others().stream().map(Membership.Peer::address).toList();
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            // The thread writes to the Barn's directory, which may be replaced next.
            thread.join(CLOSING.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
