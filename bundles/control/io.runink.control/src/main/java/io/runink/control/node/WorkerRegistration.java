package io.runink.control.node;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains this node's registration as a worker: joins, sends heartbeats, updates its offer, and
 * rejoins after it was marked as lost. Heartbeats are not written to the log.
 */
final class WorkerRegistration implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerRegistration.class);

    /** How long a stopping server waits to notify the cluster. */
    private static final Duration LEAVING = Duration.ofSeconds(2);

    private final Barn barn;
    private final NodeLink link;
    private final LocalOffer own;
    private final InstantSource clock;
    private final Supplier<LeaseTimes> setting;
    private final Semaphore changed = new Semaphore(0);
    private final Thread thread =
            Thread.ofPlatform().daemon().name("runink-node").unstarted(this::run);
    private Barn.@Nullable Watch watch;
    private @Nullable NodeOffer offered;
    private volatile long life;

    /** Whether this agent had joined before and was then marked as lost. */
    private boolean back;

    private long answered = System.nanoTime();
    private boolean silent;

    /** The last reason why joining failed, which may persist throughout a cluster upgrade. */
    private @Nullable String refusal;

    WorkerRegistration(
            Barn barn,
            NodeLink link,
            LocalOffer own,
            InstantSource clock,
            Supplier<LeaseTimes> setting) {
        this.barn = barn;
        this.link = link;
        this.own = own;
        this.clock = clock;
        this.setting = setting;
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (true) {
                changed.drainPermits();
                look();
                long interval = setting.get().heartbeat().toMillis();
                boolean _ = changed.tryAcquire(interval, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void look() throws InterruptedException {
        try {
            if (watch == null) {
                BarnImage image = barn.image();
                own.learn(image);
                watch = barn.watch(image.revision(), change -> onChange(change.record()));
            }
            if (life != 0) {
                // Heartbeat first: a lost node needs a new incarnation before it updates its offer.
                beat();
            }
            NodeOffer now = own.now();
            if (life == 0 || !now.equals(offered)) {
                join(now);
            }
        } catch (RuninkException e) {
            String reason = e.problems().getFirst().text();
            if (!reason.equals(refusal)) {
                LOG.warn("this node does not accept runs from other nodes yet: {}", reason);
            }
            refusal = reason;
        }
    }

    private void onChange(BarnRecord record) {
        if (record instanceof BarnRecord.Compacted) {
            own.learn(barn.image());
        }
        if (own.learn(record)) {
            changed.release();
        }
    }

    private void join(NodeOffer offer) {
        long next = life;
        Instant drains = null;
        if (next == 0) {
            NodeState known = barn.image().nodes().get(offer.name());
            next = Math.max(clock.millis(), known == null ? 0 : known.life() + 1);
            drains = known == null || !back ? null : known.until();
        }
        barn.submit(new BarnCommand.JoinNode(offer, next, clock.instant(), drains));
        offered = offer;
        life = next;
    }

    private void beat() throws InterruptedException {
        long sent = System.nanoTime();
        switch (sent()) {
            case HEARD -> {
                answered = sent;
                silent = false;
            }
            case LOST -> {
                LOG.warn("this node was marked as lost and is rejoining the cluster");
                life = 0;
                back = true;
            }
            case ELSEWHERE -> {
                if (!silent && sent - answered > setting.get().warning().toNanos()) {
                    silent = true;
                    LOG.warn(
                            "no leader is responding: active runs continue, but wait before they"
                                    + " commit");
                }
            }
        }
    }

    private Heartbeat.Answer sent() throws InterruptedException {
        Optional<String> leader = link.leader();
        if (leader.isEmpty()) {
            return Heartbeat.Answer.ELSEWHERE;
        }
        byte[] beat = new Heartbeat(barn.node(), life).bytes();
        try {
            return Heartbeat.Answer.parse(
                    link.ask(leader.get(), Heartbeat.TOPIC, beat)
                            .get(setting.get().response().toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("the leader is not responding", e);
            return Heartbeat.Answer.ELSEWHERE;
        }
    }

    /** Leaves the cluster, so that other nodes can restart this node's runs immediately. */
    @Override
    public void close() {
        thread.interrupt();
        if (watch != null) {
            watch.close();
        }
        long last = life;
        if (last == 0) {
            return;
        }
        Thread leaving =
                Thread.ofPlatform()
                        .daemon()
                        .name("runink-leave")
                        .start(() -> {
                            try {
                                barn.submit(
                                        new BarnCommand.LoseNode(
                                                barn.node(), last, clock.instant()));
                            } catch (RuninkException e) {
                                LOG.info(
                                        "this node could not notify the cluster that it is"
                                                + " leaving: {}",
                                        e.getMessage());
                            }
                        });
        try {
            boolean _ = leaving.join(LEAVING);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
