package io.runink.schedule;

import io.runink.api.error.Outcome;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Scheduler;
import io.runink.api.run.QueueScheduler;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.WaitReason;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Provides {@link FirstFit} and {@link FairShare} as services. */
@Component(service = {Scheduler.class, QueueScheduler.class})
public final class SchedulerComponent implements Scheduler, QueueScheduler {

    private final Scheduler scheduler = new FirstFit();

    /** The index of the last view, cached because views change little; null while in use. */
    private final AtomicReference<@Nullable ClusterIndex> last = new AtomicReference<>();

    /** Called by Declarative Services. */
    @Activate
    public SchedulerComponent() {}

    @Override
    public Outcome<Assignment> schedule(String run, Plan plan, ClusterImage cluster) {
        return scheduler.schedule(run, plan, cluster);
    }

    @Override
    public Decision decide(View view, Instant now) {
        ClusterIndex index = index(view, now);
        Decision decision = SchedulingRound.decide(index, now);
        last.set(index);
        return decision;
    }

    @Override
    public WaitReason why(View view, Instant now, QueuedRun run) {
        ClusterIndex index = index(view, now);
        WaitReason reason = Explanation.of(index, now, run);
        last.set(index);
        return reason;
    }

    private ClusterIndex index(View view, Instant now) {
        ClusterIndex index = last.getAndSet(null);
        if (index == null || !index.leadsTo(view, now)) {
            return ClusterIndex.of(view);
        }
        index.follow(view);
        return index;
    }
}
