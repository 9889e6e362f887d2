package io.runink.compliance.erasure;

import io.runink.api.dag.Node;
import io.runink.api.plan.ErasureWork;
import io.runink.api.plan.ErasureWork.Result;
import io.runink.compliance.erasure.SubjectLocations.Location;
import io.runink.compliance.erasure.SubjectTables.Table;
import io.runink.compliance.proof.Searches;
import io.runink.spi.connector.ColumnNames;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Replaces what the records of runs say about tables with what the tables contain.
 *
 * @param erased whether the rows were to be deleted
 */
record TableFindings(Map<Table, Result> results, boolean erased) {

    /** Updates the result of a search. */
    SubjectRows into(SubjectRows rows) {
        // Several tables can have one name, so none may remove the findings of another.
        results.forEach((table, result) -> {
            if (result.failure().isEmpty()) {
                supersede(rows, table, result);
            }
        });
        // Reports describe a dataset by its last location, which should be that of a sink.
        results.entrySet().stream()
                .sorted(Comparator.comparing(it -> it.getKey().node() instanceof Node.Sink))
                .forEach(it -> report(rows, it.getKey(), it.getValue()));
        return rows;
    }

    private static void supersede(SubjectRows rows, Table table, Result result) {
        if (table.complete()) {
            rows.searches().supersede(table.dataset().uri());
        }
        if (table.complete() || result.rows() > 0) {
            rows.locations().removeIf(it -> it.dataset().equals(table.dataset()));
        }
    }

    private void report(SubjectRows rows, Table table, Result result) {
        Searches searches = rows.searches();
        if (!result.failure().isEmpty()) {
            String what = erased && table.node() instanceof Node.Sink ? "erasure" : "search";
            searches.doubted(
                    table.by(),
                    table.node(),
                    table.dataset().uri(),
                    "the " + what + " failed with " + result.failure());
            return;
        }
        table.keys().forEach(it -> rows.compared().add(it.column().name()));
        if (table.complete()) {
            searches.completed(
                    table.by(),
                    table.node(),
                    Searches.Method.EVERY_FORM,
                    table.keys().stream().map(ErasureWork.Key::column).toList());
        } else {
            if (!table.gap().isEmpty()) {
                searches.supersede(table.dataset().uri());
            }
            searches.failed(
                    table.by(),
                    table.node(),
                    table.gap().isEmpty()
                            ? "its key columns may not identify all of its rows"
                            : table.gap());
        }
        if (result.rows() > 0) {
            rows.locations().add(location(rows, table, result));
        }
        // Before the erasure, the table's own rows already show that one is needed.
        if (!result.retained().isEmpty() && (erased || result.rows() == 0)) {
            searches.doubted(table.by(), table.node(), table.dataset().uri(), result.retained());
        }
    }

    private static Location location(SubjectRows rows, Table table, Result result) {
        boolean sink = table.node() instanceof Node.Sink;
        return new Location(
                table.dataset(),
                table.keys().stream()
                        .map(it -> ColumnNames.sourceName(it.column()))
                        .distinct()
                        .collect(Collectors.joining(", ")),
                sink ? table.by() : null,
                sink ? table.node() : null,
                false,
                false,
                (int) Math.min(result.rows(), Integer.MAX_VALUE),
                List.of(),
                Set.of(),
                Set.of(),
                table.held(),
                rows.found().unmasked(table.by(), table.node()));
    }

    /** Returns why an erasure has not deleted the rows of a table; empty if nothing blocked it. */
    String blocked(Location location) {
        return results.entrySet().stream()
                .filter(it -> it.getKey().dataset().equals(location.dataset()))
                .map(it -> it.getValue().blocked())
                .collect(Collectors.joining());
    }
}
