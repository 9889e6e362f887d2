package io.runink.slice.validation;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.RuleClass;
import io.runink.slice.error.SliceError;
import io.runink.spi.step.StepRows;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Flattens the nested values that a contract's rules refer to, so that column checks can validate
 * them. A single-valued path becomes an additional column. The values of a repeated path are
 * validated while the JSON is read.
 */
final class NestedColumns {

    private final List<NestedColumn> columns = new ArrayList<>();
    private final List<Field> singleValues = new ArrayList<>();
    private final List<Origin> origins = new ArrayList<>();
    private final BufferAllocator allocator;

    /** The origin of a single value: its column, and its index among that column's values. */
    private record Origin(NestedColumn column, int singleValue) {}

    NestedColumns(Contract contract, List<BoundRule> rules, BufferAllocator allocator) {
        this.allocator = allocator;
        List<Field> fields = contract.fields();
        wanted(rules)
                .forEach((column, paths) -> {
                    int index = contract.fields().indexOf(contract.field(column).orElseThrow());
                    NestedColumn nested = new NestedColumn(fields, index, paths, rules, allocator);
                    for (int i = 0; i < nested.singleValues().size(); i++) {
                        singleValues.add(nested.singleValues().get(i));
                        origins.add(new Origin(nested, i));
                    }
                    columns.add(nested);
                });
    }

    /** Returns the paths that rules refer to, grouped by column. */
    private static SortedMap<String, List<FieldPath>> wanted(List<BoundRule> rules) {
        SortedMap<String, List<FieldPath>> wanted = new TreeMap<>();
        for (BoundRule rule : rules) {
            for (String column : rule.rule().columns()) {
                FieldPath path = FieldPath.parse(column);
                if (!path.nested()) {
                    continue;
                }
                if (path.repeated()
                        && (rule.rule().category() != RuleClass.RECORD || !rule.reads(column))) {
                    throw SliceError.RULE_REFUSED.exception(
                            "rule '"
                                    + rule.rule().id()
                                    + "' combines '"
                                    + column
                                    + "', which can have many values per row, with other values",
                            "flatten the rows first");
                }
                List<FieldPath> paths =
                        wanted.computeIfAbsent(path.column(), it -> new ArrayList<>());
                if (!paths.contains(path)) {
                    paths.add(path);
                }
            }
        }
        return wanted;
    }

    /** Resets the state for the next batch. */
    void begin() {
        columns.forEach(NestedColumn::begin);
    }

    /**
     * Marks the rows whose text is invalid for a nested column.
     *
     * @param rule the index of a type rule in the contract
     * @param from the index of the rule's first violation
     */
    void markInvalid(int rule, BatchViolations violations, int from) {
        for (NestedColumn column : columns) {
            if (column.typeRule() == rule) {
                for (int i = from; i < violations.size(); i++) {
                    column.markInvalid(violations.row(i));
                }
            }
        }
    }

    /** Returns whether the nested column at an index is valid in every row. */
    boolean valid(int place) {
        return columns.stream().anyMatch(it -> it.index() == place && it.valid());
    }

    /** Returns the columns that flattening adds to a batch, named after their paths. */
    List<Field> singleValues() {
        return singleValues;
    }

    /**
     * Flattens a batch's values, and validates those of repeated paths.
     *
     * @return the single values as text; the caller closes them
     */
    List<VarCharVector> flatten(VectorSchemaRoot batch, BatchViolations violations) {
        List<VarCharVector> flattened = new ArrayList<>();
        boolean done = false;
        try {
            for (NestedColumn column : columns) {
                VectorSchemaRoot flat = column.read(batch, violations, allocator);
                StepRows.lines(flat).close();
                StepRows.sources(flat).close();
                for (int i = 0; i < column.singleValues().size(); i++) {
                    flattened.add((VarCharVector) flat.getVector(i));
                }
            }
            done = true;
            return flattened;
        } finally {
            if (!done) {
                flattened.forEach(VarCharVector::close);
            }
        }
    }

    /**
     * Returns whether the parent of a single value exists in a row of the last flattened batch.
     *
     * @param singleValue the index in {@link #singleValues}
     */
    boolean hasParent(int singleValue, int row) {
        Origin origin = origins.get(singleValue);
        return origin.column().hasParent(origin.singleValue(), row);
    }
}
