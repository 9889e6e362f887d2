package io.runink.control.waiting;

import io.runink.api.run.WaitReason;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the reason why a run is waiting. Computing it requires a scheduling decision over all
 * queued runs, so it is refreshed less often the longer the run waits.
 */
public final class WaitReasonCache {

    private static final long PAUSE_MIN = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long PAUSE_MAX = TimeUnit.SECONDS.toNanos(10);

    private final Function<String, Optional<WaitReason>> decided;
    private final LongSupplier nanos;
    private String run = "";
    private @Nullable WaitReason reason;
    private long pause;
    private long next;

    /**
     * Creates an empty cache.
     *
     * @param decided the function that computes the reason for a run
     * @param nanos a clock like {@link System#nanoTime}
     */
    public WaitReasonCache(Function<String, Optional<WaitReason>> decided, LongSupplier nanos) {
        this.decided = decided;
        this.nanos = nanos;
    }

    /** Returns why a run is waiting; empty if it is not known to be waiting. */
    public Optional<WaitReason> why(String of) {
        long now = nanos.getAsLong();
        boolean another = !of.equals(run);
        if (another || now - next >= 0) {
            pause = another ? PAUSE_MIN : Math.min(2 * pause, PAUSE_MAX);
            run = of;
            next = now + pause;
            reason = decided.apply(of).orElse(null);
        }
        return Optional.ofNullable(reason);
    }
}
