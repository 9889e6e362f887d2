package io.runink.audit.golden;

import io.runink.service.golden.GoldenResult.ChangedCell;
import io.runink.service.golden.GoldenResult.ChangedRow;
import io.runink.service.golden.GoldenResult.DiffTotals;
import io.runink.service.golden.GoldenResult.OutputDiff;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The differences between expected and actual rows, ignoring order. Rows with the same key are
 * compared cell by cell; without a key, whole rows are compared.
 */
record RowDiff(List<GoldenRow> missing, List<GoldenRow> unexpected, List<ChangedRow> changed) {

    /** The number of rows of each kind in a response. */
    private static final int ROWS_MAX = 1000;

    public RowDiff {
        missing = List.copyOf(missing);
        unexpected = List.copyOf(unexpected);
        changed = List.copyOf(changed);
    }

    /** Describes these differences for a response. */
    OutputDiff describe(String name, long expected, long actual) {
        return new OutputDiff(
                name,
                expected,
                actual,
                changed.stream().limit(ROWS_MAX).toList(),
                json(missing),
                json(unexpected),
                new DiffTotals(changed.size(), missing.size(), unexpected.size()));
    }

    private static List<String> json(List<GoldenRow> rows) {
        return rows.stream().limit(ROWS_MAX).map(GoldenRow::json).toList();
    }

    /**
     * Compares rows.
     *
     * @param key the columns that identify a row; empty if there are none
     */
    public static RowDiff of(List<String> key, List<GoldenRow> expected, List<GoldenRow> actual) {
        Map<String, Deque<GoldenRow>> open = new TreeMap<>();
        sorted(expected)
                .forEach(row ->
                        open.computeIfAbsent(identity(key, row), it -> new ArrayDeque<>())
                                .add(row));
        List<GoldenRow> unexpected = new ArrayList<>();
        List<ChangedRow> changed = new ArrayList<>();
        for (GoldenRow row : sorted(actual)) {
            Deque<GoldenRow> candidates = open.get(identity(key, row));
            GoldenRow other = candidates == null ? null : candidates.poll();
            if (other == null) {
                unexpected.add(row);
            } else if (!other.equals(row)) {
                changed.add(new ChangedRow(row.in(key), cells(other, row)));
            }
        }
        List<GoldenRow> missing = new ArrayList<>();
        open.values().forEach(missing::addAll);
        return new RowDiff(missing, unexpected, changed);
    }

    /** Sorts rows by their JSON, so that equal sets produce equal files. */
    public static List<GoldenRow> sorted(List<GoldenRow> rows) {
        return rows.stream().sorted(Comparator.comparing(GoldenRow::json)).toList();
    }

    private static String identity(List<String> key, GoldenRow row) {
        return key.isEmpty() ? row.json() : row.in(key);
    }

    private static List<ChangedCell> cells(GoldenRow expected, GoldenRow actual) {
        TreeSet<String> columns = new TreeSet<>(expected.cells().keySet());
        columns.addAll(actual.cells().keySet());
        return columns.stream()
                .map(it -> new ChangedCell(it, expected.cells().get(it), actual.cells().get(it)))
                .filter(it -> !Objects.equals(it.expected(), it.actual()))
                .toList();
    }
}
