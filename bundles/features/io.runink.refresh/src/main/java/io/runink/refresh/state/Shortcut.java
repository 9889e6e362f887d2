package io.runink.refresh.state;

import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.settled.Series;
import io.runink.refresh.settled.SettledPartitions;
import io.runink.service.history.IrregularReads;
import io.runink.service.run.RunDefinition;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a graph without the settled partitions. {@link SettledPartitions} knows only the series,
 * so this checks that no other job affects an omitted partition or depends on one.
 */
final class Shortcut {
    private final SettledPartitions settled;
    private final JobGraph graph;
    private final Map<Job, Series> owners = new HashMap<>();
    private @Nullable Set<Job> repaired;

    private Shortcut(SettledPartitions settled, JobGraph graph) {
        this.settled = settled;
        this.graph = graph;
    }

    /**
     * Returns a graph whose jobs have the same states as in the complete one.
     *
     * @param build returns the graph of what is to be evaluated so far
     */
    static JobGraph graph(SettledPartitions settled, Supplier<JobGraph> build) {
        while (true) {
            JobGraph graph = build.get();
            long extent = settled.extent();
            if (settled.omitsAny()) {
                new Shortcut(settled, graph).check();
            }
            if (settled.extent() == extent) {
                return graph;
            }
        }
    }

    private void check() {
        for (Job job : graph.ordered()) {
            Map<RunDefinition, Footprint> runs = new HashMap<>();
            runs.put(job.definition(), job.footprint());
            job.versions.forEach(it -> runs.put(it.runs().definition(), it.footprint()));
            settled.owner(job.definition(), runs).ifPresent(it -> owners.put(job, it));
        }
        // A new mask upstream also concerns the partitions that keep their reference data.
        if (graph.orderedBranches().stream().anyMatch(Branch::hasWeakRows)) {
            new Gaps(graph)
                    .weakened.stream()
                            .flatMap(it -> Stream.ofNullable(owners.get(it)))
                            .forEach(settled::doubt);
        }
        Set<Job> sensitive = new HashSet<>();
        for (Job job : graph.ordered()) {
            if (!owners.containsKey(job)
                    && (checkWrites(job)
                            || job.footprint().hasBookmark()
                            || !job.definition().partition().isEmpty())) {
                sensitive.add(job);
            }
        }
        // These follow the order in which rows arrived, also through other jobs.
        Set<Job> traced = withUpstream(sensitive);
        for (Job job : graph.ordered()) {
            if (!job.retired) {
                checkReads(job, traced.contains(job) && !owners.containsKey(job));
            }
        }
    }

    /** Checks the outputs of a job outside the series, and returns whether any series reads one. */
    private boolean checkWrites(Job job) {
        Set<Series> readers = new HashSet<>();
        Stream.concat(Stream.of(job.footprint()), job.versions.stream().map(Job.Version::footprint))
                .flatMap(it -> it.written().stream())
                .distinct()
                .forEach(uri -> {
                    settled.writers(uri).forEach(settled::doubt);
                    settled.readers(uri, true).forEach(settled::doubt);
                    readers.addAll(settled.readers(uri, false));
                });
        if (!readers.isEmpty() && !onlyReference(job)) {
            readers.forEach(settled::doubt);
        }
        return !readers.isEmpty();
    }

    /** A past partition keeps the reference data of its time, unless that was repaired or late. */
    private boolean onlyReference(Job job) {
        Set<Job> known = repaired == null ? repaired() : repaired;
        repaired = known;
        return withUpstream(List.of(job)).stream()
                .allMatch(it ->
                        it.definition().partition().isEmpty()
                                && !known.contains(it)
                                && it.regular()
                                        .allMatch(runs ->
                                                runs.irregular().equals(IrregularReads.NONE)));
    }

    private Set<Job> repaired() {
        return graph.orderedBranches().stream()
                .filter(new Gaps(graph)::concern)
                .map(Branch::job)
                .collect(Collectors.toSet());
    }

    private Set<Job> withUpstream(Collection<Job> jobs) {
        Set<Job> found = new HashSet<>(jobs);
        Deque<Job> open = new ArrayDeque<>(jobs);
        while (!open.isEmpty()) {
            graph.edges(open.pop()).stream()
                    .map(it -> it.writer().job)
                    .filter(found::add)
                    .forEach(open::add);
        }
        return found;
    }

    private void checkReads(Job job, boolean traced) {
        Series own = owners.get(job);
        for (Footprint.Input input : job.footprint().inputs()) {
            Footprint.Selection selection = input.selection();
            boolean bounded =
                    job.past
                            || input.partitioned()
                            || (selection != null && !selection.cumulative());
            if (own == null || !bounded) {
                settled.writers(input.source(), input.uri()).stream()
                        .filter(it -> traced || !represented(job, input, it))
                        .forEach(settled::trace);
            }
        }
        // Links between files can connect what their names do not.
        for (JobGraph.Edge edge : graph.edges(job)) {
            Series writer = owners.get(edge.writer().job);
            Footprint.Input input = edge.input();
            if (input == null) {
                continue;
            }
            if (writer != null && !settled.writers(input.source(), input.uri()).contains(writer)) {
                settled.trace(writer);
                Stream.ofNullable(own).forEach(settled::doubt);
            } else if (writer == null
                    && own != null
                    && edge.writer().written().stream()
                            .noneMatch(it -> settled.readers(it, false).contains(own))) {
                settled.doubt(own);
            }
        }
    }

    /** A job that reads many partitions only needs to know whether any has changed since. */
    private boolean represented(Job job, Footprint.Input input, Series writer) {
        boolean unchanged = !SettledPartitions.omittedUntil(writer).isAfter(job.read());
        return graph.edges(job).stream()
                .filter(it ->
                        input.equals(it.input()) && writer.equals(owners.get(it.writer().job)))
                .anyMatch(it -> unchanged || it.changed().isAfter(job.read()));
    }
}
