package io.runink.servicekit.history;

import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.service.run.RunAggregate;
import io.runink.service.run.RunDefinition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The groups of all runs, in a form that fits in memory for millions of partitions. The {@link
 * PlainRuns} become groups only on request.
 *
 * @param irregular the groups of the other runs, which include all runs of tasks
 * @param plain by their definitions without the partition
 */
public record RunGroups(List<RunGroup> irregular, Map<RunDefinition, List<PlainRuns>> plain) {

    /** Summarizes the same runs as {@link RunGroup#ALL}. */
    public static final RunAggregate<RunDefinition, Part> ALL =
            new RunAggregate<>(
                    "groups-2",
                    RunDefinition.class,
                    Part.class,
                    RunGroups::entry,
                    Part::plus,
                    true);

    /** The irregular runs of a definition, and the plain runs of its partitions. */
    public record Part(@Nullable RunGroup group, List<PlainRuns> plain) {
        private Part plus(Part other) {
            RunGroup both =
                    group == null || other.group == null
                            ? (group == null ? other.group : group)
                            : RunGroup.ALL.merge().apply(group, other.group);
            return new Part(both, PlainRuns.concat(plain, other.plain));
        }
    }

    /** Selects among plain runs. */
    public interface Filter {
        boolean test(PlainRuns runs, int index);
    }

    private static Optional<Map.Entry<RunDefinition, Part>> entry(RunRecord run) {
        RunOrigin origin = run.origin();
        boolean task = origin != null && origin.task() != null;
        return RunGroup.ALL.entry().apply(run).map(it -> entry(it.getValue(), task));
    }

    private static Map.Entry<RunDefinition, Part> entry(RunGroup run, boolean task) {
        return PlainRuns.of(run)
                .filter(_ -> !task)
                .map(it -> Map.entry(run.definition().version(), new Part(null, List.of(it))))
                .orElseGet(() -> Map.entry(run.definition(), new Part(run, List.of())));
    }

    /** Arranges a summary of {@link #ALL}. */
    public static RunGroups of(Map<RunDefinition, Part> summary) {
        List<RunGroup> irregular = new ArrayList<>();
        Map<RunDefinition, List<PlainRuns>> plain = new HashMap<>();
        summary.forEach((definition, part) -> {
            Optional.ofNullable(part.group()).ifPresent(irregular::add);
            if (!part.plain().isEmpty()) {
                plain.put(definition, part.plain());
            }
        });
        return new RunGroups(irregular, plain);
    }

    /**
     * Returns the groups of all irregular runs, and of the selected plain ones. A last run may be
     * an {@link PlainRuns#outline}.
     *
     * @param selection returns the filter for a definition without its partition
     */
    public Collection<RunGroup> outlines(Function<RunDefinition, Filter> selection) {
        Map<RunDefinition, RunGroup> groups = new HashMap<>();
        irregular.forEach(it -> groups.put(it.definition(), it));
        plain.keySet().stream()
                .flatMap(it -> outlines(it, selection.apply(it)))
                .forEach(it -> groups.merge(it.definition(), it, RunGroup.ALL.merge()));
        return groups.values();
    }

    /** Returns groups of the selected plain runs of a version. A partition may have several. */
    public Stream<RunGroup> outlines(RunDefinition version, Filter filter) {
        return plain.getOrDefault(version, List.of()).stream()
                .flatMap(runs -> {
                    Map<Integer, List<Integer>> byPartition = new HashMap<>();
                    for (int i = 0; i < runs.size(); i++) {
                        if (filter.test(runs, i)) {
                            byPartition
                                    .computeIfAbsent(runs.partition(i), _ -> new ArrayList<>())
                                    .add(i);
                        }
                    }
                    return byPartition.values().stream().map(it -> runs.group(version, it));
                });
    }

    /**
     * Adds URIs and digests to outlines, and caches them until the second sweep. Not thread-safe.
     */
    public static final class Details {
        /** An erasure can change a definition, and then also changes the URIs. */
        private record Key(RunDefinition definition, String run) {}

        private Map<Key, EndedRun> known = Map.of();
        private Map<Key, EndedRun> used = new HashMap<>();

        /** Removes what was not used since the last call. */
        public void sweep() {
            known = used;
            used = new HashMap<>();
        }

        /**
         * Returns complete groups. One whose record has just expired remains an outline.
         *
         * @param records returns the runs that have the given IDs
         */
        public List<RunGroup> addTo(
                Collection<RunGroup> groups, Function<Set<String>, Stream<RunRecord>> records) {
            Map<String, Key> missing = new HashMap<>();
            for (Key key : groups.stream().flatMap(it -> key(it).stream()).toList()) {
                if (used.computeIfAbsent(key, known::get) == null) {
                    missing.put(key.run(), key);
                }
            }
            if (!missing.isEmpty()) {
                records.apply(missing.keySet())
                        .forEach(run -> {
                            RunReport report = run.report();
                            Key key = missing.get(run.run());
                            if (report != null && key != null) {
                                used.put(key, EndedRun.of(run, report));
                            }
                        });
            }
            return groups.stream()
                    .map(group ->
                            key(group).map(used::get).map(it -> with(group, it)).orElse(group))
                    .toList();
        }

        /** A thinned run has the record of another that did the same work, so it keeps its span. */
        private static RunGroup with(RunGroup group, EndedRun details) {
            EndedRun last = Objects.requireNonNull(group.completed());
            return new RunGroup(
                    group.definition(),
                    new EndedRun(
                            last.run(),
                            last.from(),
                            last.until(),
                            "",
                            details.inputs(),
                            details.outputs(),
                            last.rejected()),
                    group.failed(),
                    group.changed(),
                    group.partial(),
                    group.first(),
                    group.rereads(),
                    group.rewinds(),
                    group.failures(),
                    group.periods(),
                    group.irregular(),
                    group.scheduled());
        }

        /** Returns empty unless the last completed run is an outline. */
        private static Optional<Key> key(RunGroup group) {
            return Optional.ofNullable(group.completed())
                    .filter(it ->
                            it.outputs().containsValue("")
                                    || it.inputs().values().stream()
                                            .anyMatch(read -> read.uri().isEmpty()))
                    .map(it -> new Key(group.definition(), it.run()));
        }
    }
}
