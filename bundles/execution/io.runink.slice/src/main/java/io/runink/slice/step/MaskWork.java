package io.runink.slice.step;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.slice.routing.NodeOutput;
import io.runink.spi.contract.ColumnMask;
import io.runink.spi.contract.MaskedColumns;
import io.runink.spi.secret.Secrets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Masks the specified columns and passes the others through. */
public final class MaskWork implements Work {

    private final Form form;
    private final List<Column> columns = new ArrayList<>();
    private final MaskedColumns masked;

    /**
     * A column to mask.
     *
     * @param index its index in the contract
     */
    private record Column(int index, ColumnMask mask) {}

    public MaskWork(
            Contract contract,
            List<String> names,
            Form form,
            Secrets secrets,
            BufferAllocator allocator) {
        this.form = form;
        this.masked = new MaskedColumns(allocator);
        for (int i = 0; i < contract.fields().size(); i++) {
            Field field = contract.fields().get(i);
            if (names.contains(field.name())) {
                columns.add(new Column(i, ColumnMask.of(field, secrets)));
            }
        }
    }

    @Override
    public Form form() {
        return form;
    }

    @Override
    public void apply(VectorSchemaRoot batch, NodeOutput output) throws IOException {
        int rows = batch.getRowCount();
        List<FieldVector> vectors = new ArrayList<>(batch.getFieldVectors());
        for (Column column : columns) {
            vectors.set(
                    column.index(), masked.mask(vectors.get(column.index()), column.mask(), rows));
        }
        output.emit(new VectorSchemaRoot(batch.getSchema(), vectors, rows));
    }
}
