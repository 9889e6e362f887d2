package io.runink.quarantine.replay;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Dag;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.slice.Repairs;
import io.runink.quarantine.queue.RejectedRow;
import io.runink.quarantine.queue.RejectingRun;
import io.runink.quarantine.queue.RowResolutions;
import io.runink.quarantine.queue.RowSelection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The open rows that a replay covers, by their positions in the sources. */
final class SelectedRows {

    private final @Nullable Corrections corrections;
    private final Set<String> assigned;
    private final Optional<Dag> dag;
    private final Optional<ColumnLabels> labels;
    private final RowFlow flow;
    private final Map<String, Boolean> inNoOutput = new HashMap<>();
    private final SortedSet<Long> numbers = new TreeSet<>();
    private final Map<String, SortedSet<String>> steps = new TreeMap<>();
    private final Map<String, Map<String, SortedSet<Long>>> places = new TreeMap<>();
    private final Map<String, Map<String, SortedSet<Long>>> discarded = new TreeMap<>();
    private final Map<String, List<Corrected>> corrected = new TreeMap<>();
    private final Map<String, Set<String>> keyed = new HashMap<>();

    /**
     * Describes a row that would pass only because the other rows with its key are not replayed.
     */
    private @Nullable String unkeyed;

    /** The corrected values of a row, by column. */
    record Corrected(String file, long line, SortedMap<String, @Nullable String> values) {}

    /**
     * Reads a queue.
     *
     * @param corrections null to select rows whether or not they are corrected
     * @param assigned the columns that expressions change
     * @param dag the DAG that rejected the rows, if it is stored
     */
    static SelectedRows of(
            RejectingRun run,
            RowSelection selection,
            @Nullable Corrections corrections,
            Set<String> assigned,
            Optional<Dag> dag,
            RowFlow flow) {
        Predicate<RejectedRow> chosen = selection.chosen();
        SelectedRows selected = new SelectedRows(corrections, assigned, dag, flow);
        run.queue()
                .read(
                        0,
                        row -> {
                            RowResolutions.Resolution resolution =
                                    run.resolutions().of(row).orElse(null);
                            if (resolution != null) {
                                selected.resolved(row, resolution);
                            } else if (chosen.test(row)) {
                                selected.add(row);
                            } else if (corrections != null && selection.omits(row)) {
                                corrections.take(row);
                            }
                            return true;
                        });
        return selected;
    }

    private SelectedRows(
            @Nullable Corrections corrections,
            Set<String> assigned,
            Optional<Dag> dag,
            RowFlow flow) {
        this.flow = flow;
        this.corrections = corrections;
        this.assigned = assigned;
        this.dag = dag;
        this.labels = this.dag.map(ColumnLabels::of);
    }

    private void resolved(RejectedRow row, RowResolutions.Resolution resolution) {
        if (resolution.run().isEmpty() && inNoOutput(row)) {
            add(discarded, row);
        }
        if (corrections != null) {
            // A user who edits a whole queue need not remove the resolved rows.
            corrections.take(row);
        }
    }

    /** Returns whether a rejected row is in no output. It may have bypassed the step. */
    private boolean inNoOutput(RejectedRow row) {
        return inNoOutput.computeIfAbsent(
                row.letter().source() + " " + row.letter().step(),
                _ ->
                        flow.sinks(List.of(row.letter().source()), _ -> true)
                                .equals(flow.sinks(List.of(row.letter().step()), _ -> true)));
    }

    private void add(RejectedRow row) {
        SortedMap<String, @Nullable String> values = new TreeMap<>();
        if (corrections != null) {
            RejectedRow correction = corrections.take(row);
            if (correction == null) {
                return;
            }
            values.putAll(corrections.changed(row, correction, it -> masked(row, it)));
        }
        numbers.add(row.row());
        steps.computeIfAbsent(row.letter().source(), _ -> new TreeSet<>()).add(row.letter().step());
        add(places, row);
        if (!values.isEmpty()) {
            corrected
                    .computeIfAbsent(row.letter().source(), _ -> new ArrayList<>())
                    .add(new Corrected(row.letter().file(), row.letter().line(), values));
        }
        keys(row, values.keySet());
    }

    private boolean masked(RejectedRow row, String column) {
        return dag.flatMap(it -> RejectingRun.contract(it, row))
                .map(it -> labels.orElseThrow().marked(row.letter().step(), it))
                .flatMap(it -> it.field(column))
                .filter(ColumnMarks::plain)
                .isEmpty();
    }

    private static void add(Map<String, Map<String, SortedSet<Long>>> to, RejectedRow row) {
        to.computeIfAbsent(row.letter().source(), _ -> new TreeMap<>())
                .computeIfAbsent(row.letter().file(), _ -> new TreeSet<>())
                .add(row.letter().line());
    }

    /** Records a row that violated a rule over keys, unless the repair changes its key. */
    private void keys(RejectedRow row, Set<String> changed) {
        if (unkeyed != null) {
            return;
        }
        for (String rule : row.letter().rules()) {
            Set<String> columns =
                    keyed.computeIfAbsent(row.letter().step() + " " + rule, _ -> keys(row, rule));
            boolean same =
                    columns.stream().noneMatch(it -> changed.contains(it) || assigned.contains(it));
            if (!columns.isEmpty() && same) {
                unkeyed = "row " + row.row() + " violated '" + rule + "'";
            }
        }
    }

    /** Returns the columns of a rule over keys; none for other rules. */
    private Set<String> keys(RejectedRow row, String id) {
        Set<String> columns = new HashSet<>();
        dag.flatMap(it -> RejectingRun.contract(it, row)).stream()
                .map(Contract::rules)
                .flatMap(List::stream)
                .filter(it -> it.id().equals(id) && it.category() == RuleClass.KEYED_SET)
                .map(Rule::columns)
                .forEach(columns::addAll);
        return columns;
    }

    /** Returns the numbers of the rows in the queue. */
    SortedSet<Long> numbers() {
        return numbers;
    }

    /** Returns the nodes that rejected the rows, by source. */
    Map<String, SortedSet<String>> steps() {
        return steps;
    }

    /** Returns the positions of the selected rows in a source. */
    Repairs.Rows places(String source) {
        return rows(places.getOrDefault(source, Map.of()));
    }

    /** Returns the positions of the discarded rows in a source. */
    Repairs.Rows discarded(String source) {
        return rows(discarded.getOrDefault(source, Map.of()));
    }

    List<Corrected> corrected(String source) {
        return corrected.getOrDefault(source, List.of());
    }

    /** Describes a row that cannot be validated without other rows; null if there is none. */
    @Nullable String unkeyed() {
        return unkeyed;
    }

    static Repairs.Rows rows(Map<String, SortedSet<Long>> files) {
        SortedMap<String, long[]> lines = new TreeMap<>();
        files.forEach(
                (file, all) -> lines.put(file, all.stream().mapToLong(Long::longValue).toArray()));
        return new Repairs.Rows(lines);
    }
}
