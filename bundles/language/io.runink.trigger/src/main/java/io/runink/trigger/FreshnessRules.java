package io.runink.trigger;

import io.runink.api.deploy.Freshness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Decides when data must be refreshed so that it never exceeds its maximum age. */
final class FreshnessRules {

    /** A failed run is retried after the maximum age divided by this. */
    private static final int AGAIN = 10;

    private FreshnessRules() {}

    /**
     * Returns when a run must start: before the data becomes stale by the 90th percentile of run
     * durations, or immediately if there was no run yet.
     */
    static Instant due(Duration age, Freshness known, Instant now) {
        Instant read = known.read();
        Instant tried = known.tried();
        Instant due = read == null ? now : read.plus(age).minus(usual(known.lasted()));
        // Runs that take longer than the maximum age would only keep the node busy.
        Instant earliest = tried == null ? due : tried.plus(age.dividedBy(AGAIN));
        return due.isBefore(earliest) ? earliest : due;
    }

    private static Duration usual(List<Long> lasted) {
        List<Long> sorted = lasted.stream().sorted().toList();
        int ninth = (int) Math.ceil(sorted.size() * 0.9) - 1;
        return sorted.isEmpty() ? Duration.ZERO : Duration.ofMillis(sorted.get(ninth));
    }
}
