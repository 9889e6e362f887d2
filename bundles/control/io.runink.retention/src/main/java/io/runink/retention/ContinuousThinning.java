package io.runink.retention;

import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.RunCause;
import io.runink.api.error.Problem;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.retention.Owners.Owner;
import io.runink.retention.catalog.HistoryFiles;
import io.runink.retention.catalog.IndexedCatalog;
import io.runink.service.history.RunGroup;
import io.runink.service.run.RunCatalog;
import io.runink.support.run.ContinuousRuns;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes the compact runs of the deployments that exceed their share of the history, oldest days
 * first. The hourly runs with full records remain, so no spans are stored in their place.
 *
 * <p>Such runs evict no others from the Barn, so this must also thin the days that it has runs of.
 */
record ContinuousThinning(IndexedCatalog catalog, HistoryThinning editor, BarnImage image) {

    /**
     * Thins days until no owner exceeds its share, and returns whether it removed a run.
     *
     * @param changeable the names of the files that have not been written recently
     */
    boolean apply(RetentionLimits limits, Set<String> changeable, Instant now) {
        SortedMap<String, IndexedCatalog.Day> days = catalog.days();
        Map<Owner, Long> sizes = new HashMap<>();
        days.values().stream()
                .flatMap(IndexedCatalog.Day::lines)
                .forEach(it -> sizes.merge(Owner.of(it.kind()), (long) it.bytes(), Long::sum));
        long share = limits.fairShare(sizes.values().stream().mapToLong(it -> it));
        Set<String> recorded =
                catalog.recorded(image.runs().keySet())
                        .map(RunRecord::run)
                        .collect(Collectors.toSet());
        // The recorder may still append to these days.
        Set<String> open =
                image.runs().values().stream()
                        .filter(it -> !recorded.contains(it.run()))
                        .map(HistoryFiles::day)
                        .collect(Collectors.toSet());
        boolean changed = false;
        for (var day : days.headMap(HistoryFiles.DAY.format(now)).entrySet()) {
            if (open.contains(day.getKey()) || Thread.currentThread().isInterrupted()) {
                continue;
            }
            Map<String, IndexedCatalog.Line> removed =
                    removable(
                            day.getValue()
                                    .lines()
                                    .filter(it ->
                                            it.kind().trigger() == RunCause.Kind.CONTINUOUS
                                                    && changeable.contains(it.file()))
                                    .filter(it ->
                                            sizes.getOrDefault(Owner.of(it.kind()), 0L) > share));
            removed.values().stream()
                    .map(IndexedCatalog.Line::file)
                    .distinct()
                    .forEach(it -> editor.remove(it, removed.keySet()));
            removed.values()
                    .forEach(it -> sizes.merge(Owner.of(it.kind()), (long) -it.bytes(), Long::sum));
            changed |= !removed.isEmpty();
        }
        return changed;
    }

    /** Retains the last run of each hour with each outcome, and the last that changed each sink. */
    private Map<String, IndexedCatalog.Line> removable(Stream<IndexedCatalog.Line> lines) {
        Map<String, IndexedCatalog.Line> removable = new HashMap<>();
        Map<List<Object>, RunRecord> last = new HashMap<>();
        for (IndexedCatalog.Line line : lines.toList()) {
            List<RunRecord> runs = line.run().get().limit(2).toList();
            // A line with repetitions stands for other runs too.
            if (runs.size() == 1
                    && ContinuousRuns.compact(runs.getFirst())
                    && editor.isRemovable(runs.getFirst())) {
                RunRecord run = runs.getFirst();
                removable.put(run.run(), line);
                effects(run)
                        .forEach(it ->
                                last.merge(
                                        List.of(ContinuousRuns.lineage(run), line.kind(), it),
                                        run,
                                        BinaryOperator.minBy(RunCatalog.NEWEST_FIRST)));
            }
        }
        last.values().forEach(it -> removable.remove(it.run()));
        removable.keySet().removeAll(image.runs().keySet());
        return removable;
    }

    private static Stream<Object> effects(RunRecord run) {
        RunReport report = Objects.requireNonNull(run.report());
        return Stream.concat(
                Stream.of(report.warnings().stream().map(Problem::code).toList()),
                report.outputs().stream()
                        .filter(RunGroup::changesRows)
                        .map(RunReport.Output::name));
    }
}
