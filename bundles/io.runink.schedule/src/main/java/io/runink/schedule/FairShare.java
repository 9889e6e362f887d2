package io.runink.schedule;

import io.runink.api.run.QueueScheduler.Decision;
import io.runink.api.run.QueueScheduler.View;
import java.time.Duration;
import java.time.Instant;

/**
 * Whose turn it is. Herds take what is guaranteed to them before others borrow it; then the herd
 * with the smallest dominant share for its weight is asked for its first run, again and again. A
 * run that does not fit is passed over. So that small runs cannot keep a large one out for ever,
 * room is kept for those that have waited longer than {@link #PATIENCE}.
 *
 * <p>Backfills have time: the first of their runs starts where it fits, further ones only if one
 * more of that size would fit beside, so that a live run need not wait for them. Nor is room kept
 * free for them.
 */
final class FairShare {

    /** Longer than most runs take: until then, room is not kept free for anybody. */
    static final Duration PATIENCE = Duration.ofMinutes(10);

    private FairShare() {}

    static Decision decide(View view, Instant now) {
        return Round.decide(ClusterIndex.of(view), now);
    }
}
