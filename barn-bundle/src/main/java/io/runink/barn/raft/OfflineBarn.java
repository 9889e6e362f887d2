package io.runink.barn.raft;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCluster.Part;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Governance;
import io.runink.barn.cluster.Address;
import io.runink.barn.cluster.Credentials;
import io.runink.barn.cluster.Invitation;
import io.runink.barn.cluster.JoinToken;
import io.runink.barn.cluster.Membership;
import io.runink.barn.cluster.Membership.Stage;
import io.runink.barn.ratis.VoteFile;
import io.runink.barn.state.Replay;
import io.runink.barn.state.Snapshot;
import io.runink.barn.state.State;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.output.DatasetChanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;

/**
 * Modifies the files of a closed Barn to create or join a cluster, restore a backup, or rebuild.
 */
public final class OfflineBarn {

    /**
     * Revisions to skip when restoring a backup. Revisions were acknowledged after the backup was
     * taken, and their fencing tokens and watches must not match new ones.
     */
    private static final long RESTORED_AHEAD = 1_000_000;

    /** Not 0: a Ratis follower expects the entry that follows term 0 to have index 0. */
    private static final long SEED_TERM = 1;

    private static final DateTimeFormatter MOMENT =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private final Path folder;
    private final Clock clock;

    public OfflineBarn(Path folder, Clock clock) {
        this.folder = folder;
        this.clock = clock;
    }

    /** Creates a cluster from this home's state, and writes the invitation for other nodes. */
    public Path found(State state, String name, Address address, Part part) throws IOException {
        Membership member =
                Membership.of(Stage.FOUNDING, UUID.randomUUID(), name, address, List.of(), part);
        Instant now = Instant.now(clock);
        Credentials keys = Credentials.first(member, now);
        Path log = folder.resolve(PeerSetup.CLUSTER_LOG);
        try {
            keys.write(folder);
            seed(
                    log,
                    RaftGroupId.valueOf(member.cluster()),
                    new State(state.image().renamed(name), state.clients(), state.decisions()));
            Path invitation = JoinToken.first(member, keys, now).write(folder);
            // Written last: without this file the Barn is still standalone, with all its state.
            member.write(folder);
            return invitation;
        } catch (IOException e) {
            // Ratis would start the group in a leftover log at the next attempt.
            delete(log.resolve(member.cluster().toString()));
            delete(folder.resolve("keys.p12"));
            delete(folder.resolve(Invitation.FILE));
            throw e;
        }
    }

    private static void delete(Path root) throws IOException {
        if (Files.exists(root)) {
            try (Stream<Path> paths = Files.walk(root)) {
                for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    /** Prepares to join a cluster, with the invitation or token in a file. */
    public void join(State state, Path invitation, String name, Address address, Part part)
            throws IOException {
        requireEmpty(state);
        Invitation.parse(Files.readAllBytes(invitation)).accept(folder, name, address, part);
    }

    /** Throws unless a Barn may be replaced by the state of a cluster. */
    public static void requireEmpty(State state) {
        if (!state.image().herds().isEmpty()) {
            throw BarnError.NOT_EMPTY.exception(
                    "this home has herds %s, but only an empty Barn can join a cluster"
                            .formatted(state.image().herds().keySet()),
                    "use a new home (RUNINK_HOME); this one was not changed");
        }
    }

    /** Replaces the entire state with a backup. The Barn is standalone afterward. */
    public Path restore(Path backup) throws IOException {
        State state = Snapshot.read(backup).state();
        // Reassign the former nodes' work to this node, because no other node would do it.
        BarnImage image = withoutFacts(state.image().renamed(Barn.ALONE));
        Path fresh = folder.resolve("restoring");
        long index = state.image().revision() + RESTORED_AHEAD;
        seed(
                fresh,
                PeerSetup.standaloneGroup(),
                new State(Replay.advanced(image, index), state.clients(), state.decisions()));
        Path former =
                aside(
                        List.of(
                                "node.json",
                                "keys.p12",
                                "invitation.json",
                                PeerSetup.CLUSTER_LOG,
                                PeerSetup.STANDALONE_LOG));
        Files.move(fresh, folder.resolve(PeerSetup.STANDALONE_LOG));
        return former;
    }

    /** Facts describe the former cluster: its nodes, keys and files. */
    private static BarnImage withoutFacts(BarnImage image) {
        Governance all = image.governance();
        return new BarnImage(
                image.revision(),
                image.herds(),
                image.contracts(),
                image.dags(),
                image.runs(),
                image.assignments(),
                image.recorded(),
                new Governance(all.vaults(), all.policies(), all.sessions())
                        .withDatasets(DatasetChanges.restored(all.datasets())),
                image.bookmarks(),
                image.progress(),
                image.automation(),
                image.nodes());
    }

    /** Discards this node's log, so that it rejoins its cluster like a new node. */
    public Path rebuild() throws IOException {
        Membership member =
                Membership.read(folder)
                        .orElseThrow(() ->
                                BarnError.BAD_MEMBER.exception(
                                        "this Barn has no other nodes to copy the state from",
                                        "restore a backup with 'runi barn restore FILE'"));
        member.at(Stage.JOINING).write(folder);
        return aside(List.of(PeerSetup.CLUSTER_LOG));
    }

    private Path aside(List<String> names) throws IOException {
        Path former = folder.resolve("former-" + MOMENT.format(Instant.now(clock)));
        Files.createDirectories(former);
        for (String name : names) {
            if (Files.exists(folder.resolve(name))) {
                Files.move(folder.resolve(name), former.resolve(name));
            }
        }
        return former;
    }

    /** Creates a log directory in the Ratis layout that starts from a snapshot. */
    private static void seed(Path groups, RaftGroupId group, State state) throws IOException {
        long index = state.image().revision();
        if (index == 0) {
            return;
        }
        Path root = groups.resolve(group.getUuid().toString());
        Path snapshots = Files.createDirectories(root.resolve("sm"));
        Path file =
                snapshots.resolve(SimpleStateMachineStorage.getSnapshotFileName(SEED_TERM, index));
        Snapshot.of(SEED_TERM, index, state).write(file);
        MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
        // Written last: a directory without this file is treated as new and emptied.
        VoteFile.write(root, SEED_TERM);
    }
}
