package io.runink.slice.validation;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.slice.batch.RowSchema;
import io.runink.slice.batch.TextRows;
import io.runink.spi.contract.CheckBatch;
import io.runink.spi.contract.Lexemes;
import io.runink.spi.contract.TextColumn;
import io.runink.spi.contract.TypedColumns;
import io.runink.spi.step.StepRows;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Buffers the values of a repeated path, which has many values per row, in chunks of limited size.
 * Each chunk is validated as soon as it is full.
 */
final class RepeatedValues {

    private final Field field;
    private final List<BoundRule> all;

    /** The indexes of the path's rules, type rules first. */
    private final List<Integer> rules;

    private final BufferAllocator allocator;
    private final Lexemes lexemes;
    private final TextColumn text = new TextColumn();

    /** The line column holds a value's row, and the source column its index in that row. */
    private final TextRows values;

    /** The rows whose values are not validated. */
    private final BitSet skipped;

    private int place;

    /**
     * Creates the buffer for one path.
     *
     * @param field the field at the path, named after the path
     * @param all the contract's rules
     * @param skipped the rows to skip, even if their values are already buffered
     */
    RepeatedValues(Field field, List<BoundRule> all, BitSet skipped, BufferAllocator allocator) {
        this.field = field;
        this.all = all;
        this.skipped = skipped;
        this.allocator = allocator;
        this.lexemes = Lexemes.of(field.type());
        this.values = new TextRows(RowSchema.text(List.of(field.name())));
        List<Integer> ofPath =
                IntStream.range(0, all.size())
                        .filter(i -> all.get(i).reads(field.name()))
                        .boxed()
                        .toList();
        this.rules =
                java.util.stream.Stream.concat(
                                ofPath.stream().filter(i -> all.get(i).ofType()),
                                ofPath.stream().filter(i -> !all.get(i).ofType()))
                        .toList();
    }

    /** Starts the values of the next row. */
    void beginRow() {
        place = 0;
    }

    void value(int row, byte[] utf8, int offset, int length, BatchViolations violations) {
        values.begin(row, place++);
        values.value(0).put(utf8, offset, length);
        end(violations);
    }

    void absent(int row, BatchViolations violations) {
        values.begin(row, place++);
        end(violations);
    }

    private void end(BatchViolations violations) {
        values.end();
        if (values.full()) {
            validate(violations);
        }
    }

    /** Validates the buffered values. */
    void validate(BatchViolations violations) {
        if (values.rows() == 0) {
            return;
        }
        try (VectorSchemaRoot part = values.take(allocator)) {
            VarCharVector column = (VarCharVector) part.getVector(0);
            if (field.type().kind() == DataType.Kind.STRING) {
                validate(part, column, violations);
                return;
            }
            try (FieldVector typed =
                    TypedColumns.field(field.name(), field.type()).createVector(allocator)) {
                text.load(column, part.getRowCount());
                TypedColumns.cast(text, lexemes, typed);
                text.release();
                validate(part, typed, violations);
            }
        }
    }

    private void validate(VectorSchemaRoot part, FieldVector typed, BatchViolations violations) {
        BigIntVector rowOf = StepRows.lines(part);
        IntVector placeOf = StepRows.sources(part);
        CheckBatch batch = new Part(part, typed);
        for (int rule : rules) {
            boolean rejects = all.get(rule).rule().action().rejects();
            all.get(rule)
                    .evaluate(
                            batch,
                            at -> {
                                int row = (int) rowOf.get(at);
                                if (!skipped.get(row)) {
                                    violations.add(row, rule, placeOf.get(at), rejects);
                                }
                            });
        }
    }

    /** The view that a check has of one chunk. */
    private record Part(VectorSchemaRoot part, FieldVector typed) implements CheckBatch {

        @Override
        public int rows() {
            return part.getRowCount();
        }

        @Override
        public VarCharVector text(String column) {
            return (VarCharVector) part.getVector(0);
        }

        @Override
        public FieldVector values(String column) {
            return typed;
        }

        @Override
        public boolean rejected(int row) {
            return false;
        }
    }
}
