package io.runink.api.run;

import io.runink.api.node.NodeOffer;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Gang;
import java.time.Instant;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What is needed to place a run later. The Barn keeps it until the run has ended; the run waits
 * while it is {@link RunStatus#PENDING}.
 *
 * @param assignment the placement, on the node that was asked and without a fencing token
 * @param priority among the runs of its herd
 * @param notBefore when it may start; the pause before another attempt is one reason to wait
 * @param until when it is given up if it still waits; null for never
 * @param attempt from 1
 * @param previous the run of the attempt before; empty for the first
 * @param deployment what started it; empty where a person did
 * @param moment the key of what the deployment was started by; empty where a person started it
 * @param backfill whose run it is; empty for none
 * @param reach which nodes can work on it; null for the one that was asked alone, and in records of
 *     earlier versions
 * @param standing what counts where it competes for room; null for nothing, and in records of
 *     earlier versions
 */
public record QueuedRun(
        Assignment assignment,
        Priority priority,
        Instant notBefore,
        @Nullable Instant until,
        int attempt,
        String previous,
        String deployment,
        String moment,
        String backfill,
        @Nullable Reach reach,
        @Nullable Standing standing) {

    public QueuedRun {
        Objects.requireNonNull(assignment, "assignment is null");
        Objects.requireNonNull(priority, "priority is null");
        Objects.requireNonNull(notBefore, "notBefore is null");
        Objects.requireNonNull(previous, "previous is null");
        Objects.requireNonNull(deployment, "deployment is null");
        Objects.requireNonNull(moment, "moment is null");
        Objects.requireNonNull(backfill, "backfill is null");
        if (attempt < 1) {
            throw new IllegalArgumentException("attempt " + attempt);
        }
        standing = Standing.NONE.equals(standing) ? null : standing;
    }

    /** A run that competes as any other. */
    public QueuedRun(
            Assignment assignment,
            Priority priority,
            Instant notBefore,
            @Nullable Instant until,
            int attempt,
            String previous,
            String deployment,
            String moment,
            String backfill,
            @Nullable Reach reach) {
        this(
                assignment,
                priority,
                notBefore,
                until,
                attempt,
                previous,
                deployment,
                moment,
                backfill,
                reach,
                null);
    }

    /** A run that only the node can work on that was asked. */
    public QueuedRun(
            Assignment assignment,
            Priority priority,
            Instant notBefore,
            @Nullable Instant until,
            int attempt,
            String previous,
            String deployment,
            String moment,
            String backfill) {
        this(
                assignment,
                priority,
                notBefore,
                until,
                attempt,
                previous,
                deployment,
                moment,
                backfill,
                null);
    }

    /** A run that belongs to no backfill. */
    public QueuedRun(
            Assignment assignment,
            Priority priority,
            Instant notBefore,
            @Nullable Instant until,
            int attempt,
            String previous,
            String deployment,
            String moment) {
        this(assignment, priority, notBefore, until, attempt, previous, deployment, moment, "");
    }

    /** The first attempt of a run that a person starts now. */
    public QueuedRun(Assignment assignment, Instant now, @Nullable Instant until) {
        this(assignment, Priority.LIVE, now, until, 1, "", "", "");
    }

    /** The id of the run. */
    public String run() {
        return assignment.run();
    }

    /** What a node must see that takes the run. */
    public SortedSet<String> storages() {
        return reach == null
                ? new TreeSet<>(Set.of(NodeOffer.own(assignment.agent())))
                : reach.storages();
    }

    /** The slices that may work on other nodes than the rest. */
    public SortedSet<String> portable() {
        return reach == null ? Collections.emptySortedSet() : reach.portable();
    }

    /** The same as a node sees it that only has guests of it. */
    public QueuedRun asGuest() {
        return reach == null ? this : reaching(reach.ofGuests());
    }

    /** The same for other nodes. */
    public QueuedRun reaching(@Nullable Reach other) {
        return new QueuedRun(
                assignment,
                priority,
                notBefore,
                until,
                attempt,
                previous,
                deployment,
                moment,
                backfill,
                other,
                standing);
    }

    /** The same that may start at another time. */
    public QueuedRun startingAt(Instant other) {
        return new QueuedRun(
                assignment,
                priority,
                other,
                until,
                attempt,
                previous,
                deployment,
                moment,
                backfill,
                reach,
                standing);
    }

    /** The same that competes otherwise. */
    public QueuedRun standing(@Nullable Standing other) {
        return new QueuedRun(
                assignment,
                priority,
                notBefore,
                until,
                attempt,
                previous,
                deployment,
                moment,
                backfill,
                reach,
                other);
    }

    /**
     * The same begun anew, because its node was lost or gives it up. The work had begun, so it has
     * as much time as it needs.
     *
     * @param lost whether the node was lost
     */
    public QueuedRun anew(boolean lost) {
        Reach now = reach;
        return new QueuedRun(
                assignment,
                priority,
                notBefore,
                null,
                attempt,
                previous,
                deployment,
                moment,
                backfill,
                now == null || !lost ? now : now.withLost(now.lost() + 1),
                // Who gives way to others, or to a drain, does so a few times only.
                lost ? standing : Standing.of(this).stopped());
    }

    /** The same on a node that has another name now. */
    public QueuedRun placedOn(String node) {
        return placedAs(assignment.placedOn(node));
    }

    /** The same on several nodes. */
    public QueuedRun placedOn(Gang.Layout layout) {
        return placedAs(assignment.placedOn(layout.coordinator()).withGuests(layout.guests()));
    }

    private QueuedRun placedAs(Assignment placed) {
        return new QueuedRun(
                placed,
                priority,
                notBefore,
                until,
                attempt,
                previous,
                deployment,
                moment,
                backfill,
                reach,
                standing);
    }

    /** The next attempt, which has as much time as it needs: the work has begun. */
    public QueuedRun next(String run, Instant earliest) {
        return new QueuedRun(
                assignment.of(run),
                priority,
                earliest,
                null,
                attempt + 1,
                assignment.run(),
                deployment,
                moment,
                backfill,
                reach == null ? null : reach.withLost(0),
                standing == null
                        ? null
                        : new Standing(standing.latest(), standing.timeoutMillis()));
    }
}
