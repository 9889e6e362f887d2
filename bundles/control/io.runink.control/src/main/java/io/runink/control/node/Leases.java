package io.runink.control.node;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Facts;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeState;
import io.runink.api.node.NodeState.Status;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs on the leader and marks nodes as lost. It probes a node whose heartbeat is overdue, to tell
 * a dead node from a busy one. Only the verdict is written to the Barn. A new leader, or one that
 * was itself stalled, grants all nodes a full lease period.
 */
final class Leases implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Leases.class);

    /** Consecutive refused connections that show that no process listens on a node's port. */
    private static final int REFUSALS = 2;

    private static final Duration LOOK = Duration.ofSeconds(1);

    /** The time of a node's last heartbeat, on the monotonic clock. */
    private record Heard(long life, long nanos) {}

    /** The probes of one node since its last heartbeat. */
    private static final class Probes {
        private final long from;
        private long answered;
        private int refused;
        private @Nullable CompletableFuture<byte[]> pending;

        Probes(long from) {
            this.from = from;
            this.answered = from;
        }
    }

    private final Barn barn;
    private final NodeLink link;
    private final InstantSource clock;
    private final LongSupplier nanos;
    private final Supplier<LeaseTimes> setting;
    private final Map<String, NodeState> nodes = new ConcurrentHashMap<>();
    private final Map<String, Heard> heard = new ConcurrentHashMap<>();

    /** The drain deadline already handled for each node; repeating it would cost a Barn entry. */
    private final Map<String, Instant> emptied = new HashMap<>();

    private final Map<String, Probes> probes = new HashMap<>();

    private Barn.@Nullable Watch watch;
    private volatile boolean probing;
    private @Nullable Thread thread;
    private volatile boolean leading;
    private long since;
    private long looked;

    /**
     * Creates the lease tracker without starting it.
     *
     * @param nanos a clock like {@link System#nanoTime}
     */
    Leases(
            Barn barn,
            NodeLink link,
            InstantSource clock,
            LongSupplier nanos,
            Supplier<LeaseTimes> setting) {
        this.barn = barn;
        this.link = link;
        this.clock = clock;
        this.nanos = nanos;
        this.setting = setting;
        this.looked = nanos.getAsLong();
    }

    void start() {
        thread = Thread.ofPlatform().daemon().name("runink-leases").start(this::run);
    }

    private void run() {
        try {
            while (true) {
                try {
                    look();
                } catch (RuninkException e) {
                    LOG.warn("node leases will be checked again: {}", e.getMessage());
                }
                Thread.sleep(LOOK);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Handles a heartbeat. */
    Heartbeat.Answer hear(Heartbeat beat) throws IOException {
        if (!leading) {
            return Heartbeat.Answer.ELSEWHERE;
        }
        NodeState known = nodes.get(beat.node());
        if (known != null && beat.life() > known.life()) {
            // The node has joined, but this node has not seen the record yet.
            return Heartbeat.Answer.HEARD;
        }
        if (known == null || known.life() != beat.life() || known.status() == Status.LOST) {
            return Heartbeat.Answer.LOST;
        }
        heard.put(beat.node(), new Heard(beat.life(), nanos.getAsLong()));
        return Heartbeat.Answer.HEARD;
    }

    /** Marks expired nodes as lost, and requeues the runs of nodes past their drain deadline. */
    void look() {
        follow();
        LeaseTimes times = setting.get();
        long now = nanos.getAsLong();
        boolean leader = link.leads();
        if (!leader || !leading || now - looked > times.stall().toNanos()) {
            since = now;
            heard.clear();
        }
        looked = now;
        leading = leader;
        if (!leader) {
            return;
        }
        for (NodeState node : nodes.values()) {
            Heard last = heard.get(node.name());
            long from = last == null || last.life() != node.life() ? since : last.nanos();
            boolean overdue = from == since || now - from > times.overdue().toNanos();
            if (node.status() != Status.LOST
                    && (now - from > times.lease().toNanos()
                            || (probing && overdue && dead(node.name(), from, now)))) {
                // A leader that is cut off finds all others silent. Its command would wait, and be
                // forwarded to its successor, so a read must first confirm that it still leads.
                var _ = barn.image();
                if (!link.leads()) {
                    return;
                }
                barn.submit(new BarnCommand.LoseNode(node.name(), node.life(), clock.instant()));
                LOG.warn("node '{}' is lost: its runs restart on other nodes", node.name());
            }
            Instant until = node.until();
            if (until != null
                    && node.status() == Status.DRAINING
                    && !until.isAfter(clock.instant())
                    && !until.equals(emptied.get(node.name()))) {
                empty(node);
                emptied.put(node.name(), until);
            }
        }
    }

    /** Evaluates the last probe of a node, and sends the next. Never blocks. */
    private boolean dead(String node, long from, long now) {
        Probes it =
                probes.compute(
                        node, (_, old) -> old == null || old.from != from ? new Probes(from) : old);
        CompletableFuture<byte[]> last = it.pending;
        if (last != null && last.isDone()) {
            Throwable failure = last.handle((_, e) -> e).join();
            it.answered = failure == null ? now : it.answered;
            it.refused = refused(failure) ? it.refused + 1 : 0;
        }
        if (last == null || last.isDone()) {
            // No node has incarnation 0, so this renews no lease.
            it.pending = link.ask(node, Heartbeat.TOPIC, new Heartbeat(node, 0).bytes());
        }
        return it.refused >= REFUSALS || now - it.answered > setting.get().silence().toNanos();
    }

    private static boolean refused(@Nullable Throwable failure) {
        return failure != null
                && (failure instanceof ConnectException || refused(failure.getCause()));
    }

    private void follow() {
        if (watch == null) {
            BarnImage image = barn.image();
            nodes.putAll(image.nodes());
            probing = Facts.enabled(image);
            watch = barn.watch(image.revision(), change -> onChange(change.record()));
        }
    }

    private void onChange(BarnRecord record) {
        switch (record) {
            case BarnRecord.NodePut put -> put(put.node());
            case BarnRecord.NodeForgotten gone -> nodes.remove(gone.node());
            case BarnRecord.FactPut put when put.key().equals(Facts.ENABLED) -> probing = true;
            case BarnRecord.Compacted _ -> {
                BarnImage image = barn.image();
                probing = Facts.enabled(image);
                Map<String, NodeState> now = image.nodes();
                nodes.keySet().retainAll(now.keySet());
                nodes.putAll(now);
            }
            default -> {}
        }
    }

    private void put(NodeState node) {
        NodeState before = nodes.get(node.name());
        if (before == null || before.life() != node.life()) {
            // Count the join as a heartbeat, since the first one may follow the next check.
            heard.put(node.name(), new Heard(node.life(), nanos.getAsLong()));
        }
        nodes.put(node.name(), node);
    }

    /** Requeues the remaining runs of a node that can be restarted elsewhere. */
    private void empty(NodeState node) {
        BarnImage image = barn.image();
        image.running().stream()
                .filter(it -> it.uses(node.name()))
                .filter(it -> moves(image, it.run()))
                .forEach(it -> barn.submit(new BarnCommand.RequeueRun(it.run(), it.token())));
    }

    private static boolean moves(BarnImage image, String run) {
        var queued = image.automation().queue().get(run);
        var reach = queued == null ? null : queued.reach();
        return reach != null
                && !reach.outside()
                && !image.automation().cancelling().containsKey(run);
    }

    @Override
    public void close() {
        if (watch != null) {
            watch.close();
        }
        if (thread != null) {
            thread.interrupt();
        }
    }
}
