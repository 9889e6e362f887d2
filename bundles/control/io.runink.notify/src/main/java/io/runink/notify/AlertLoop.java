package io.runink.notify;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.RuninkException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the alert check whenever alerts, receivers or deployments change, or a deadline is due. */
final class AlertLoop implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AlertLoop.class);

    /** Retry delay after a failure of the Barn, which elects a leader within a few seconds. */
    private static final Duration AGAIN = Duration.ofSeconds(2);

    /** Maximum wait, because the system clock may be adjusted. */
    private static final Duration LOOK_MAX = Duration.ofMinutes(1);

    private final Barn barn;
    private final Supplier<@Nullable Instant> look;
    private final InstantSource clock;
    private final Semaphore changed = new Semaphore(0);
    private Barn.@Nullable Watch watch;
    private @Nullable Thread thread;

    /**
     * Creates the loop without starting it.
     *
     * @param look the check, which returns the time of the next check, or null to wait for changes
     */
    AlertLoop(Barn barn, Supplier<@Nullable Instant> look, InstantSource clock) {
        this.barn = barn;
        this.look = look;
        this.clock = clock;
    }

    void start() {
        watch = barn.watch(barn.image().revision(), change -> onChange(change.record()));
        thread = Thread.ofPlatform().daemon().name("runink-notices").start(this::run);
    }

    /** Requests a check as soon as possible. */
    void wake() {
        changed.release();
    }

    private void onChange(BarnRecord record) {
        boolean news =
                switch (record) {
                    case BarnRecord.NoticePut _,
                            BarnRecord.ReceiverPut _,
                            BarnRecord.DeploymentPut _,
                            BarnRecord.MomentsDecided _,
                            BarnRecord.NodePut _,
                            BarnRecord.Compacted _ ->
                            true;
                    default -> false;
                };
        if (news) {
            wake();
        }
    }

    private void run() {
        try {
            while (true) {
                // Drain before checking, so that a change during the check triggers another.
                changed.drainPermits();
                boolean _ = changed.tryAcquire(pause().toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            // Closed.
            Thread.currentThread().interrupt();
        }
    }

    /** Runs the check, and returns how long to wait unless something changes. */
    private Duration pause() {
        try {
            Instant next = look.get();
            if (next == null) {
                return LOOK_MAX;
            }
            Duration left = Duration.between(clock.instant(), next).plusMillis(1);
            return left.compareTo(LOOK_MAX) < 0 ? left : LOOK_MAX;
        } catch (RuninkException e) {
            LOG.warn("alert processing will be retried: {}", e.getMessage());
            return AGAIN;
        }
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
