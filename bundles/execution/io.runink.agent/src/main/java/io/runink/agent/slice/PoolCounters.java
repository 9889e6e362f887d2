package io.runink.agent.slice;

import io.runink.api.slice.SliceMonitor.PoolFigures;
import java.util.Optional;

/** Counts how the pool has served claims. Not thread-safe. */
final class PoolCounters {

    private long reused;
    private long warm;
    private long cold;
    private long fallbacks;
    private long failedChecks;
    private String lastFinding = "";

    /** Counts a claim, given the slice that the pool had for it. */
    void claim(Optional<PooledSlice> found) {
        if (found.filter(it -> it.claims() > 0).isPresent()) {
            reused++;
        } else if (found.filter(PooledSlice::parked).isPresent()) {
            warm++;
        } else {
            cold++;
        }
    }

    void fallback() {
        fallbacks++;
    }

    void failedCheck(String finding) {
        failedChecks++;
        lastFinding = finding;
    }

    PoolFigures figures(long budgetBytes, long usedBytes) {
        return new PoolFigures(
                warm, cold, fallbacks, budgetBytes, usedBytes, reused, failedChecks, lastFinding);
    }
}
