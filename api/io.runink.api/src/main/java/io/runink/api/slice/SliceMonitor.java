package io.runink.api.slice;

import java.util.List;

/** The slice processes of this node's agent, and the hit rate of its warm pool. */
public interface SliceMonitor {

    /** Returns all running slice processes, oldest first. */
    List<LiveSlice> slices();

    /** Returns the pool's statistics since the kernel started. */
    PoolFigures pool();

    /**
     * The statistics of a slice pool.
     *
     * @param warm claims served by a parked slice
     * @param cold claims for which no slice was parked
     * @param fallbacks claims that a parked slice failed to accept, so a new slice served them
     * @param budgetBytes the memory limit of all parked and idle slices; 0 if none are kept
     * @param parkedBytes their memory usage
     * @param reused claims served by a slice that had served an earlier run
     * @param failedChecks slices that were terminated because they failed the release check
     * @param lastFinding why the last of them failed it; empty if none has
     */
    record PoolFigures(
            long warm,
            long cold,
            long fallbacks,
            long budgetBytes,
            long parkedBytes,
            long reused,
            long failedChecks,
            String lastFinding) {

        /** Creates the statistics of a pool that reuses no slices. */
        public PoolFigures(
                long warm, long cold, long fallbacks, long budgetBytes, long parkedBytes) {
            this(warm, cold, fallbacks, budgetBytes, parkedBytes, 0, 0, "");
        }
    }
}
