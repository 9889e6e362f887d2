package io.runink.schedule;

import io.runink.api.plan.Assignment;
import io.runink.api.plan.Usage;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A running run.
 *
 * @param queued the run's queue entry; null if unknown
 * @param stopping whether the run is being stopped
 * @param need the usage of its slices on this node
 * @param node the node number; {@link NodeTable#NOWHERE} if the node has left the cluster
 * @param ends the latest end in epoch milliseconds; {@link #NEVER} if unknown
 * @param guests a gang's parts on other nodes, which use capacity but are never preempted
 */
record ActiveRun(
        Assignment assignment,
        @Nullable QueuedRun queued,
        boolean stopping,
        HerdQueue herd,
        Usage need,
        int node,
        long ends,
        List<ActiveRun> guests) {

    /** The end time of a run that has no timeout. */
    static final long NEVER = Long.MAX_VALUE;

    /** A run that was preempted this often runs to completion, which prevents endless cycles. */
    static final int PREEMPTIONS_MAX = 2;

    /** Creates a run with its parts on all of its nodes. */
    static ActiveRun of(
            Assignment assignment,
            @Nullable QueuedRun queued,
            boolean stopping,
            HerdQueue herd,
            NodeTable nodes,
            long ends) {
        Map<String, Usage> shares = assignment.shares();
        Usage own = Objects.requireNonNull(shares.get(assignment.agent()));
        List<ActiveRun> guests = new ArrayList<>();
        shares.forEach((node, share) -> {
            if (!node.equals(assignment.agent())) {
                guests.add(
                        new ActiveRun(
                                assignment,
                                null,
                                stopping,
                                herd,
                                share,
                                nodes.number(node),
                                ends,
                                List.of()));
            }
        });
        return new ActiveRun(
                assignment,
                queued,
                stopping,
                herd,
                own,
                nodes.number(assignment.agent()),
                ends,
                List.copyOf(guests));
    }

    /** Returns the run's parts on all of its nodes. */
    Stream<ActiveRun> parts() {
        return Stream.concat(Stream.of(this), guests.stream());
    }

    String run() {
        return assignment.run();
    }

    boolean backfill() {
        return queued != null && queued.priority() == Priority.BACKFILL;
    }

    /**
     * Returns whether the run may be preempted. The Barn never stops runs with external effects.
     */
    boolean stoppable() {
        Reach reach = queued == null ? null : queued.reach();
        return queued != null
                && reach != null
                && !reach.outside()
                && !stopping
                && Standing.of(queued).preempted() < PREEMPTIONS_MAX;
    }

    /** Returns the latest end of a run that was placed at the given time. */
    static long endOf(@Nullable Instant placed, long timeoutMillis) {
        return placed == null || timeoutMillis == 0 ? NEVER : placed.toEpochMilli() + timeoutMillis;
    }
}
