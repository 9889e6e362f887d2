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
 * A run at work.
 *
 * @param queued what it was queued with; null if that is not known
 * @param stopping whether it is being stopped
 * @param need what its slices use on that node
 * @param node its number; {@link NodeTable#NOWHERE} if the cluster has it no more
 * @param ends when at the latest, in ms since 1970; {@link #NEVER} if nobody can tell
 * @param guests its parts on other nodes, if it is a gang: each takes room as a run does, and is
 *     stopped for nobody
 */
record Working(
        Assignment assignment,
        @Nullable QueuedRun queued,
        boolean stopping,
        HerdQueue herd,
        Usage need,
        int node,
        long ends,
        List<Working> guests) {

    /** The end of a run that may take as long as it takes, in ms since 1970. */
    static final long NEVER = Long.MAX_VALUE;

    /** Who was stopped so often for others works on to its end: so no circle can last. */
    static final int PREEMPTIONS_MAX = 2;

    /** A run on its nodes. */
    static Working of(
            Assignment assignment,
            @Nullable QueuedRun queued,
            boolean stopping,
            HerdQueue herd,
            NodeTable nodes,
            long ends) {
        Map<String, Usage> shares = assignment.shares();
        Usage own = Objects.requireNonNull(shares.get(assignment.agent()));
        List<Working> guests = new ArrayList<>();
        shares.forEach((node, share) -> {
            if (!node.equals(assignment.agent())) {
                guests.add(
                        new Working(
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
        return new Working(
                assignment,
                queued,
                stopping,
                herd,
                own,
                nodes.number(assignment.agent()),
                ends,
                List.copyOf(guests));
    }

    /** Its parts on all of its nodes. */
    Stream<Working> parts() {
        return Stream.concat(Stream.of(this), guests.stream());
    }

    String run() {
        return assignment.run();
    }

    boolean backfill() {
        return queued != null && queued.priority() == Priority.BACKFILL;
    }

    /** Whether it may be stopped for another. The Barn stops nobody who has effects outside. */
    boolean stoppable() {
        Reach reach = queued == null ? null : queued.reach();
        return queued != null
                && reach != null
                && !reach.outside()
                && !stopping
                && Standing.of(queued).preempted() < PREEMPTIONS_MAX;
    }

    /** When a run ends at the latest that was placed at a time. */
    static long endOf(@Nullable Instant placed, long timeoutMillis) {
        return placed == null || timeoutMillis == 0 ? NEVER : placed.toEpochMilli() + timeoutMillis;
    }
}
