package io.runink.synth.reference;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.error.Location;
import io.runink.cel.CelException;
import io.runink.synth.constraint.ConstraintReader;
import io.runink.synth.file.FileFormat;
import io.runink.synth.random.Seed;
import io.runink.synth.row.Column;
import io.runink.synth.row.ColumnRules;
import io.runink.synth.row.RowGenerator;
import io.runink.synth.solver.RowConstraint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates existing rows against those rules of their contract that synth supports. */
final class RowValidator {

    private final RowGenerator rows;

    private RowValidator(RowGenerator rows) {
        this.rows = rows;
    }

    static RowValidator of(Contract contract, Map<String, Location> places) {
        ConstraintReader reader = new ConstraintReader(FileFormat.JSON, places, new ArrayList<>());
        List<Column> columns = new ArrayList<>();
        for (Field field : contract.fields()) {
            columns.add(
                    new Column(
                            contract,
                            field,
                            new ColumnRules(
                                    reader.ofField(contract, field, false),
                                    List.of(),
                                    false,
                                    false),
                            null,
                            null,
                            Seed.of(0)));
        }
        List<RowConstraint> constraints = new ArrayList<>();
        contract.rules().stream()
                .filter(it -> it.kind().equals("cel"))
                .forEach(it -> {
                    try {
                        constraints.add(RowConstraint.cel(contract, it));
                    } catch (CelException e) {
                        throw new IllegalStateException(
                                "rule " + it.id() + " no longer compiles", e);
                    }
                });
        return new RowValidator(
                new RowGenerator(contract, columns, List.of(), constraints, false, Seed.of(0)));
    }

    /** Whether a row is valid. */
    boolean accepts(Map<String, String> row) {
        @Nullable String[] values = new @Nullable String[rows.columns().size()];
        for (int i = 0; i < values.length; i++) {
            Column column = rows.columns().get(i);
            String text = row.get(column.name());
            boolean there = text != null && !column.field().missing().contains(text);
            if (there ? text == null || !column.accepts(text) : column.required()) {
                return false;
            }
            values[i] = there ? text : null;
        }
        return rows.violated(values, null) == null;
    }
}
