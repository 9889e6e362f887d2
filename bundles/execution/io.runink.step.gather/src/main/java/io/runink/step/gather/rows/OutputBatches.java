package io.runink.step.gather.rows;

import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepOutput;
import io.runink.spi.step.StepRows;
import io.runink.spill.BatchBuilder;
import io.runink.spill.RowCodec;
import java.io.IOException;
import org.apache.arrow.vector.FieldVector;

/** Collects single rows into output batches. */
public final class OutputBatches implements AutoCloseable {

    private final BatchBuilder batches;

    public OutputBatches(StepContext context) {
        batches = new BatchBuilder(StepRows.schema(context.output()), context.allocator());
    }

    /** Sets columns of the current row from encoded bytes. */
    public void set(RowCodec codec, byte[] bytes, int offset, int length, int[] places) {
        batches.set(codec, bytes, offset, length, places);
    }

    /** Returns the batch's vectors, for setting columns of {@link #row} directly. */
    public FieldVector[] columns() {
        return batches.columns();
    }

    public int row() {
        return batches.row();
    }

    /** Completes the current row, and emits the batch if it is full. */
    public void end(StepOutput output) throws IOException {
        if (batches.endRow()) {
            output.emit(batches.take());
        }
    }

    /** Emits the remaining rows. */
    public void flush(StepOutput output) throws IOException {
        if (!batches.isEmpty()) {
            output.emit(batches.take());
        }
    }

    @Override
    public void close() {
        batches.close();
    }
}
