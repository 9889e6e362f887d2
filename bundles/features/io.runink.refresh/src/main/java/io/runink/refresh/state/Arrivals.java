package io.runink.refresh.state;

import io.runink.refresh.footprint.Footprint;
import io.runink.service.history.RunGroup;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Follows the rows of one period through the jobs that hold the rows of all periods. Without this,
 * a late file would not reach a past partition that reads it through such a table.
 */
final class Arrivals {

    private final JobGraph graph;
    private final Gaps gaps;
    private final Predicate<Branch> lacking;
    private final Job reader;
    private final Map<Branch, Instant> known = new HashMap<>();

    /**
     * Creates the view of a reader.
     *
     * @param lacking whether a branch still lacks rows
     */
    Arrivals(JobGraph graph, Gaps gaps, Predicate<Branch> lacking, Job reader) {
        this.graph = graph;
        this.gaps = gaps;
        this.lacking = lacking;
        this.reader = reader;
    }

    /**
     * Returns when an input last gained such rows: {@link StateRules#OPEN} if it still lacks some,
     * and {@link RunGroup#NEVER} if no partition writes any.
     */
    Instant of(JobGraph.Edge edge) {
        Branch writer = edge.writer();
        Footprint.Input input = edge.input();
        if (input == null || input.reference() != Footprint.Reference.NONE) {
            return RunGroup.NEVER;
        }
        if (writer.job.definition().partition().isEmpty()
                || (writer.shared() != null && !input.partitioned())) {
            return through(writer.representative());
        }
        if (!graph.partitions.overlap(reader, writer.job)) {
            return RunGroup.NEVER;
        }
        return lacking.test(writer) ? StateRules.OPEN : edge.changed();
    }

    private Instant through(Branch branch) {
        // The preliminary value ends a cycle.
        Instant earlier = known.putIfAbsent(branch, RunGroup.NEVER);
        if (earlier != null) {
            return earlier;
        }
        List<DeferredRows> inputs =
                graph.edges(branch).stream()
                        .flatMap(it -> Stream.ofNullable(it.input()))
                        .distinct()
                        .map(it -> DeferredRows.of(branch.job, it))
                        .toList();
        Instant available =
                graph.edges(branch).stream().map(this::of).reduce(RunGroup.NEVER, RunGroup::later);
        // Unless a partition wrote them, deferred rows may belong to any period.
        Instant written =
                graph.edges(branch).stream()
                                .allMatch(it ->
                                        it.writer().job.definition().partition().isEmpty()
                                                || it.writer().shared() != null)
                        ? inputs.stream()
                                .map(it -> it.deferringAt(reader.firstRead()))
                                .reduce(available, RunGroup::later)
                        : available;
        if (written.equals(RunGroup.NEVER)) {
            return written;
        }
        Instant read =
                inputs.stream()
                        .map(it -> it.after(written))
                        .reduce(RunGroup.NEVER, RunGroup::later);
        Instant arrived =
                gaps.missed(branch).stream()
                        .filter(it -> it.period().until().equals(available))
                        .map(it -> it.gap().until())
                        .reduce(read, RunGroup::later);
        known.put(branch, arrived);
        return arrived;
    }
}
