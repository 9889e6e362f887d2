package io.runink.slice.batch;

import io.runink.api.contract.Contract;
import io.runink.spi.contract.TypedColumns;
import io.runink.spi.step.StepRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Maps the columns of a node's batches to those that cross an edge, whose schema is fixed. A column
 * may cross in one form, in two (text and typed, of which each batch fills one), or not at all.
 */
public final class EdgeColumns {

    private final List<Field> columns;

    /** For each column, its fields on the edge. */
    private final List<List<Field>> forms;

    private final Schema schema;
    private final BufferAllocator allocator;

    private EdgeColumns(
            Schema rows, Function<Field, List<Field>> forms, BufferAllocator allocator) {
        this.columns = rows.getFields().subList(0, rows.getFields().size() - 2);
        this.forms = columns.stream().map(forms).toList();
        this.schema = StepRows.withOrigin(this.forms.stream().flatMap(List::stream).toList());
        this.allocator = allocator;
    }

    /** Returns the mapping that sends only some typed columns. The others arrive as nulls. */
    public static EdgeColumns only(
            Contract contract, Set<String> needed, BufferAllocator allocator) {
        return new EdgeColumns(
                StepRows.schema(contract),
                it -> needed.contains(it.getName()) ? List.of(it) : List.of(),
                allocator);
    }

    /** Returns the mapping that sends every column as text. */
    public static EdgeColumns text(Contract contract, BufferAllocator allocator) {
        return new EdgeColumns(RowSchema.text(contract), List::of, allocator);
    }

    /** Returns the mapping that sends every column as it is, whether text or typed. */
    public static EdgeColumns mixed(Contract contract, BufferAllocator allocator) {
        return new EdgeColumns(
                StepRows.schema(contract),
                it -> {
                    Field text = TypedColumns.textField(it.getName());
                    return it.getType().equals(text.getType()) ? List.of(text) : List.of(text, it);
                },
                allocator);
    }

    /** Returns the schema of the edge. */
    public Schema schema() {
        return schema;
    }

    /** Takes ownership of a node's batch and returns it with the columns of the edge. */
    public VectorSchemaRoot send(VectorSchemaRoot batch) {
        int rows = batch.getRowCount();
        List<FieldVector> sent = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            FieldVector column = batch.getVector(i);
            List<Field> fields = forms.get(i);
            if (fields.isEmpty()) {
                column.close();
            } else if (fields.size() == 1) {
                boolean text = fields.getFirst().getType() instanceof ArrowType.Utf8;
                sent.add(text ? TextConversion.replace(column, allocator) : column);
            } else {
                boolean text = column instanceof VarCharVector;
                sent.add(text ? column : VectorRows.nulls(fields.getFirst(), rows, allocator));
                sent.add(text ? VectorRows.nulls(fields.getLast(), rows, allocator) : column);
            }
        }
        sent.add(StepRows.lines(batch));
        sent.add(StepRows.sources(batch));
        return new VectorSchemaRoot(schema, sent, rows);
    }

    /** Takes ownership of a batch from the edge and returns it with the columns of its contract. */
    public VectorSchemaRoot receive(VectorSchemaRoot batch) {
        int rows = batch.getRowCount();
        List<FieldVector> received = new ArrayList<>();
        int next = 0;
        for (int i = 0; i < columns.size(); i++) {
            if (forms.get(i).isEmpty()) {
                received.add(VectorRows.nulls(columns.get(i), rows, allocator));
            } else if (forms.get(i).size() == 1) {
                received.add(batch.getVector(next++));
            } else {
                FieldVector text = batch.getVector(next++);
                FieldVector typed = batch.getVector(next++);
                boolean empty = text.getNullCount() == rows;
                received.add(empty ? typed : text);
                (empty ? text : typed).close();
            }
        }
        received.add(StepRows.lines(batch));
        received.add(StepRows.sources(batch));
        return VectorRows.batch(received, rows);
    }
}
