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

/** Decides whether a failed run is retried, according to its scenario's policy. */
public final class RetryDecider {

    private static final SecureRandom RANDOM = new SecureRandom();

    private RetryDecider() {}

    /**
     * Lets other nodes restart the runs that were active here when the agent stopped, and returns
     * the resulting image. Their slices died with the agent; their staged files are removed.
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
     * Returns whether an attempt still owns its run. Another attempt may have taken over because
     * this attempt's node was lost or released the run.
     */
    public static boolean holds(BarnImage image, Assignment assignment) {
        Assignment now = image.assignments().get(assignment.run());
        return now != null && now.token() == assignment.token();
    }

    /** Returns whether the run was started before, so an earlier attempt may have left files. */
    public static boolean begunBefore(@Nullable QueuedRun queued) {
        Reach reach = queued == null ? null : queued.reach();
        return queued != null
                && reach != null
                && (reach.lost() > 0 || Standing.of(queued).preempted() > 0);
    }

    /** Returns the fencing token for ending a run; null if no other node can own the run. */
    public static @Nullable Long fence(BarnImage image, @Nullable Assignment assignment) {
        return image.nodes().isEmpty() || assignment == null ? null : assignment.token();
    }

    /**
     * Returns the next attempt, or null if there is none.
     *
     * @param image an image in which the run is still open
     * @param report the final report of the run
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
