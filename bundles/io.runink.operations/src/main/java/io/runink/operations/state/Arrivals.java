package io.runink.operations.state;

import io.runink.service.history.RunGroup;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Follows the rows of one period through the jobs that hold the rows of all periods. Without this,
 * a late file would not reach a past partition that reads it through such a table.
 */
final class Arrivals {

    private final JobGraph graph;
    private final Gaps gaps;
    private final Predicate<Job> lacking;
    private final Footprint period;
    private final Map<Job, Instant> known = new HashMap<>();

    /**
     * Creates the view of a reader.
     *
     * @param lacking whether a job still lacks rows
     * @param period the reader's footprint
     */
    Arrivals(JobGraph graph, Gaps gaps, Predicate<Job> lacking, Footprint period) {
        this.graph = graph;
        this.gaps = gaps;
        this.lacking = lacking;
        this.period = period;
    }

    /**
     * Returns when an input last gained such rows: {@link StateRules#OPEN} if it still lacks some,
     * and {@link RunGroup#NEVER} if no partition writes any.
     */
    Instant of(JobGraph.Edge edge) {
        Job writer = edge.writer();
        Footprint.Input input = edge.input();
        if (input == null || input.reference() != Footprint.Reference.NONE) {
            return RunGroup.NEVER;
        }
        if (writer.definition().partition().isEmpty()
                || (writer.shared != null && !input.partitioned())) {
            return through(writer.representative());
        }
        if (!writer.footprint().overlaps(period)) {
            return RunGroup.NEVER;
        }
        return lacking.test(writer) ? StateRules.OPEN : edge.changed();
    }

    private Instant through(Job job) {
        // The preliminary value ends a cycle.
        Instant earlier = known.putIfAbsent(job, RunGroup.NEVER);
        if (earlier != null) {
            return earlier;
        }
        Instant available =
                graph.edges(job).stream().map(this::of).reduce(RunGroup.NEVER, RunGroup::later);
        if (available.equals(RunGroup.NEVER)) {
            return available;
        }
        Instant read = job.bookmarkUse().firstBuildAfter(available);
        Instant arrived =
                gaps.missed(job).stream()
                        .filter(it -> it.period().until().equals(available))
                        .map(it -> it.gap().until())
                        .reduce(read, RunGroup::later);
        known.put(job, arrived);
        return arrived;
    }
}
