package io.runink.service.cluster;

import io.runink.api.barn.BarnCluster;
import io.runink.api.barn.BarnCluster.Member;
import io.runink.api.node.ClusterStorage.BackupContents;
import io.runink.api.node.ClusterStorage.FileCopies;
import io.runink.service.Caller;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Administers the Barn's cluster. For the owner, authorization does not need the Barn. */
public interface ClusterAdmin {

    /** The Barn's status. The files are null without a leader, or if none are replicated. */
    record BarnStatus(BarnCluster.Status barn, @Nullable FileCopies files) {}

    record BarnMembers(List<Member> members) {}

    record MemberName(String name) {}

    record RemovedMember(String removed) {}

    /** The last log index that a snapshot covers. */
    record BarnSnapshot(long snapshot) {}

    /**
     * A backup to write, verify or restore.
     *
     * @param partial whether to write it even if something is missing, or to restore it without
     *     what requires the master key
     */
    record BackupFile(Path file, boolean partial, boolean encrypt) {}

    record BarnBackup(Path backup, long revision, BackupContents contents) {}

    record FindLost(boolean forget) {}

    record LostFiles(List<String> files, boolean forgotten) {}

    /**
     * An object store for replicated files.
     *
     * @param secret {@code HERD/NAME}, or empty
     * @param ca a file with the certificates to trust
     */
    record UseStore(String uri, String secret, Map<String, String> options, @Nullable Path ca) {}

    /** The cluster's directory in the object store, or empty. */
    record StoreInUse(String store) {}

    /** The directory to which the Barn's previous files were moved. */
    record ReplacedBarn(Path former) {}

    /**
     * The result of a restore.
     *
     * @param former the directory to which the previous files were moved
     * @param undoneErasures the IDs of the erasures that were approved after the backup, as far as
     *     the home had recorded them
     */
    record RestoredHome(Path former, List<String> undoneErasures) {}

    record FirstNode(String name, String listen, Map<String, String> labels) {}

    record CreatedCluster(String node, String listen, Path invitation) {}

    /**
     * A joining node.
     *
     * @param invitation the file with the join token, which is read unless {@code token} is given
     * @param role {@code voter} or its synonym {@code keeper}, {@code worker}, or empty for the
     *     token's role
     */
    record JoiningNode(
            Path invitation,
            String name,
            String listen,
            String role,
            Map<String, String> labels,
            byte @Nullable [] token) {}

    /**
     * A request for a join token.
     *
     * @param role {@code voter} or {@code worker}; null for a worker
     * @param expires how long the token is valid; null for one hour
     */
    record NewJoinToken(@Nullable String role, @Nullable Duration expires) {}

    record JoinTokenList(List<BarnCluster.Token> tokens) {}

    record JoinTokenId(String id) {}

    record JoinedNode(String node, String listen) {}

    BarnStatus status(Caller caller);

    BarnMembers members(Caller caller);

    RemovedMember remove(Caller caller, MemberName request);

    BarnSnapshot snapshot(Caller caller);

    BarnBackup backup(Caller caller, BackupFile request);

    BarnBackup verify(Caller caller, BackupFile request);

    LostFiles lost(Caller caller, FindLost request);

    StoreInUse useStore(Caller caller, UseStore request);

    StoreInUse leaveStore(Caller caller);

    RestoredHome restore(Caller caller, BackupFile request);

    /** Discards this node's state, so that it is replicated from the others at the next start. */
    ReplacedBarn rebuild(Caller caller);

    CreatedCluster create(Caller caller, FirstNode request);

    JoinedNode join(Caller caller, JoiningNode request);

    /** Issues a token with which one node can join. */
    BarnCluster.IssuedToken issueToken(Caller caller, NewJoinToken request);

    JoinTokenList tokens(Caller caller);

    BarnCluster.Token revokeToken(Caller caller, JoinTokenId request);
}
