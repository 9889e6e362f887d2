package io.runink.barn.commit;

import io.runink.api.barn.BarnCommand;
import io.runink.barn.state.FormatVersion;
import io.runink.barn.state.decision.BarnError;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the format versions that the other nodes support. A cluster is upgraded one node at a
 * time, so a new format must not enter the log until every node can read it.
 */
public final class NodeVersions {

    /** Longer than it takes to reconnect to a node that was restarted. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final long PAUSE_MILLIS = 500;

    /** How long an unresponsive node can delay an entry of the decision log. */
    private static final long PROBE_SECONDS = 2;

    private final Supplier<? extends Collection<RaftPeer>> others;
    private final BiFunction<RaftPeer, byte[], CompletableFuture<byte[]>> ask;
    private final Duration patience;

    /** The known version of each node. A node is queried again only if a newer one is required. */
    private final Map<RaftPeer, Integer> known = new ConcurrentHashMap<>();

    /** When each node was last queried in the background, from {@link System#nanoTime}. */
    private final Map<RaftPeer, Long> probed = new ConcurrentHashMap<>();

    /**
     * Creates the tracker without querying any node.
     *
     * @param others the supplier of the cluster's current other nodes
     * @param ask the function that sends a node a message for {@link ForwardedCommands#parse}
     */
    public NodeVersions(
            Supplier<? extends Collection<RaftPeer>> others,
            BiFunction<RaftPeer, byte[], CompletableFuture<byte[]>> ask) {
        this(others, ask, TIMEOUT);
    }

    /** Creates a tracker that waits for unresponsive nodes for the given time. */
    NodeVersions(
            Supplier<? extends Collection<RaftPeer>> others,
            BiFunction<RaftPeer, byte[], CompletableFuture<byte[]>> ask,
            Duration patience) {
        this.others = others;
        this.ask = ask;
        this.patience = patience;
    }

    /**
     * Returns, without waiting, whether every node is known to support a format version. The others
     * are queried in the background, for later calls.
     */
    public boolean supported(int version) {
        List<? extends RaftPeer> unknown =
                others.get().stream()
                        .filter(it -> known.getOrDefault(it, FormatVersion.FIRST) < version)
                        .toList();
        unknown.forEach(this::probe);
        return unknown.isEmpty();
    }

    private void probe(RaftPeer node) {
        long timeout = TimeUnit.SECONDS.toNanos(PROBE_SECONDS);
        long now = System.nanoTime();
        if (now - probed.getOrDefault(node, now - timeout) < timeout) {
            return;
        }
        probed.put(node, now);
        Thread.startVirtualThread(() -> {
            try {
                known.put(node, query(node, timeout));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException | TimeoutException | RuntimeException e) {
                // The version remains unknown, so a later call asks again.
            }
        });
    }

    /** Checks that the cluster can process a command. */
    public void require(BarnCommand command, @Nullable RaftPeer leader)
            throws InterruptedException {
        if (command instanceof BarnCommand.RecordDecision) {
            requireForDecision(leader);
        } else {
            require(FormatVersion.of(command));
        }
    }

    /**
     * Checks that every node supports a format version.
     *
     * @throws io.runink.api.error.RuninkException if a node is older or does not respond
     */
    public void require(int version) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        for (RaftPeer node : others.get()) {
            if (known.getOrDefault(node, FormatVersion.FIRST) < version) {
                int reads = reads(node, deadline);
                if (reads < version) {
                    throw BarnError.OLDER_NODE.exception(
                            "node '"
                                    + node.getId()
                                    + "' runs an older version that does not support this"
                                    + " operation",
                            "nothing was changed; upgrade that node, then try again");
                }
                known.put(node, reads);
            }
        }
    }

    /**
     * Checks that a service's decision can be recorded. Only the leader parses that command, and
     * the state never shows that it was used, so each process has to check again. Followers that
     * are down are therefore skipped. The others are checked because they may become the leader.
     *
     * @throws io.runink.api.error.RuninkException if a node is older, or the leader is unreachable
     */
    void requireForDecision(@Nullable RaftPeer leader) throws InterruptedException {
        for (RaftPeer node : others.get()) {
            if (known.getOrDefault(node, FormatVersion.FIRST) >= FormatVersion.SIXTH) {
                continue;
            }
            try {
                int reads = query(node, TimeUnit.SECONDS.toNanos(PROBE_SECONDS));
                if (reads < FormatVersion.SIXTH) {
                    throw BarnError.OLDER_NODE.exception(
                            "node '"
                                    + node.getId()
                                    + "' runs an older version, so this decision is not in the"
                                    + " decision log",
                            "upgrade that node");
                }
                known.put(node, reads);
            } catch (ExecutionException | TimeoutException | IllegalArgumentException e) {
                if (node.equals(leader)) {
                    throw BarnError.NO_ANSWER.exception(
                            "the leader '" + node.getId() + "' does not report its version",
                            "nothing was changed; try again");
                }
            }
        }
    }

    private int query(RaftPeer node, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        // Nodes of every version respond to an empty batch, and it changes nothing.
        byte[] question = new ForwardedCommands(List.of()).bytes();
        return ForwardedCommands.Answers.parse(
                        ask.apply(node, question).get(nanos, TimeUnit.NANOSECONDS))
                .version();
    }

    /** Queries a node's version, and retries until the deadline if the connection fails. */
    private int reads(RaftPeer node, long deadline) throws InterruptedException {
        while (true) {
            try {
                return query(node, Math.max(1, deadline - System.nanoTime()));
            } catch (ExecutionException | TimeoutException | IllegalArgumentException e) {
                if (System.nanoTime() >= deadline) {
                    throw BarnError.OLDER_NODE.exception(
                            "node '"
                                    + node.getId()
                                    + "' did not respond to the version check that is required"
                                    + " before a feature is first used in this cluster",
                            "start the node, or remove it with 'runi barn remove "
                                    + node.getId()
                                    + "'");
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        }
    }
}
