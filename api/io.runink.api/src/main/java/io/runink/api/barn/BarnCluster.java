package io.runink.api.barn;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Administers the Raft cluster that replicates the Barn. Available as soon as the kernel starts, so
 * that it can report why the Barn is unavailable.
 */
public interface BarnCluster {

    /**
     * A cluster member.
     *
     * @param name the node's name, unique in the cluster and never reused after removal
     * @param address the {@code host:port} at which other nodes reach it; empty if it is standalone
     * @param role {@code leader}, {@code follower}, {@code silent} if it does not respond to the
     *     leader, or {@code unknown} if there is no leader
     * @param committed the last index it is known to have committed, or -1
     */
    record Member(String name, String address, String role, long committed) {}

    /**
     * This node's view of the cluster.
     *
     * @param node this node's name
     * @param state {@code ready}, {@code waiting} for a leader, or {@code refused}
     * @param reason the reason for the state {@code refused}, or null
     * @param leader the leader's name, or null
     * @param term the leader's term
     * @param revision the revision of the local image
     * @param snapshot the last index that a snapshot covers, or -1
     * @param members all nodes, sorted by name; only this node if there is no cluster
     */
    record Status(
            String node,
            String state,
            @Nullable String reason,
            @Nullable String leader,
            long term,
            long revision,
            long snapshot,
            List<Member> members) {
        public Status {
            members = List.copyOf(members);
        }
    }

    /**
     * A node's role in its cluster.
     *
     * @param votes true for a voting node, which replicates the Barn and elects leaders; false for
     *     a worker, which only follows the log and executes runs
     * @param labels the labels that runs can require, such as {@code zone=eu}
     */
    record Part(boolean votes, SortedMap<String, String> labels) {

        /** A voting node without labels. */
        public static final Part KEEPER = new Part(true, new TreeMap<>());

        public Part {
            labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        }
    }

    /**
     * A join token, without its secret.
     *
     * @param role {@code voter} or {@code worker}
     * @param reusable true only for the first node's invitation file
     * @param state one of "valid", "used", "expired" and "revoked"
     * @param node the last node that joined with it, or empty
     */
    record Token(
            String id, String role, Instant expires, boolean reusable, String state, String node) {}

    /** A new join token. Its secret is returned only once, and is not stored. */
    record IssuedToken(Token token, String secret) {
        @Override
        public String toString() {
            return token.toString();
        }
    }

    Status status();

    /** Returns this node's role. A standalone node is a voting node. */
    default Part part() {
        return Part.KEEPER;
    }

    /** Like {@link #found(String, String)}, for a node with labels. */
    default Path found(String name, String address, Part part) {
        return found(name, address);
    }

    /** Like {@link #join(Path, String, String)}, for a node with the given role. */
    default void join(Path invitation, String name, String address, Part part) {
        join(invitation, name, address);
    }

    /**
     * Like {@link #join(Path, String, String)}, with the content of a token or invitation.
     *
     * @param votes whether the node votes; null for the token's role
     */
    default void join(
            byte[] token,
            String name,
            String address,
            @Nullable Boolean votes,
            SortedMap<String, String> labels) {
        throw new UnsupportedOperationException("join tokens");
    }

    /** Issues a token with which one node can join. */
    default IssuedToken issueToken(boolean votes, Instant expires) {
        throw new UnsupportedOperationException("join tokens");
    }

    /** Returns the join tokens, by expiry. */
    default List<Token> tokens() {
        return List.of();
    }

    /** Revokes a join token. Nodes that joined with it remain. */
    default Token revokeToken(String id) {
        throw new UnsupportedOperationException("join tokens");
    }

    /**
     * Makes this home the first node of a cluster, with a new certificate authority. The kernel
     * must exit afterward.
     *
     * @param name the node's name
     * @param address the {@code host:port} to listen on
     * @return the invitation file; anyone who can read it can join the cluster for one day
     */
    Path found(String name, String address);

    /**
     * Prepares this home, whose Barn must be empty, to join a cluster at its next start. The kernel
     * must exit afterward.
     */
    void join(Path invitation, String name, String address);

    /**
     * Returns the key manager with this node's cluster identity, for use on other ports. Its
     * certificate is renewed automatically. Empty if there is no cluster.
     */
    default Optional<X509ExtendedKeyManager> certificate() {
        return Optional.empty();
    }

    /** Removes a node from the cluster and locks it out, even if it is unreachable. */
    void remove(String name);

    /**
     * Takes a snapshot, so that older log entries can be purged.
     *
     * @return the last index in the snapshot
     */
    long snapshot();

    /**
     * Backs up the state to a new file, using a linearizable read.
     *
     * @return the backup's revision
     */
    long backup(Path file);

    /**
     * Replaces this home's Barn with a backup, and moves the old files aside. The home leaves its
     * cluster, and can create a new one. The kernel must exit afterward.
     *
     * @return the location of the old files
     */
    Path restore(Path file);

    /**
     * Discards this node's log, which may be damaged. The node replicates all state from the others
     * at its next start. The kernel must exit afterward.
     *
     * @return the location of the old files
     */
    Path rebuild();

    /** Restricts all workers to the runs that are assigned to them, or trusts them again. */
    default void restrictWorkers(boolean restricted) {
        throw new UnsupportedOperationException("restricted workers");
    }
}
