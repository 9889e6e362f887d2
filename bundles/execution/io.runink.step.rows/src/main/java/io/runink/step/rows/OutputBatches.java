package io.runink.step.rows;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.spi.step.KeptRows;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepOutput;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Assembles a step's output batches from input columns, which are moved without a copy, and new
 * columns, omitting any marked rows.
 */
final class OutputBatches {

    /** The origin of a column that the step creates. */
    private static final int MADE = -1;

    private final Schema schema;
    private final int[] origins;
    private final int width;
    private final BufferAllocator allocator;
    private final KeptRows kept;

    /**
     * Creates an assembler.
     *
     * @param input the index of the input that supplies the columns
     * @param renamed the input name of each renamed output column
     * @param made the output columns that the step creates
     * @throws IllegalArgumentException if an output column has no origin
     */
    OutputBatches(StepContext context, int input, Map<String, String> renamed, Set<String> made) {
        Contract from = context.inputs().get(input);
        Contract to = context.output();
        Map<String, Integer> places = new HashMap<>();
        from.fields().forEach(field -> places.put(field.name(), places.size()));
        this.width = places.size();
        this.schema = StepRows.schema(to);
        this.origins = new int[to.fields().size()];
        this.allocator = context.allocator();
        this.kept = new KeptRows(allocator);
        for (int i = 0; i < origins.length; i++) {
            Field field = to.fields().get(i);
            String name = renamed.getOrDefault(field.name(), field.name());
            Integer place = places.get(name);
            if (made.contains(field.name())) {
                origins[i] = MADE;
            } else if (place == null) {
                throw new IllegalArgumentException("column '" + name + "' is not in the input");
            } else if (!from.fields().get(place).type().equals(field.type())) {
                throw new IllegalArgumentException(
                        "column '"
                                + field.name()
                                + "' is "
                                + from.fields().get(place).type()
                                + " in the input, expected "
                                + field.type());
            } else {
                origins[i] = place;
            }
        }
    }

    /** Creates an assembler for columns that have the same name in input and output. */
    OutputBatches(StepContext context, int input) {
        this(context, input, Map.of(), Set.of());
    }

    /** Emits a whole batch, and closes the columns that are not passed on. */
    void emit(VectorSchemaRoot rows, StepOutput output) throws IOException {
        emit(rows, Map.of(), null, output);
    }

    /**
     * Emits a batch without its marked rows, or nothing if all are marked.
     *
     * @param rows the input batch; columns that are not passed on are closed
     * @param made the new columns, closed likewise
     * @param marked the rows to omit, or null
     */
    void emit(
            VectorSchemaRoot rows,
            Map<String, FieldVector> made,
            boolean @Nullable [] marked,
            StepOutput output)
            throws IOException {
        List<FieldVector> columns = new ArrayList<>();
        for (int i = 0; i < origins.length; i++) {
            String name = schema.getFields().get(i).getName();
            FieldVector column = origins[i] == MADE ? made.get(name) : rows.getVector(origins[i]);
            columns.add(Objects.requireNonNull(column, name));
        }
        columns.add(rows.getVector(width));
        columns.add(rows.getVector(width + 1));
        if (marked == null) {
            whole(rows, columns, output);
            return;
        }
        VectorSchemaRoot some;
        try (rows) {
            some = kept.keep(schema, columns, marked);
        } finally {
            made.values().forEach(FieldVector::close);
        }
        if (some.getRowCount() == 0) {
            some.close();
        } else {
            output.emit(some);
        }
    }

    private void whole(VectorSchemaRoot rows, List<FieldVector> columns, StepOutput output)
            throws IOException {
        for (int i = 0; i < columns.size(); i++) {
            FieldVector from = columns.get(i);
            if (!from.getField().equals(schema.getFields().get(i))) {
                FieldVector to = schema.getFields().get(i).createVector(allocator);
                from.makeTransferPair(to).transfer();
                columns.set(i, to);
            }
        }
        Set<FieldVector> passed = Collections.newSetFromMap(new IdentityHashMap<>());
        passed.addAll(columns);
        for (FieldVector column : rows.getFieldVectors()) {
            if (!passed.contains(column)) {
                column.close();
            }
        }
        output.emit(new VectorSchemaRoot(schema, columns, rows.getRowCount()));
    }
}
