package io.runink.slice.batch;

import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.util.TransferPair;

/** Moves batches without copying them. */
public final class BatchTransfer {

    private BatchTransfer() {}

    /** Moves a batch's content into a new batch, leaving the original empty. */
    public static VectorSchemaRoot moved(VectorSchemaRoot from, BufferAllocator allocator) {
        List<FieldVector> vectors = new ArrayList<>();
        for (FieldVector vector : from.getFieldVectors()) {
            vectors.add(moved(vector, vector.getField(), allocator));
        }
        return new VectorSchemaRoot(from.getSchema(), vectors, from.getRowCount());
    }

    /**
     * Moves a column's content into a new column for the given field, leaving the original empty.
     */
    public static FieldVector moved(FieldVector from, Field field, BufferAllocator allocator) {
        TransferPair pair = from.getTransferPair(field, allocator);
        pair.transfer();
        return (FieldVector) pair.getTo();
    }

    /** Moves a batch's content into the columns of another. */
    public static void move(VectorSchemaRoot from, VectorSchemaRoot to) {
        for (int i = 0; i < from.getFieldVectors().size(); i++) {
            from.getVector(i).makeTransferPair(to.getVector(i)).transfer();
        }
        to.setRowCount(from.getRowCount());
    }
}
