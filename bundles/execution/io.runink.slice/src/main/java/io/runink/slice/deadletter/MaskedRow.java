package io.runink.slice.deadletter;

import com.fasterxml.jackson.core.JsonGenerator;
import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.dag.Dag;
import io.runink.api.flow.ColumnMarks;
import io.runink.slice.deadletter.NestedValues.Found;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Writes a contract's rejected rows for display. Their sensitive values are masked only here. */
final class MaskedRow {

    private final List<String> columns;
    private final List<Optional<Masking>> maskings;
    private final MaskedValue shown = new MaskedValue();
    private final NestedValues nested;

    MaskedRow(Dag dag, Contract contract) {
        this.columns = contract.fields().stream().map(Field::name).toList();
        this.maskings =
                contract.fields().stream()
                        .map(field -> ColumnMarks.inRejectedRows(field, dag.contracts()))
                        .toList();
        this.nested = new NestedValues(dag, contract, shown);
    }

    /** Writes a row as a JSON object. */
    void write(VectorSchemaRoot batch, int row, JsonGenerator into) throws IOException {
        into.writeStartObject();
        for (int i = 0; i < columns.size(); i++) {
            if (load(batch, row, i)) {
                into.writeFieldName(columns.get(i));
                into.writeUTF8String(shown.bytes(), 0, shown.length());
            }
        }
        into.writeEndObject();
    }

    private boolean load(VectorSchemaRoot batch, int row, int column) {
        return shown.load(batch.getVector(column), row, maskings.get(column).orElse(null));
    }

    /**
     * Writes a violation in the dead-letter queue's format: one object per violating value, with
     * the concrete path to that value.
     */
    void writeViolation(VectorSchemaRoot batch, int row, Violation violation, JsonGenerator into)
            throws IOException {
        ViolatedRule rule = violation.rule();
        if (rule.columns().size() != 1 || !FieldPath.parse(rule.columns().getFirst()).repeated()) {
            Optional<String> actual = actual(batch, row, rule.columns());
            write(rule, rule.field(), rule.expected(actual.orElse("")), actual, into);
            return;
        }
        List<Found> all = nested.find(batch, row, rule.field(), violation::at);
        for (Found one : all) {
            write(rule, one.where(), rule.expected(one.text().orElse("")), one.text(), into);
        }
        int more = violation.elements().length - all.size();
        if (more > 0) {
            Optional<String> rest = Optional.of("and " + more + " more");
            write(rule, rule.field(), rule.expected(), rest, into);
        }
    }

    /**
     * Writes one violation object.
     *
     * @param field the concrete path to the violating value; several columns are joined by {@code
     *     +}
     * @param actual the value, masked if necessary; empty if it is null
     */
    static void write(
            ViolatedRule rule,
            String field,
            String expected,
            Optional<String> actual,
            JsonGenerator into)
            throws IOException {
        into.writeStartObject();
        into.writeStringField("rule", rule.id());
        into.writeStringField("field", field);
        into.writeStringField("expected", expected);
        into.writeStringField("actual", actual.orElse(null));
        into.writeEndObject();
    }

    /** Returns the row's values in a rule's columns, or empty if all are null. */
    private Optional<String> actual(VectorSchemaRoot batch, int row, List<String> read)
            throws IOException {
        List<Optional<String>> values = new ArrayList<>();
        for (String name : read) {
            values.add(actual(batch, row, name));
        }
        if (values.stream().allMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        return Optional.of(
                values.stream().map(it -> it.orElse("null")).collect(Collectors.joining(", ")));
    }

    private Optional<String> actual(VectorSchemaRoot batch, int row, String name)
            throws IOException {
        int column = columns.indexOf(name);
        if (column >= 0) {
            return load(batch, row, column) ? Optional.of(shown.beginning()) : Optional.empty();
        }
        FieldPath path = FieldPath.parse(name);
        if (!path.nested() || !columns.contains(path.column())) {
            return Optional.empty();
        }
        return nested.find(batch, row, name, place -> true).stream()
                .reduce((first, last) -> last)
                .flatMap(Found::text);
    }
}
