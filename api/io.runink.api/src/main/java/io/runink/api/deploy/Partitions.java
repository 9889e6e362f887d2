package io.runink.api.deploy;

import io.runink.api.dag.PartitionKey;
import io.runink.api.run.QueuedRun;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes a deployment's partitions and a backfill's next step. Has no side effects. */
public interface Partitions {

    /** Returns the partition for a scheduled time; empty if the deployment is not partitioned. */
    Optional<PartitionKey> of(Deployment deployment, Instant moment);

    /**
     * Returns the partition of an outcome's first time, or that of its event; empty if the
     * deployment has no such partitions.
     */
    default Optional<PartitionKey> of(Deployment deployment, Moments.Decided decided) {
        return decided.partition().isEmpty()
                ? of(deployment, decided.span().first())
                : PartitionKey.parse(decided.partition())
                        .filter(deployment.rules().partition()::has);
    }

    /**
     * Returns the partitions in a range for which the deployment was due; a weekday schedule has no
     * Sundays, for example. Without a schedule, every hour, day or month is included.
     *
     * @param until the latest scheduled time to consider
     */
    List<PartitionKey> between(
            Deployment deployment, PartitionKey first, PartitionKey last, Instant until);

    /**
     * Returns a backfill's next step.
     *
     * @param queue the unfinished runs and workflows of its deployment, including manual ones
     */
    Step next(Backfill backfill, @Nullable Deployed deployed, Collection<QueuedRun> queue);

    /**
     * A step of a backfill.
     *
     * @param next the new position; skipped partitions need no run
     * @param start the partition to run; null for none
     * @param obstacle the reason why it is blocked; empty if it can proceed or is finished
     */
    record Step(String next, @Nullable PartitionKey start, String obstacle) {}
}
