package io.runink.evolution.drift;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.evolution.Drift;
import io.runink.api.evolution.Drift.Kind;
import io.runink.api.evolution.DriftDetector.Arrived;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceColumns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Finds how data differs from its contract and from its accepted profile. */
public final class DriftSearch {

    private final Contract contract;
    private final Arrived arrived;
    private final List<Drift> drifts = new ArrayList<>();

    public DriftSearch(Contract contract, Arrived arrived) {
        this.contract = contract;
        this.arrived = arrived;
    }

    /**
     * Returns all drift: contract mismatches, then distribution shifts, then unmarked personal
     * data.
     */
    public List<Drift> drifts() {
        names();
        drifts.addAll(new Widenings(contract, arrived).drifts);
        rules();
        if (arrived.malformed() > 0) {
            observed("malformed", "", "rows", "what cannot be read", arrived.malformed());
        }
        drifts.addAll(new Distribution(arrived).drifts());
        // A replica's marks were reviewed when its columns were adopted.
        if (arrived.declared() == null) {
            personal();
        } else {
            newPersonal();
        }
        return drifts;
    }

    private void observed(String what, String column, String expected, String found, long rows) {
        drifts.add(new Drift(Kind.OBSERVED, what, column, expected, found, rows));
    }

    private void names() {
        List<String> names = arrived.columns().stream().map(ColumnProfile::name).toList();
        ColumnNames.Match match = new ColumnNames(contract.fields()).match(names);
        match.missing().forEach(it -> observed("missing", it, "a column", "none", 0));
        match.unknown().forEach(it -> observed("extra", it, "no such column", "one", 0));
        match.twice().forEach(it -> observed("twice", it, "one column", "several", 0));
        List<Integer> order = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            int column = match.columns()[i];
            if (column == SourceColumns.NONE) {
                continue;
            }
            order.add(column);
            Field field = contract.fields().get(column);
            String name = names.get(i);
            String wanted = ColumnNames.sourceName(field);
            if (!name.equals(wanted) && !name.equals(field.name())) {
                observed(
                        name.equalsIgnoreCase(wanted) ? "case" : "spelling",
                        field.name(),
                        wanted,
                        name,
                        0);
            }
        }
        if (!order.equals(order.stream().sorted().toList())) {
            observed(
                    "order",
                    "",
                    String.join(", ", order.stream().sorted().map(this::name).toList()),
                    String.join(", ", order.stream().map(this::name).toList()),
                    0);
        }
    }

    private String name(int column) {
        return contract.fields().get(column).name();
    }

    private void rules() {
        for (Rule rule : contract.rules()) {
            long rows = arrived.broken().getOrDefault(rule.id(), 0L);
            if (rows == 0) {
                continue;
            }
            String columns = String.join("+", rule.columns());
            switch (rule.kind()) {
                case "type" ->
                        observed("type", columns, type(columns), "values of another type", rows);
                case "required" -> observed("nullability", columns, "a value", "none", rows);
                default -> observed("rule", columns, rule.id(), "broken", rows);
            }
        }
    }

    private String type(String path) {
        return contract.at(path).map(it -> it.type().toString()).orElse("");
    }

    private void newPersonal() {
        Collection<String> known = Columns.byName(contract.fields(), arrived.columns()).values();
        Columns.byName(arrived.inferred(), arrived.columns())
                .forEach((field, name) -> {
                    if (field.pii() && !known.contains(name)) {
                        String found = "new, and looks personal";
                        drifts.add(
                                new Drift(
                                        Kind.POLICY,
                                        "personal",
                                        name,
                                        "a mask or reveal",
                                        found,
                                        0));
                    }
                });
    }

    private void personal() {
        Map<Field, String> marked = Columns.byName(contract.fields(), arrived.columns());
        marked.forEach((field, name) -> {
            if (arrived.personal().contains(name) && !field.sensitive()) {
                drifts.add(
                        new Drift(
                                Kind.POLICY,
                                "personal",
                                field.name(),
                                "marked as personal",
                                "looks personal and is not marked",
                                0));
            }
        });
    }
}
