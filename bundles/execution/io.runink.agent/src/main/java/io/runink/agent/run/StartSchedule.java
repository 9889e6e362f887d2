package io.runink.agent.run;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.plan.SlicePlan;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The order in which the slices of a run start. All start immediately, except ungrouped sources
 * beyond the concurrency limit, each of which starts when an earlier one finishes. This cannot
 * deadlock, because the first unfinished source never waits for a later one.
 */
final class StartSchedule {

    private final int together;
    private final Set<String> reading = new HashSet<>();
    private final List<SlicePlan> first = new ArrayList<>();
    private final Deque<SlicePlan> waiting = new ArrayDeque<>();

    /**
     * Computes the schedule.
     *
     * @param plans the plans of all slices, with sources in reading order
     * @param together the number of sources that may be read concurrently, at least 1
     */
    StartSchedule(Dag dag, List<SlicePlan> plans, int together) {
        this.together = together;
        for (SlicePlan plan : plans) {
            // A group may wait for a source that is declared between its members.
            boolean reads =
                    dag.node(plan.nodes().getFirst()) instanceof Node.Source
                            && !(plan.nodes().size() > 1
                                    && dag.node(plan.nodes().getLast()) instanceof Node.Source);
            if (reads && reading.size() == together) {
                waiting.add(plan);
                continue;
            }
            first.add(plan);
            if (reads) {
                reading.add(plan.name());
            }
        }
    }

    /** Returns the slices that start immediately. */
    List<SlicePlan> first() {
        return List.copyOf(first);
    }

    /** Returns the slices that have not started. */
    List<SlicePlan> waiting() {
        return List.copyOf(waiting);
    }

    /**
     * Returns the next slice that may start.
     *
     * @param finished the names of the slices that have finished their work
     */
    Optional<SlicePlan> next(Set<String> finished) {
        reading.removeAll(finished);
        if (waiting.isEmpty() || reading.size() >= together) {
            return Optional.empty();
        }
        SlicePlan next = waiting.remove();
        reading.add(next.name());
        return Optional.of(next);
    }
}
