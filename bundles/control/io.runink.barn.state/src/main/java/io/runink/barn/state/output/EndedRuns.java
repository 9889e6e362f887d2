package io.runink.barn.state.output;

import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Bookmark;
import io.runink.api.notice.Notice;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.support.run.ContinuousRuns;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Limits the finished runs in the Barn. Continuous runs have their own limit, so that they evict no
 * others. All methods are pure.
 */
public final class EndedRuns {

    /** At one run per second, the history has eight minutes to record each. */
    public static final int CONTINUOUS_MAX = 500;

    private EndedRuns() {}

    /** Returns a continuous run with the bookmarks that it has moved, if it completed. */
    public static RunRecord withPositions(RunRecord run, BarnImage before) {
        SortedMap<String, Bookmark> moved = before.progress().get(run.run());
        if (moved == null || run.status() != RunStatus.COMPLETED || !ContinuousRuns.is(run)) {
            return run;
        }
        // The entries of a source are named SOURCE or SOURCE@SUFFIX.
        return run.reading(
                moved.entrySet().stream()
                        .filter(it ->
                                !it.getKey().endsWith("@owner")
                                        && !it.getKey().contains("@shared-"))
                        .map(it ->
                                new RunRecord.Position(
                                        it.getKey(), it.getValue().from(), it.getValue().to()))
                        .toList());
    }

    /**
     * Returns the continuous runs to evict. Those that a deployment or an open alert refers to
     * remain, because the next run and the next alert depend on them.
     */
    public static List<String> surplus(Collection<RunRecord> runs, Automation state) {
        Set<String> needed = new HashSet<>();
        state.deployments().values().stream()
                .filter(it -> it.deployment().trigger().continuous().isPresent())
                .flatMap(it -> it.moments().latest().stream())
                .forEach(it -> needed.add(it.detail()));
        for (Notice alert : state.notices().values()) {
            if (!alert.acknowledged()) {
                needed.add(alert.run());
                needed.add(alert.key().substring(alert.key().indexOf('/') + 1));
            }
        }
        return newestFirst(runs, true)
                .filter(it -> !needed.contains(it.run()))
                .skip(CONTINUOUS_MAX)
                .map(RunRecord::run)
                .toList();
    }

    /** Returns a time after which no evicted run has ended; empty if none was evicted. */
    public static Optional<Instant> evictedUntil(BarnImage image) {
        Collection<RunRecord> runs = image.runs().values();
        return Stream.concat(
                        newestFirst(runs, false).skip(BarnImage.ENDED_RUNS - 1),
                        newestFirst(runs, true).skip(CONTINUOUS_MAX - 1))
                .map(RunSpans::until)
                .max(Comparator.naturalOrder());
    }

    private static Stream<RunRecord> newestFirst(Collection<RunRecord> runs, boolean continuous) {
        return runs.stream()
                .filter(it -> it.status().ended() && ContinuousRuns.is(it) == continuous)
                .sorted(
                        Comparator.comparing(RunSpans::until)
                                .thenComparing(RunRecord::run)
                                .reversed());
    }
}
