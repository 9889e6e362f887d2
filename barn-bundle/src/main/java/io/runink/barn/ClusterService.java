package io.runink.barn;

import io.runink.api.barn.BarnCluster;
import io.runink.api.command.KernelInfo;
import io.runink.api.error.RuninkException;
import io.runink.barn.BarnNode.Opened;
import io.runink.barn.cluster.Address;
import io.runink.barn.cluster.Invitation;
import io.runink.barn.cluster.LegacyInvitation;
import io.runink.barn.cluster.Membership;
import io.runink.barn.raft.OfflineBarn;
import io.runink.barn.ratis.RatisFailures;
import io.runink.barn.state.Snapshot;
import io.runink.barn.state.State;
import io.runink.barn.state.decision.BarnError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import javax.net.ssl.X509ExtendedKeyManager;
import org.apache.ratis.server.DivisionInfo;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Cluster administration commands for operators. */
@Component(service = BarnCluster.class)
public final class ClusterService implements BarnCluster {

    /** Timeout for the Raft group to agree on a membership change. */
    private static final Duration CHANGE = Duration.ofSeconds(30);

    /** Timeout for the Barn to either open or fail. */
    private static final Duration OPENING = Duration.ofSeconds(40);

    private final BarnNode node;
    private final boolean stays;

    @Activate
    public ClusterService(@Reference BarnNode node, @Reference KernelInfo kernel) {
        this.node = node;
        this.stays = kernel.server();
    }

    @Override
    public Status status() {
        return switch (opened()) {
            case Opened.Open(RaftBarn barn) -> status(barn, "ready");
            case Opened.Waiting(RaftBarn barn) -> status(barn, "waiting");
            case Opened.Refused(RuninkException reason) -> refused("", reason);
        };
    }

    private static Status refused(String node, RuninkException reason) {
        return new Status(
                node, "refused", reason.problems().getFirst().text(), null, -1, -1, -1, List.of());
    }

    private static Status status(RaftBarn barn, String state) {
        State applied;
        try {
            barn.requireAccepted();
            applied = barn.state();
        } catch (RuninkException e) {
            return refused(barn.node(), e);
        }
        DivisionInfo info = barn.raft().division().getInfo();
        List<Member> members = barn.members().list();
        return new Status(
                barn.node(),
                state,
                null,
                members.stream()
                        .filter(it -> it.role().equals("leader"))
                        .map(Member::name)
                        .findFirst()
                        .orElse(null),
                info.getCurrentTerm(),
                applied.image().revision(),
                barn.snapshotIndex(),
                members);
    }

    /** Returns the result of opening the Barn, waiting while it starts. */
    private Opened opened() {
        try {
            long deadline = System.nanoTime() + OPENING.toNanos();
            Opened opened = node.opened();
            while (opened == null && System.nanoTime() - deadline < 0) {
                Thread.sleep(Duration.ofMillis(20));
                opened = node.opened();
            }
            if (opened != null) {
                return opened;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw BarnError.NO_ANSWER.exception(
                "the Barn is still starting", "nothing was changed; try again");
    }

    /** Returns the open Barn, or throws the reason why it is unavailable. */
    private RaftBarn barn() {
        Opened _ = opened();
        return node.barn();
    }

    @Override
    public Path found(String name, String address) {
        return found(name, address, Part.KEEPER);
    }

    @Override
    public Path found(String name, String address, Part part) {
        State state = settled("create a cluster");
        Address listen = Address.parse(address);
        return offline(foundation -> {
            listen.requireFree();
            return foundation.found(state, name, listen, part);
        });
    }

    @Override
    public void join(Path invitation, String name, String address) {
        join(invitation, name, address, Part.KEEPER);
    }

    @Override
    public void join(Path invitation, String name, String address, Part part) {
        OfflineBarn.requireEmpty(settled("join a cluster"));
        try {
            join(Files.readAllBytes(invitation), name, address, part.votes(), part.labels());
        } catch (IOException e) {
            throw unwritten(invitation, e);
        }
    }

    @Override
    public void join(
            byte[] token,
            String name,
            String address,
            @Nullable Boolean votes,
            SortedMap<String, String> labels) {
        OfflineBarn.requireEmpty(settled("join a cluster"));
        Address listen = Address.parse(address);
        Invitation invitation = Invitation.parse(token);
        Part part = new Part(votes == null ? invitation.votes() : votes, labels);
        offline(_ -> {
            listen.requireFree();
            if (invitation instanceof LegacyInvitation legacy) {
                legacy.requireAccepted(name, listen);
            }
            invitation.accept(node.folder(), name, listen, part);
            return node.folder();
        });
    }

    @Override
    public IssuedToken issueToken(boolean votes, Instant expires) {
        return barn().identity().tokens().issue(votes, expires);
    }

    @Override
    public void restrictWorkers(boolean restricted) {
        barn().identity().restriction().set(restricted);
    }

    @Override
    public List<Token> tokens() {
        return barn().clustered() ? barn().identity().tokens().list() : List.of();
    }

    @Override
    public Token revokeToken(String id) {
        return barn().identity().tokens().revoke(id);
    }

    @Override
    public Part part() {
        Membership member = barn().raft().setup().membership();
        Part part = member == null ? null : member.part();
        return part == null ? Part.KEEPER : part;
    }

    /** Returns the current state, and throws unless the Barn is standalone. */
    private State settled(String to) {
        Opened opened = opened();
        if (opened instanceof Opened.Refused(RuninkException reason)) {
            throw reason;
        }
        if (!(opened instanceof Opened.Open(RaftBarn barn)) || barn.clustered()) {
            throw BarnError.NOT_EMPTY.exception(
                    "cannot " + to + ": this home already belongs to one",
                    "see 'runi barn status', or set RUNINK_HOME to create a new home");
        }
        return barn.state();
    }

    @Override
    public Optional<X509ExtendedKeyManager> certificate() {
        return Optional.ofNullable(barn().keys());
    }

    @Override
    public void remove(String name) {
        try {
            NodeRemoval.remove(barn(), name, CHANGE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RatisFailures.unanswered("a Barn membership change", e);
        }
    }

    @Override
    public long snapshot() {
        return barn().snapshot();
    }

    @Override
    public long backup(Path file) {
        RaftBarn barn = barn();
        barn.image();
        State state = barn.state();
        long revision = state.image().revision();
        try {
            if (Files.exists(file)) {
                throw BarnError.FILES.exception(
                        "file '" + file + "' already exists", "specify another file name");
            }
            Snapshot.of(0, revision, state).write(file);
            return revision;
        } catch (IOException e) {
            throw unwritten(file, e);
        }
    }

    @Override
    public Path restore(Path file) {
        if (!Files.isRegularFile(file)) {
            throw BarnError.FILES.exception(
                    "backup file '" + file + "' does not exist",
                    "specify a file created by 'runi barn backup'");
        }
        return offline(foundation -> foundation.restore(file));
    }

    @Override
    public Path rebuild() {
        return offline(OfflineBarn::rebuild);
    }

    /** An operation on the files of a closed Barn. */
    private interface Change {
        Path of(OfflineBarn foundation) throws IOException;
    }

    private Path offline(Change change) {
        if (stays) {
            throw BarnError.SERVER_RUNS.exception(
                    "a running server is using this home's Barn",
                    "stop it first with 'runi server stop'");
        }
        try {
            node.retire();
            return change.of(new OfflineBarn(node.folder(), Clock.systemUTC()));
        } catch (IOException e) {
            throw unwritten(node.folder(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RatisFailures.unanswered("a request to the Barn", e);
        }
    }

    private static RuninkException unwritten(Path file, IOException cause) {
        return new RuninkException(
                BarnError.FILES.problem(
                        "'" + file + "' cannot be read or written: " + cause.getMessage(),
                        "check the disk and the owner, then try again"),
                cause);
    }
}
