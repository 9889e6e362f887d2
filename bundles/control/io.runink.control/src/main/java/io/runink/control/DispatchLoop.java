package io.runink.control;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.RuninkException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Evaluates the queue or the deployments on each relevant change and at each scheduled time. */
final class DispatchLoop implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DispatchLoop.class);

    /** The retry delay after a failure of the Barn, which elects a leader within a few seconds. */
    private static final Duration AGAIN = Duration.ofSeconds(1);

    /** The maximum sleep time, because the system clock may be adjusted. */
    private static final Duration LOOK_MAX = Duration.ofMinutes(1);

    private final Barn barn;
    private final String name;
    private final Supplier<Dispatcher.Rest> look;
    private final Predicate<BarnRecord> news;
    private final InstantSource clock;
    private final Semaphore changed = new Semaphore(0);

    /** Whether work is pending. If not, only trigger events wake the loop. */
    private volatile boolean waiting = true;

    private Barn.@Nullable Watch watch;
    private @Nullable Thread thread;

    /**
     * Creates the loop without starting it.
     *
     * @param name the thread name
     * @param look the evaluation, which submits due work and returns what remains
     * @param news the records that wake the loop even when no work is pending
     */
    DispatchLoop(
            Barn barn,
            String name,
            Supplier<Dispatcher.Rest> look,
            Predicate<BarnRecord> news,
            InstantSource clock) {
        this.barn = barn;
        this.name = name;
        this.look = look;
        this.news = news;
        this.clock = clock;
    }

    void start() {
        watch = barn.watch(barn.image().revision(), change -> onChange(change.record()));
        thread = Thread.ofPlatform().daemon().name(name).start(this::run);
    }

    /** Requests an evaluation even though the Barn has not changed. */
    void wake() {
        changed.release();
    }

    private void onChange(BarnRecord record) {
        if (waiting || news.test(record) || record instanceof BarnRecord.Compacted) {
            changed.release();
        }
    }

    private void run() {
        try {
            while (true) {
                // Drain first, so that changes during the evaluation wake the loop again.
                changed.drainPermits();
                waiting = true;
                boolean _ = changed.tryAcquire(look().toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            // The loop was closed.
            Thread.currentThread().interrupt();
        }
    }

    /** Runs one evaluation and returns how long to sleep if nothing changes. */
    private Duration look() {
        try {
            Dispatcher.Rest rest = look.get();
            waiting = rest.waiting();
            Instant next = rest.next();
            if (next == null) {
                return LOOK_MAX;
            }
            Duration left = Duration.between(clock.instant(), next).plusMillis(1);
            return left.compareTo(LOOK_MAX) < 0 ? left : LOOK_MAX;
        } catch (RuninkException e) {
            LOG.warn("{} will retry: {}", name, e.getMessage());
            return AGAIN;
        } catch (RuntimeException e) {
            // Without this thread, the node would never start a run again.
            LOG.error("{} will retry", name, e);
            return LOOK_MAX;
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
