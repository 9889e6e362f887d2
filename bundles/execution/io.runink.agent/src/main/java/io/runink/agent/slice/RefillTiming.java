package io.runink.agent.slice;

import java.time.Duration;

/**
 * Decides when the pool may spend CPU time on replacements. Starting a JVM is work that the next
 * run would do anyway. A warm-up costs about three times what it saves, so it pays only on CPUs
 * that would otherwise be idle.
 */
final class RefillTiming {

    /** A slice that has worked for longer, such as a stream's, no longer delays replacements. */
    static final Duration RECENT = Duration.ofMinutes(2);

    /** Longer than the gap between the runs of a script or a backfill. */
    private static final long QUIET_NANOS = Duration.ofMillis(500).toNanos();

    /**
     * How long a launch waits for active runs to finish. A small run that shared the CPUs with new
     * slices took 25% longer, despite their low priority.
     */
    private static final long HEAD_START_NANOS = Duration.ofMillis(500).toNanos();

    private final int processors;
    private boolean working;
    private long workingSince;
    private long busyAt;

    RefillTiming(int processors, long now) {
        this.processors = processors;
        this.busyAt = now - QUIET_NANOS;
    }

    /** Records the number of working slices that were claimed within {@link #RECENT}. */
    void observe(long slices, long now) {
        if (!working) {
            workingSince = now;
        }
        working = slices > 0;
        // A new slice occupies two CPUs, one of them for the JIT compiler.
        if (2 * slices > processors) {
            busyAt = now;
        }
    }

    /** Returns whether a slice may start. For a large run, an early start saves only 1%. */
    boolean mayLaunch(SliceJvm.Pace pace, long now) {
        return pace == SliceJvm.Pace.QUICK
                ? !working || now - workingSince >= HEAD_START_NANOS
                : mayWarmUp(now);
    }

    /** Returns whether a started slice may begin its warm-up. */
    boolean mayWarmUp(long now) {
        return now - busyAt >= QUIET_NANOS;
    }

    /** Returns whether these decisions may change without a new claim. */
    boolean unsettled(long now) {
        return working || !mayWarmUp(now);
    }
}
