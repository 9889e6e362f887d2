package io.runink.slice.validation;

import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.slice.batch.MissingValues;
import io.runink.slice.batch.RowSchema;
import io.runink.slice.batch.TextRows;
import io.runink.slice.json.JsonPaths;
import io.runink.slice.json.JsonPaths.Wanted;
import io.runink.spi.contract.TextColumn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Extracts the values that rules refer to from the JSON of one nested column. */
final class NestedColumn implements JsonPaths.Visitor {

    /** The rules that only need to know whether a nested value exists, and its kind. */
    private static final Set<String> KIND_ONLY = Set.of("type", "required");

    private final int index;
    private final int typeRule;
    private final List<BoundRule> rules;
    private final JsonPaths paths;
    private final List<List<byte[]>> missing = new ArrayList<>();

    /** By path: the index of its flattened column, or -1 if the path is repeated. */
    private final int[] singleValueOf;

    /** By path: the buffer for its values, or null if the path is single-valued. */
    private final List<@Nullable RepeatedValues> repeatedOf = new ArrayList<>();

    private final List<Field> singleValues = new ArrayList<>();
    private final List<BitSet> hasParent = new ArrayList<>();
    private final BitSet invalid = new BitSet();
    private final TextRows flat;
    private final TextColumn json = new TextColumn();
    private BatchViolations violations = new BatchViolations(0);
    private int row;

    /**
     * Creates the extractor for one column.
     *
     * @param fields the contract's fields
     * @param index the column's index
     * @param wanted the paths into the column
     * @param rules the contract's rules
     */
    NestedColumn(
            List<Field> fields,
            int index,
            List<FieldPath> wanted,
            List<BoundRule> rules,
            BufferAllocator allocator) {
        this.index = index;
        this.rules = rules;
        this.typeRule = typeRule(fields.get(index).name(), rules);
        this.singleValueOf = new int[wanted.size()];
        List<Wanted> all = new ArrayList<>();
        for (int i = 0; i < wanted.size(); i++) {
            FieldPath path = wanted.get(i);
            Field leaf = path.in(fields).orElseThrow();
            boolean nested = leaf.type().nested();
            all.add(new Wanted(path, nested, nested && kindOnly(path.toString(), rules)));
            missing.add(MissingValues.bytes(leaf));
            singleValueOf[i] = path.repeated() ? -1 : singleValues.size();
            repeatedOf.add(
                    path.repeated() ? new RepeatedValues(leaf, rules, invalid, allocator) : null);
            if (!path.repeated()) {
                singleValues.add(leaf);
                hasParent.add(new BitSet());
            }
        }
        this.paths = new JsonPaths(all);
        this.flat = new TextRows(RowSchema.text(singleValues.stream().map(Field::name).toList()));
    }

    private static int typeRule(String column, List<BoundRule> rules) {
        for (int i = 0; i < rules.size(); i++) {
            if (rules.get(i).ofType() && rules.get(i).reads(column)) {
                return i;
            }
        }
        throw new IllegalArgumentException("column '" + column + "' has no type rule");
    }

    private static boolean kindOnly(String path, List<BoundRule> rules) {
        return rules.stream()
                .filter(it -> it.rule().columns().contains(path))
                .allMatch(it -> KIND_ONLY.contains(it.rule().kind()));
    }

    int index() {
        return index;
    }

    /** Returns the index of the column's type rule in the contract. */
    int typeRule() {
        return typeRule;
    }

    /** Resets the state for the next batch. */
    void begin() {
        invalid.clear();
    }

    /** Marks a row whose text is invalid for the column, so that it is not parsed. */
    void markInvalid(int ofRow) {
        invalid.set(ofRow);
    }

    /** Returns whether the column is valid in every row of the current batch. */
    boolean valid() {
        return invalid.isEmpty();
    }

    /** Returns the fields that {@link #read} flattens into columns, named after their paths. */
    List<Field> singleValues() {
        return singleValues;
    }

    /** Returns whether the parent of a single value exists in a row of the last batch. */
    boolean hasParent(int singleValue, int ofRow) {
        return hasParent.get(singleValue).get(ofRow);
    }

    /**
     * Reads the column of a batch, and validates the values of repeated paths.
     *
     * @return the single values as text, with one row per input row
     */
    VectorSchemaRoot read(
            VectorSchemaRoot batch, BatchViolations found, BufferAllocator allocator) {
        violations = found;
        hasParent.forEach(BitSet::clear);
        json.load((VarCharVector) batch.getVector(index), batch.getRowCount());
        for (row = 0; row < batch.getRowCount(); row++) {
            flat.begin(row, 0);
            if (!json.absent(row) && !invalid.get(row)) {
                readRow();
            }
            flat.end();
        }
        for (RepeatedValues repeated : repeatedOf) {
            if (repeated != null) {
                repeated.validate(violations);
            }
        }
        json.release();
        return flat.take(allocator);
    }

    private void readRow() {
        for (RepeatedValues repeated : repeatedOf) {
            if (repeated != null) {
                repeated.beginRow();
            }
        }
        int before = violations.size();
        try {
            if (!paths.read(json.bytes(), json.start(row), json.length(row), this, null)) {
                unread(before);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("reading from a byte array failed", e);
        }
    }

    /** Discards everything extracted from a row whose JSON turned out to be invalid. */
    private void unread(int before) {
        invalid.set(row);
        violations.retract(row, before);
        for (int singleValue = 0; singleValue < singleValues.size(); singleValue++) {
            hasParent.get(singleValue).clear(row);
            flat.absent(singleValue);
        }
        violations.add(row, typeRule, 0, rules.get(typeRule).rule().action().rejects());
    }

    @Override
    public void value(int path, byte[] text, int offset, int length) {
        if (MissingValues.among(missing.get(path), text, offset, length)) {
            absent(path);
            return;
        }
        RepeatedValues repeated = repeatedOf.get(path);
        if (repeated != null) {
            repeated.value(row, text, offset, length, violations);
        } else {
            hasParent.get(singleValueOf[path]).set(row);
            flat.value(singleValueOf[path]).put(text, offset, length);
        }
    }

    @Override
    public void absent(int path) {
        RepeatedValues repeated = repeatedOf.get(path);
        if (repeated != null) {
            repeated.absent(row, violations);
        } else {
            hasParent.get(singleValueOf[path]).set(row);
            flat.absent(singleValueOf[path]);
        }
    }
}
