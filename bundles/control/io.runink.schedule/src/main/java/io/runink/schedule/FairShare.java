package io.runink.schedule;

import io.runink.api.run.QueueScheduler.Decision;
import io.runink.api.run.QueueScheduler.View;
import java.time.Duration;
import java.time.Instant;

/**
 * Orders queued runs by fair share. Herds receive their guarantee before others may borrow it.
 * After that, the herd with the smallest weighted dominant share repeatedly starts its first run. A
 * run that does not fit is skipped. To prevent starvation of large runs, capacity is reserved for
 * those that have waited longer than {@link #PATIENCE}.
 *
 * <p>Backfills have the lowest priority and get no reservations. The first backfill run starts
 * wherever it fits; further ones start only if another of the same size would still fit, so that
 * live runs need not wait for them.
 */
final class FairShare {

    /** How long a run waits before capacity is reserved for it; longer than most runs take. */
    static final Duration PATIENCE = Duration.ofMinutes(10);

    private FairShare() {}

    static Decision decide(View view, Instant now) {
        return SchedulingRound.decide(ClusterIndex.of(view), now);
    }
}
