package io.runink.quarantine.replay;

import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.quarantine.queue.QuarantineError;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The sinks and sources that take part in a replay.
 *
 * @param anew whether datasets are rebuilt from all rows; otherwise only rejected rows are read
 * @param sinks those that lack the rows
 * @param muted sinks that write nothing, because they already have the rows
 * @param whole sources that are read completely although none of their rows was rejected
 * @param appended those of {@code sinks} that must receive only the rows that they lack
 * @param reroutes whether a changed row could be routed to a sink that would not write it
 */
record ReplayRoute(
        boolean anew,
        NavigableSet<String> sinks,
        NavigableSet<String> muted,
        NavigableSet<String> whole,
        NavigableSet<String> appended,
        boolean reroutes) {

    /**
     * Determines the route.
     *
     * @param before the pipeline that rejected the rows
     * @param now the pipeline that replays them
     * @param steps the nodes that rejected the rows, by source
     * @param outdated tests whether a later run has replaced the dataset of a sink
     * @param changed whether rows may take other routes than before
     * @throws io.runink.api.error.RuninkException if an output would get rows twice, or miss some
     */
    static ReplayRoute of(
            RowFlow before,
            RowFlow now,
            Map<String, SortedSet<String>> steps,
            Predicate<String> outdated,
            boolean changed) {
        List<String> all = now.dag().nodes(Node.Sink.class).map(Node::name).toList();
        List<NavigableSet<String>> each = new ArrayList<>();
        steps.forEach((_, nodes) ->
                nodes.forEach(step -> each.add(before.sinks(List.of(step), _ -> true))));
        NavigableSet<String> lacking =
                matching(all, it -> each.stream().anyMatch(e -> e.contains(it)));
        if (lacking.isEmpty()) {
            throw otherPipeline("has none of the outputs that are missing the rows");
        }
        // The later run would have replaced these datasets even if the rows had been valid.
        boolean retains = !lacking.stream().allMatch(now::replaces);
        Set<String> replaced =
                matching(all, it -> retains && now.replaces(it) && outdated.test(it));
        lacking.removeAll(replaced);
        boolean anew = lacking.stream().anyMatch(now::replaces);
        NavigableSet<String> muted =
                matching(all, it -> !lacking.contains(it) && !(anew && now.replaces(it)));
        // A rebuild sends all rows again, which only an appending sink cannot accept.
        NavigableSet<String> appended = matching(lacking, now::appends);
        NavigableSet<String> closed =
                matching(appended, it -> anew && !each.stream().allMatch(e -> e.contains(it)));
        closed.addAll(muted);
        closed.removeAll(replaced);
        muted.addAll(replaced);
        boolean reroutes = !closed.isEmpty() && conditional(before, steps);
        if (reroutes && changed) {
            QuarantineError error =
                    anew && !appended.isEmpty()
                            ? QuarantineError.MIXED_OUTPUTS
                            : QuarantineError.ALREADY_THERE;
            throw error.exception(
                    "the rows were routed by a condition before they were rejected, and corrected"
                            + " rows could be routed to "
                            + closed
                            + ", which already contains other rows of the run",
                    "replay them unchanged, or correct them in the source and discard them");
        }
        if (!anew && each.stream().anyMatch(it -> !it.containsAll(lacking))) {
            throw QuarantineError.ALREADY_THERE.exception(
                    "different steps rejected the rows, so some are missing from all of "
                            + lacking
                            + " and others from only some of these outputs",
                    "replay the rows of one step at a time, selected with --rule or --rows");
        }
        requireAppendable(before, now, steps, anew ? appended : lacking);
        NavigableSet<String> whole = anew ? new TreeSet<>() : whole(now, steps, lacking);
        return new ReplayRoute(anew, lacking, muted, whole, appended, reroutes);
    }

    private static NavigableSet<String> matching(Collection<String> names, Predicate<String> test) {
        return names.stream().filter(test).collect(Collectors.toCollection(TreeSet::new));
    }

    private static RuntimeException otherPipeline(String what) {
        return QuarantineError.OTHER_PIPELINE.exception(
                "the pipeline " + what,
                "specify a version of the pipeline that rejected them with --dag, or with"
                        + " --scenario and --contract");
    }

    private static boolean conditional(RowFlow before, Map<String, SortedSet<String>> steps) {
        return steps.entrySet().stream()
                .flatMap(it ->
                        it.getValue().stream()
                                .flatMap(step -> before.between(it.getKey(), step).stream()))
                .anyMatch(it -> !it.when().isEmpty());
    }

    /** Rejects rows that cannot be appended to the outputs without the other rows. */
    private static void requireAppendable(
            RowFlow before,
            RowFlow now,
            Map<String, SortedSet<String>> steps,
            NavigableSet<String> outputs) {
        steps.forEach((source, all) ->
                all.forEach(step -> {
                    NavigableSet<String> lacking = before.sinks(List.of(step), _ -> true);
                    lacking.retainAll(outputs);
                    if (!lacking.isEmpty()) {
                        requireAppendable(before, now, source, step, lacking);
                    }
                }));
    }

    private static void requireAppendable(
            RowFlow before, RowFlow now, String source, String step, NavigableSet<String> lacking) {
        for (Edge edge : before.between(source, step)) {
            if (before.pass(edge) == RowFlow.Pass.MANY) {
                throw QuarantineError.ALREADY_THERE.exception(
                        "step '"
                                + edge.to()
                                + "' expands one row into several, and those that were not"
                                + " rejected are already in "
                                + lacking,
                        "configure the output to replace its dataset, or discard the rows");
            }
        }
        requireNoBypass(before, source, step, lacking);
        now.downstream(source).stream()
                .filter(it ->
                        now.sinks(List.of(it.to()), _ -> true).stream().anyMatch(lacking::contains))
                .forEach(it -> requireRowWise(now, it));
    }

    private static void requireRowWise(RowFlow now, Edge edge) {
        RowFlow.Pass pass = now.pass(edge);
        if (pass == RowFlow.Pass.ALL || pass == RowFlow.Pass.LOOKUP) {
            throw QuarantineError.NEEDS_ALL.exception(
                    "step '"
                            + edge.to()
                            + "' requires all rows of '"
                            + edge.from()
                            + "', but its output retains the rows of earlier runs",
                    "configure the output to replace its dataset, so that it is rebuilt from all"
                            + " rows, or discard the rows");
        }
    }

    /** Rejects rows that may have reached an output by bypassing the step that rejected them. */
    private static void requireNoBypass(
            RowFlow before, String source, String step, NavigableSet<String> lacking) {
        if (source.equals(step)) {
            return;
        }
        NavigableSet<String> around = before.sinks(List.of(source), it -> !it.to().equals(step));
        around.retainAll(lacking);
        if (!around.isEmpty()) {
            throw QuarantineError.ALREADY_THERE.exception(
                    "rows that '"
                            + step
                            + "' rejected have already reached "
                            + around
                            + " by another path",
                    "configure the output to replace its dataset, or discard the rows");
        }
    }

    private static NavigableSet<String> whole(
            RowFlow now, Map<String, SortedSet<String>> steps, NavigableSet<String> lacking) {
        List<Edge> paths =
                steps.keySet().stream().flatMap(it -> now.downstream(it).stream()).toList();
        NavigableSet<String> whole = now.lookedUp(paths);
        for (String source : whole) {
            boolean contributes =
                    lacking.stream().anyMatch(it -> now.suppliers(it).contains(source));
            if (steps.containsKey(source) || contributes) {
                throw QuarantineError.NEEDS_ALL.exception(
                        "source '"
                                + source
                                + "' supplies rows to "
                                + lacking
                                + " and is also used for lookups",
                        "configure the output to replace its dataset, so that it is rebuilt from"
                                + " all rows");
            }
        }
        return whole;
    }
}
