package io.runink.audit;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds schema drift: columns that no contract declares, and columns that never have a value. */
final class SchemaDrift {

    private final List<ContractView> views;
    private final List<Set<String>> present = new ArrayList<>();
    private final List<TreeMap<String, Long>> unknown = new ArrayList<>();
    private final List<Long> rows = new ArrayList<>();

    private SchemaDrift(List<ContractView> views) {
        this.views = views;
        for (int i = 0; i < views.size(); i++) {
            present.add(new HashSet<>());
            unknown.add(new TreeMap<>());
            rows.add(0L);
        }
    }

    static List<Problem> findings(
            Dag dag,
            Node.Source source,
            DatasetUri golden,
            String name,
            Map<String, Location> places)
            throws IOException {
        SchemaDrift drift = new SchemaDrift(ContractView.of(dag, source));
        GoldenSample.read(golden.path(), golden.scheme(), drift::look);
        return drift.problems(name, places);
    }

    private void look(Map<?, ?> row) {
        for (int i = 0; i < views.size(); i++) {
            Optional<Map<?, ?>> seen = Optional.of(row);
            for (String column : views.get(i).path()) {
                seen = seen.flatMap(outer -> held(outer.get(column)));
            }
            if (seen.isPresent()) {
                look(i, seen.get());
            }
        }
    }

    private static Optional<Map<?, ?>> held(@Nullable Object value) {
        return value == null ? Optional.empty() : GoldenSample.object(value.toString());
    }

    private void look(int view, Map<?, ?> row) {
        rows.set(view, rows.get(view) + 1);
        Contract contract = views.get(view).contract();
        for (Map.Entry<?, ?> cell : row.entrySet()) {
            String column = String.valueOf(cell.getKey());
            Object value = cell.getValue();
            if (contract.field(column).isEmpty()) {
                unknown.get(view).merge(column, 1L, Long::sum);
            } else if (value != null && !value.toString().isEmpty()) {
                present.get(view).add(column);
            }
        }
    }

    private List<Problem> problems(String golden, Map<String, Location> places) {
        List<Problem> problems = new ArrayList<>();
        for (int i = 0; i < views.size(); i++) {
            ContractView view = views.get(i);
            Contract contract = view.contract();
            String where =
                    view.path().isEmpty()
                            ? ""
                            : " inside '" + String.join("' inside '", view.path()) + "'";
            unknown.get(i)
                    .forEach((column, count) ->
                            problems.add(
                                    AuditError.COLUMN_UNKNOWN.at(
                                            Location.of(golden),
                                            "the data has column '"
                                                    + column
                                                    + "'"
                                                    + where
                                                    + " in "
                                                    + count
                                                    + " of its first rows, but contract '"
                                                    + contract.name()
                                                    + "' does not declare it",
                                            "add the column to the contract, or remove it from"
                                                    + " the data")));
            if (rows.get(i) == 0) {
                continue;
            }
            for (Field field : contract.fields()) {
                if (!present.get(i).contains(field.name())) {
                    problems.add(
                            AuditError.COLUMN_NEVER.at(
                                    places.get(contract.name() + "." + field.name()),
                                    "column '"
                                            + field.name()
                                            + "' has no value in the first "
                                            + rows.get(i)
                                            + " rows of '"
                                            + golden
                                            + "'",
                                    "add rows that have a value, or remove the column from"
                                            + " contract '"
                                            + contract.name()
                                            + "'"));
                }
            }
        }
        return problems;
    }
}
