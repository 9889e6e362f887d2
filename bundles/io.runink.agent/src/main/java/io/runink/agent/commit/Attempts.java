package io.runink.agent.commit;

import io.runink.agent.output.StagedFiles;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Retry;
import io.runink.api.dag.RunPolicy;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.RunIds;
import io.runink.api.run.RunReport;
import io.runink.api.run.Standing;
import java.security.SecureRandom;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Decides whether a failed run is tried again, as its scenario says. */
public final class Attempts {

    private static final SecureRandom RANDOM = new SecureRandom();

    private Attempts() {}

    /**
     * The image once other nodes may begin anew what this one worked on when its agent ended. Its
     * slices have died with it; what they staged goes.
     */
    public static BarnImage returned(Barn barn, Instant now) {
        BarnImage image = barn.image();
        NodeState known = image.nodes().get(barn.node());
        if (known == null) {
            return image;
        }
        image.running().stream()
                .filter(it -> it.agent().equals(barn.node()))
                .forEach(StagedFiles::discard);
        barn.submit(new BarnCommand.LoseNode(barn.node(), known.life(), now));
        return barn.image();
    }

    /**
     * Whether an attempt still has its run. It may have another, since the node of this one was
     * lost or gave it up.
     */
    public static boolean holds(BarnImage image, Assignment assignment) {
        Assignment now = image.assignments().get(assignment.run());
        return now != null && now.token() == assignment.token();
    }

    /** Whether a run was begun before, so that another attempt may have left something. */
    public static boolean begunBefore(@Nullable QueuedRun queued) {
        Reach reach = queued == null ? null : queued.reach();
        return queued != null
                && reach != null
                && (reach.lost() > 0 || Standing.of(queued).preempted() > 0);
    }

    /** The token to end a run with; null where nobody else could have it. */
    public static @Nullable Long fence(BarnImage image, @Nullable Assignment assignment) {
        return image.nodes().isEmpty() || assignment == null ? null : assignment.token();
    }

    /**
     * The next attempt; null if there is none.
     *
     * @param image in which the run is still open
     * @param report its end
     */
    public static @Nullable Retry next(
            BarnImage image, RunPolicy policy, RunReport report, Instant now) {
        QueuedRun queued = image.automation().queue().get(report.run());
        if (queued == null || queued.attempt() > policy.retries() || !report.transientFailure()) {
            return null;
        }
        return new Retry(
                RunIds.next(now, RANDOM), now.plusMillis(policy.pauseMillis(queued.attempt())));
    }
}
