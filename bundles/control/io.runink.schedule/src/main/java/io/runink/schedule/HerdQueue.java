package io.runink.schedule;

import io.runink.api.herd.Herd;
import io.runink.api.plan.Resources;
import io.runink.api.plan.Usage;
import io.runink.api.run.Priority;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The scheduling state of a herd: its quota, current usage and recent usage. */
final class HerdQueue {

    private final String name;
    private final RecentUsage past = new RecentUsage();
    private final List<ActiveRun> backfills = new ArrayList<>();
    private @Nullable Herd herd;
    private Usage quota = Usage.NONE;
    private Usage guaranteed = Usage.NONE;
    private boolean claims;
    private Usage used = Usage.NONE;

    /** The remaining quota. Cached, because it is read for each class in each decision. */
    private Usage left = Usage.NONE;

    /** The class whose run is next; set only while {@link Bid} searches for it. */
    @Nullable RunClass first;

    /** The quota reserved in the current decision for a run that has waited long. */
    private Usage kept = Usage.NONE;

    private boolean keeps;
    private Priority keptFor = Priority.BACKFILL;

    HerdQueue(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    /** Returns the herd; null if it is not registered. */
    @Nullable Herd herd() {
        return herd;
    }

    void put(@Nullable Herd now) {
        herd = now;
        quota = now == null ? Usage.NONE : Usage.quota(now);
        guaranteed = now == null ? Usage.NONE : Usage.guaranteed(now);
        left = quota.minus(used);
        claims = !guaranteed.equals(Usage.NONE);
    }

    RecentUsage past() {
        return past;
    }

    Usage used() {
        return used;
    }

    /** Returns the herd's running backfill runs, which its other runs may preempt. */
    List<ActiveRun> backfills() {
        return backfills;
    }

    void start(ActiveRun run) {
        used = used.plus(run.need());
        left = quota.minus(used);
        if (run.backfill()) {
            backfills.add(run);
        }
    }

    void end(ActiveRun run) {
        used = used.minus(run.need());
        left = quota.minus(used);
        if (run.backfill()) {
            backfills.remove(run);
        }
    }

    /** Reserves part of the quota for a run. Only runs with a higher priority may use it. */
    void keep(RunClass those) {
        keeps = true;
        kept = those.room();
        keptFor = those.needs().priority();
    }

    void keepNothing() {
        keeps = false;
    }

    boolean keeps() {
        return keeps;
    }

    /** Returns whether the quota allows one more run of the class. */
    boolean fits(RunClass those) {
        Usage need = those.room();
        boolean yields = keeps && those.needs().priority().compareTo(keptFor) >= 0;
        return (yields ? need.plus(kept) : need).fitsIn(left);
    }

    /** Returns whether the quota allows the additional usage after some runs have ended. */
    boolean fits(Usage need, Usage ended) {
        return used.plus(need).minus(ended).fitsIn(quota);
    }

    boolean everFits(Usage need) {
        return need.fitsIn(quota);
    }

    /** Returns whether the herd would stay within its guarantee with the additional usage. */
    boolean counts(Usage need) {
        return claims && used.plus(need).fitsIn(guaranteed);
    }

    /** Returns whether the herd still exceeds its guarantee after some runs have ended. */
    boolean borrows(Usage ended) {
        return !used.minus(ended).fitsIn(guaranteed);
    }

    /**
     * Returns the herd's weighted dominant share of the cluster's memory or CPU. Half of its recent
     * usage counts too; otherwise, a herd with many runs would always win the last free slot.
     */
    double share(NodeTable nodes, long now) {
        double before = past.average(now) / 2;
        double memory = used.memoryBytes() + before * Resources.STANDARD.memoryBytes();
        double cpu = used.cpuMillis() + before * Resources.STANDARD.cpuMillis();
        return Math.max(memory / nodes.totalMemory(), cpu / nodes.totalCpu())
                / (herd == null ? 1 : herd.parts());
    }
}
