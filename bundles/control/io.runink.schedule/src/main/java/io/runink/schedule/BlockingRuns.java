package io.runink.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** Finds, by simulation, the running runs whose completion would let a queued run start. */
final class BlockingRuns {

    private static final Comparator<ActiveRun> FIRST_TO_END =
            Comparator.comparingLong(ActiveRun::ends).thenComparing(ActiveRun::run);

    private final ClusterIndex index;
    private final BooleanSupplier starts;

    /**
     * Creates a search.
     *
     * @param starts the test for whether the run starts, given the current state of the index
     */
    BlockingRuns(ClusterIndex index, BooleanSupplier starts) {
        this.index = index;
        this.starts = starts;
    }

    /** Names one run, or a few on one node, whose completion suffices; empty if there are none. */
    String on(IntPredicate suited) {
        List<ActiveRun> all = atWork(suited);
        for (ActiveRun one : all) {
            if (startsAfter(List.of(one))) {
                return words(List.of(one));
            }
        }
        return all.stream()
                .flatMap(ActiveRun::parts)
                .map(ActiveRun::node)
                .filter(it -> it != NodeTable.NOWHERE && suited.test(it))
                .distinct()
                .limit(Explanation.NAMED_MAX)
                .map(node ->
                        fewOf(
                                index.nodes().working(node).stream()
                                        .map(this::whole)
                                        .sorted(FIRST_TO_END)
                                        .toList()))
                .filter(it -> !it.isEmpty())
                .min(Comparator.comparingInt(List::size))
                .map(BlockingRuns::words)
                .orElse("");
    }

    /** Names the runs that a gang waits for, which may be on several nodes. */
    String onSeveral(IntPredicate suited) {
        String one = on(suited);
        return one.isEmpty() ? words(fewOf(atWork(suited))) : one;
    }

    private List<ActiveRun> atWork(IntPredicate suited) {
        return index.working().stream()
                .filter(run ->
                        run.parts()
                                .anyMatch(it ->
                                        it.node() != NodeTable.NOWHERE && suited.test(it.node())))
                .sorted(FIRST_TO_END)
                .limit(Explanation.TRIED_MAX)
                .toList();
    }

    /** Returns the whole run of a part, since a gang ends on all of its nodes. */
    private ActiveRun whole(ActiveRun part) {
        return Objects.requireNonNull(index.working(part.run()));
    }

    /** Returns a minimal set of runs whose completion suffices; empty if it is too large. */
    private List<ActiveRun> fewOf(List<ActiveRun> runs) {
        List<ActiveRun> some = new ArrayList<>();
        for (ActiveRun it : runs) {
            some.add(it);
            if (startsAfter(some)) {
                for (ActiveRun one : List.copyOf(some)) {
                    some.remove(one);
                    if (!startsAfter(some)) {
                        some.add(one);
                    }
                }
                return List.copyOf(some);
            }
            if (some.size() == Explanation.NAMED_MAX) {
                break;
            }
        }
        return List.of();
    }

    private boolean startsAfter(List<ActiveRun> ended) {
        ended.forEach(index::end);
        boolean started = starts.getAsBoolean();
        ended.forEach(index::start);
        return started;
    }

    private static String words(List<ActiveRun> runs) {
        String begin = "it would start now if " + (runs.size() == 1 ? "run '" : "runs '");
        return runs.isEmpty()
                ? ""
                : runs.stream()
                        .map(ActiveRun::run)
                        .collect(Collectors.joining("', '", begin, "' finished"));
    }
}
