package io.runink.slice.routing;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.slice.batch.ChangePositions;
import io.runink.slice.batch.RowSchema;
import io.runink.slice.batch.TextRows;
import io.runink.slice.batch.VectorRows;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.deadletter.Violation;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.RowIdentities;
import io.runink.slice.pipeline.Stage;
import io.runink.spi.contract.Lexemes;
import io.runink.spi.contract.TextColumn;
import io.runink.spi.contract.TypedColumns;
import io.runink.spi.contract.ValueText;
import io.runink.spi.step.KeptRows;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Carries the deletions of a change log past one node. They have only a key, so they bypass its
 * rules and expressions. A row that the node filters becomes a deletion too, because the target may
 * have an earlier version of it.
 */
public final class DeletedRows {

    /** The contract of a node's input or output, and the columns that have the source's key. */
    public record Side(Contract contract, List<String> key) {
        private int[] places() {
            List<String> names = contract.fields().stream().map(Field::name).toList();
            return key.stream().mapToInt(names::indexOf).toArray();
        }
    }

    private final int[] inputKey;
    private final int[] outputKey;
    private final List<Field> fields;
    private final List<Lexemes> parsers;
    private final boolean typed;
    private final Counters counters;
    private final Rejector rejector;
    private final BufferAllocator allocator;
    private final TextRows pending;
    private final ValueText value = new ValueText();

    /**
     * Creates the buffer of a node.
     *
     * @param typed whether the node emits typed columns instead of text
     * @param rejector the receiver of deletions whose key is invalid
     */
    public DeletedRows(
            Side input,
            Side output,
            boolean typed,
            Counters counters,
            Rejector rejector,
            BufferAllocator allocator) {
        this.inputKey = input.places();
        this.outputKey = output.places();
        this.fields = output.contract().fields();
        this.parsers = fields.stream().map(it -> Lexemes.of(it.type())).toList();
        this.typed = typed;
        this.counters = counters;
        this.rejector = rejector;
        this.allocator = allocator;
        this.pending = new TextRows(RowSchema.text(output.contract()));
    }

    /** Takes ownership of a batch of the node's input or output, and removes its deletions. */
    VectorSchemaRoot extract(VectorSchemaRoot batch, boolean input) throws IOException {
        BigIntVector positions = StepRows.lines(batch);
        boolean[] deleted = new boolean[batch.getRowCount()];
        boolean any = false;
        for (int row = 0; row < deleted.length; row++) {
            deleted[row] = ChangePositions.deletes(positions.get(row));
            any |= deleted[row];
            // Only a source finds an invalid key, since steps preserve its type.
            if (deleted[row] && !add(batch, row, input ? inputKey : outputKey)) {
                String column = fields.get(outputKey[0]).name();
                rejector.reject(
                        batch,
                        row,
                        List.of(
                                Violation.of(
                                        column + ".type", column, "a valid key in a deleted row")));
            }
        }
        if (!any) {
            return batch;
        }
        try (batch) {
            return new KeptRows(allocator)
                    .keep(batch.getSchema(), batch.getFieldVectors(), deleted);
        }
    }

    /**
     * Replaces a filtered row, which has the columns of the output, with its deletion.
     *
     * @return false if it has no valid key, and so cannot be in a target
     */
    boolean replace(VectorSchemaRoot batch, int row) {
        if (!add(batch, row, outputKey)) {
            return false;
        }
        // The position is part of a row's identity, so the control totals need the difference.
        long position = ChangePositions.deletion(StepRows.lines(batch).get(row));
        long identity = RowIdentities.of(StepRows.sources(batch).get(row), position);
        counters.filtered(0, RowIdentities.of(batch, row) - identity);
        return true;
    }

    private boolean add(VectorSchemaRoot batch, int row, int[] key) {
        long position = ChangePositions.deletion(StepRows.lines(batch).get(row));
        pending.begin(position, StepRows.sources(batch).get(row));
        for (int i = 0; i < key.length && position != ChangePositions.TRUNCATION; i++) {
            FieldVector column = batch.getVector(key[i]);
            if (column.isNull(row)) {
                return false;
            }
            value.load(column, row);
            if (!parsers.get(outputKey[i]).read(value.bytes(), 0, value.length())) {
                return false;
            }
            pending.value(outputKey[i]).put(value.bytes(), 0, value.length());
        }
        pending.end();
        return true;
    }

    /** Passes on the buffered deletions, in a batch without other rows. */
    void flush(Stage target) throws IOException {
        int rows = pending.rows();
        if (rows == 0) {
            return;
        }
        List<FieldVector> columns = new ArrayList<>(pending.take(allocator).getFieldVectors());
        TextColumn text = new TextColumn();
        for (int i = 0; typed && i < fields.size(); i++) {
            Field field = fields.get(i);
            if (field.type().kind() != DataType.Kind.STRING) {
                try (VarCharVector from = (VarCharVector) columns.get(i)) {
                    columns.set(
                            i,
                            TypedColumns.field(field.name(), field.type()).createVector(allocator));
                    text.load(from, rows);
                    TypedColumns.cast(text, parsers.get(i), columns.get(i));
                    text.release();
                }
            }
        }
        target.accept(VectorRows.batch(columns, rows));
    }
}
