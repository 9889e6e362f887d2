package io.runink.quarantine.queue;

import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.service.history.RunGroup;
import io.runink.service.preview.BucketQueues;
import io.runink.service.quarantine.QuarantineService.OpenRows;
import io.runink.service.quarantine.QuarantineService.Reload;
import io.runink.service.quarantine.QuarantineService.RowState;
import io.runink.service.run.RunDefinition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the open rows of one run by the node that rejected them, which decides what lacks them.
 */
record OpenRowCounter(RunRecord run, RunReport.DlqFigures figures) {

    private static final class Step {
        private final Set<String> rules = new HashSet<>();
        private final Set<Reload> loaded = new HashSet<>();
        private long rejected;
        private long open;
        private boolean superseded;
        private Instant withdrawn = RunGroup.NEVER;
    }

    /**
     * Returns the counts; none if the rows are no longer available.
     *
     * @param queue null if no file has the rows
     */
    List<OpenRows> count(
            @Nullable DeadLetterQueue queue,
            RowResolutions resolutions,
            LaterRuns.Successors later) {
        Map<String, Long> reported = byStep();
        Map<String, Step> steps = new TreeMap<>();
        // The report suffices unless rows differ in their state, or nodes in their successors.
        if (resolutions.none()
                && later.uniform(figures.rows())
                && (queue == null
                        ? BucketQueues.directory(run).isPresent()
                        : reported.size() == 1 || later.byRow().isEmpty())) {
            reported.forEach((name, rows) -> {
                Step step = steps.computeIfAbsent(name, _ -> new Step());
                add(step, later.state(1), rows, figures.byRule().keySet());
                later.byRow()
                        .forEach(
                                it -> Optional.ofNullable(it.loaded()).ifPresent(step.loaded::add));
            });
        } else if (queue != null) {
            read(queue, resolutions, later, steps);
        }
        return describe(steps, later.all() != null, later.correcting());
    }

    List<OpenRows> allOpen() {
        Map<String, Step> steps = new TreeMap<>();
        byStep().forEach((name, rows) ->
                add(
                        steps.computeIfAbsent(name, _ -> new Step()),
                        RowState.OPEN,
                        rows,
                        figures.byRule().keySet()));
        return describe(steps, false, Set.of());
    }

    private void read(
            DeadLetterQueue queue,
            RowResolutions resolutions,
            LaterRuns.Successors later,
            Map<String, Step> steps) {
        Set<String> names = byStep().keySet();
        // Superseded rows need not be parsed if their node is known.
        BitSet skipped = resolutions.none() && names.size() == 1 ? later.rows() : new BitSet();
        if (!skipped.isEmpty()) {
            Step only = steps.computeIfAbsent(names.iterator().next(), _ -> new Step());
            add(only, RowState.SUPERSEDED, skipped.cardinality(), Set.of());
            later.byRow()
                    .forEach(it -> Optional.ofNullable(it.loaded()).ifPresent(only.loaded::add));
        }
        queue.read(
                it -> !skipped.get(Math.toIntExact(it)),
                Long.MAX_VALUE,
                row -> {
                    Step step = steps.computeIfAbsent(row.letter().step(), _ -> new Step());
                    RowState state = resolutions.state(row);
                    add(
                            step,
                            state == RowState.OPEN ? later.state(row.row()) : state,
                            1,
                            row.letter().rules());
                    step.withdrawn =
                            RunGroup.later(step.withdrawn, resolutions.lastWithdrawal(row.row()));
                    later.byRow().stream()
                            .filter(it -> it.rows().get(Math.toIntExact(row.row())))
                            .forEach(it ->
                                    Optional.ofNullable(it.loaded()).ifPresent(step.loaded::add));
                    return true;
                });
    }

    private static void add(Step step, RowState state, long rows, Set<String> rules) {
        step.rejected += rows;
        step.superseded |= state == RowState.SUPERSEDED;
        if (state == RowState.OPEN) {
            step.open += rows;
            step.rules.addAll(rules);
        }
    }

    private List<OpenRows> describe(
            Map<String, Step> steps, boolean reread, Set<RunDefinition> correcting) {
        List<OpenRows> all = new ArrayList<>();
        steps.forEach((name, it) ->
                all.add(
                        new OpenRows(
                                run,
                                name,
                                it.rejected,
                                it.open,
                                it.rules,
                                reread && it.superseded,
                                it.loaded,
                                it.withdrawn,
                                correcting)));
        return all;
    }

    /** If the counts of the nodes do not add up, all rows have an unknown node. */
    private Map<String, Long> byStep() {
        Map<String, Long> counts = new TreeMap<>();
        Objects.requireNonNull(run.report()).steps().stream()
                .filter(it -> it.rejected() > 0)
                .forEach(it -> counts.merge(it.step(), it.rejected(), Long::sum));
        return counts.values().stream().mapToLong(Long::longValue).sum() == figures.rows()
                ? counts
                : Map.of("", figures.rows());
    }
}
