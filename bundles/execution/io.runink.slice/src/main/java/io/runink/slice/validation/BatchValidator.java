package io.runink.slice.validation;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.slice.batch.MissingValues;
import io.runink.slice.batch.TextConversion;
import io.runink.slice.batch.VectorRows;
import io.runink.slice.json.NestedColumnNormalizer;
import io.runink.slice.validation.RulePhases.PhasedRule;
import io.runink.spi.contract.Check;
import io.runink.spi.contract.Lexemes;
import io.runink.spi.contract.TextColumn;
import io.runink.spi.contract.TypedColumns;
import io.runink.spi.contract.ValueRanges;
import io.runink.spi.step.StepRows;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.FloatingPointVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.apache.arrow.vector.util.TransferPair;

/**
 * Evaluates the single-row rules: first the cast, then the type rules, then the other record rules.
 * Several validators for one contract run in parallel, each on a different batch.
 */
public final class BatchValidator {

    private final int width;
    private final boolean nonFinite;
    private final Schema schema;
    private final List<Field> fields;
    private final Map<String, Integer> places = new HashMap<>();
    private final List<Lexemes> lexemes;
    private final List<BoundRule> rules;
    private final NestedColumns nested;
    private final RulePhases phases;
    private final MissingValues missing;
    private final NestedColumnNormalizer normalizer;
    private final BufferAllocator allocator;
    private final TextColumn text = new TextColumn();

    /**
     * The time spent per rule. With thousands of rows per batch, reading the clock is negligible.
     */
    private final long[] nanos;

    /**
     * Creates a validator.
     *
     * @param rules all rules in contract order; single-row checks must not be shared with other
     *     validators
     * @param nonFinite whether NaN and infinities are valid in the contract's float columns
     */
    public BatchValidator(
            Contract contract,
            List<BoundRule> rules,
            boolean nonFinite,
            BufferAllocator allocator) {
        this.nonFinite = nonFinite;
        this.width = contract.fields().size();
        this.schema = StepRows.schema(contract);
        this.rules = List.copyOf(rules);
        this.nested = new NestedColumns(contract, rules, allocator);
        this.phases = RulePhases.of(rules, nested);
        this.fields = new ArrayList<>(contract.fields());
        fields.addAll(nested.singleValues());
        fields.forEach(field -> places.put(field.name(), places.size()));
        this.lexemes =
                IntStream.range(0, fields.size())
                        .mapToObj(i ->
                                nonFinite && i < width
                                        ? Lexemes.withNonFinite(fields.get(i).type())
                                        : Lexemes.of(fields.get(i).type()))
                        .toList();
        this.missing = new MissingValues(contract.fields(), allocator);
        this.normalizer = new NestedColumnNormalizer(contract.fields(), allocator);
        this.allocator = allocator;
        this.nanos = new long[rules.size()];
    }

    /**
     * Validates a batch of typed or text columns. The result must be closed or released before the
     * next call.
     */
    ValidatedBatch validate(VectorSchemaRoot came) {
        ValidatedBatch validated =
                new ValidatedBatch(
                        this, normalizer.normalize(missing.remove(conform(came))), places, width);
        boolean done = false;
        try {
            cast(validated, false);
            if (validated.rows() > 0) {
                validateTypes(validated);
            }
            cast(validated, true);
            if (validated.rows() > 0) {
                evaluate(phases.innerTypes(), validated.view(null), validated.violations());
                evaluate(phases.records(), validated.view(null), validated.violations());
            }
            done = true;
            return validated;
        } finally {
            if (!done) {
                validated.close();
            }
        }
    }

    /**
     * Converts to text the typed columns that belong to another contract and differ from this one.
     */
    private VectorSchemaRoot conform(VectorSchemaRoot came) {
        List<FieldVector> columns = new ArrayList<>(came.getFieldVectors());
        for (int i = 0; i < width; i++) {
            if (!columns.get(i).getField().equals(schema.getFields().get(i))) {
                columns.set(i, TextConversion.replace(columns.get(i), allocator));
            }
        }
        return columns.equals(came.getFieldVectors())
                ? came
                : VectorRows.batch(columns, came.getRowCount());
    }

    /** Evaluates the type rules of the contract's columns, and flattens the valid nested values. */
    private void validateTypes(ValidatedBatch validated) {
        BatchViolations violations = validated.violations();
        BatchView view = validated.view(null);
        nested.begin();
        for (PhasedRule rule : phases.types()) {
            int before = violations.size();
            evaluate(List.of(rule), view, violations);
            nested.markInvalid(rule.index(), violations, before);
        }
        validated.originals().addAll(nested.flatten(validated.batch(), violations));
    }

    /** Evaluates keyed rules, which see all batches in order. */
    void validateKeys(ValidatedBatch validated) {
        if (!phases.keyed().isEmpty() && validated.rows() > 0) {
            BatchViolations violations = validated.violations();
            evaluate(phases.keyed(), validated.view(violations.rejectedSoFar()), violations);
        }
    }

    private void evaluate(List<PhasedRule> some, BatchView batch, BatchViolations violations) {
        for (PhasedRule rule : some) {
            long begun = System.nanoTime();
            rule.evaluate(batch, nested, violations);
            nanos[rule.index()] += System.nanoTime() - begun;
        }
    }

    /**
     * Adds typed columns, in which invalid values are null.
     *
     * @param flattened whether to cast the nested and flattened columns, or the others
     */
    private void cast(ValidatedBatch validated, boolean flattened) {
        for (int i = 0; i < validated.originals().size(); i++) {
            if (flattened == (i >= width || fields.get(i).type().nested())) {
                cast(validated, i);
            }
        }
    }

    private void cast(ValidatedBatch validated, int i) {
        FieldVector original = validated.originals().get(i);
        DataType type = fields.get(i).type();
        org.apache.arrow.vector.types.pojo.Field field =
                TypedColumns.field(fields.get(i).name(), type);
        int rows = validated.rows();
        if (!(original instanceof VarCharVector column)) {
            BitSet invalid = new BitSet();
            if (!(nonFinite && original instanceof FloatingPointVector)) {
                ValueRanges.invalid(original, rows, invalid::set);
            }
            validated.typed(
                    i,
                    invalid.isEmpty()
                            ? original
                            : VectorRows.withNulls(original, invalid, allocator));
        } else if (type.kind() == DataType.Kind.STRING) {
            validated.typed(i, column);
        } else if (type.nested() && nested.valid(i)) {
            // All values are valid, so the typed column can share the buffers.
            TransferPair pair = column.getTransferPair(field, allocator);
            pair.splitAndTransfer(0, rows);
            validated.typed(i, (FieldVector) pair.getTo());
        } else {
            FieldVector values = field.createVector(allocator);
            validated.typed(i, values);
            text.load(column, rows);
            TypedColumns.cast(text, lexemes.get(i), values);
            text.release();
        }
    }

    /** Returns the total time spent evaluating a rule. */
    long nanos(int rule) {
        return nanos[rule];
    }

    List<Check> checks() {
        return rules.stream().map(BoundRule::check).toList();
    }
}
