package io.runink.schedule;

import io.runink.api.herd.Herd;
import io.runink.api.plan.Resources;
import io.runink.api.plan.Usage;
import io.runink.api.run.Priority;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A herd in the competition for room: what it may use, what it uses, and what it had lately. */
final class HerdQueue {

    private final String name;
    private final PastUse past = new PastUse();
    private final List<Working> backfills = new ArrayList<>();
    private @Nullable Herd herd;
    private Usage quota = Usage.NONE;
    private Usage guaranteed = Usage.NONE;
    private boolean claims;
    private Usage used = Usage.NONE;

    /** Of its quota: asked for each class in each decision, and changed by a few runs. */
    private Usage left = Usage.NONE;

    /** Its class whose run is next, while {@link Bid} looks for it; else null. */
    @Nullable RunClass first;

    /** What a run needs that waits long for the quota, in the present decision. */
    private Usage kept = Usage.NONE;

    private boolean keeps;
    private Priority keptFor = Priority.BACKFILL;

    HerdQueue(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    /** Null while it is not registered. */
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

    PastUse past() {
        return past;
    }

    Usage used() {
        return used;
    }

    /** Its runs at work that others of it may stop. */
    List<Working> backfills() {
        return backfills;
    }

    void start(Working run) {
        used = used.plus(run.need());
        left = quota.minus(used);
        if (run.backfill()) {
            backfills.add(run);
        }
    }

    void end(Working run) {
        used = used.minus(run.need());
        left = quota.minus(used);
        if (run.backfill()) {
            backfills.remove(run);
        }
    }

    /** Keeps a part of the quota for a run, except from more urgent ones. */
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

    /** Whether its quota has room for one more such run. */
    boolean fits(RunClass those) {
        Usage need = those.room();
        boolean yields = keeps && those.needs().priority().compareTo(keptFor) >= 0;
        return (yields ? need.plus(kept) : need).fitsIn(left);
    }

    /** Whether its quota has room for that much more, once some of its runs have ended. */
    boolean fits(Usage need, Usage ended) {
        return used.plus(need).minus(ended).fitsIn(quota);
    }

    boolean everFits(Usage need) {
        return need.fitsIn(quota);
    }

    /** Whether it would borrow nothing from others with that much more. */
    boolean counts(Usage need) {
        return claims && used.plus(need).fitsIn(guaranteed);
    }

    /** Whether it borrows, once some of its runs have ended. */
    boolean borrows(Usage ended) {
        return !used.minus(ended).fitsIn(guaranteed);
    }

    /**
     * Its dominant share of the cluster, of memory or cores, for its weight. Half of what it had
     * lately counts too: else a herd with many runs would win each draw for the last room.
     */
    double share(NodeTable nodes, long now) {
        double before = past.average(now) / 2;
        double memory = used.memoryBytes() + before * Resources.STANDARD.memoryBytes();
        double cpu = used.cpuMillis() + before * Resources.STANDARD.cpuMillis();
        return Math.max(memory / nodes.totalMemory(), cpu / nodes.totalCpu())
                / (herd == null ? 1 : herd.parts());
    }
}
