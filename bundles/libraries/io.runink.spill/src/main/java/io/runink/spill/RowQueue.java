package io.runink.spill;

import io.runink.spi.spill.Spill;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** A FIFO queue of rows that spills to disk. */
public final class RowQueue implements AutoCloseable {

    private final RowCodec codec;
    private final BatchBuilder batches;
    private final int[] places;
    private final RowFile file;
    private final RowBytes row = new RowBytes();
    private @Nullable RowCursor cursor;

    /**
     * Creates an empty queue.
     *
     * @param schema the schema of the rows
     * @param allocator the allocator for the returned batches
     */
    public RowQueue(Schema schema, Spill spill, BufferAllocator allocator) {
        this.codec = new RowCodec(schema.getFields());
        this.batches = new BatchBuilder(schema, allocator);
        this.places = new int[codec.columns()];
        for (int i = 0; i < places.length; i++) {
            places[i] = i;
        }
        this.file = new RowFile(spill);
    }

    /** Copies the rows of a batch into the queue. Must not be called after {@link #next}. */
    public void add(VectorSchemaRoot batch) {
        codec.bind(batch.getFieldVectors());
        for (int i = 0; i < batch.getRowCount(); i++) {
            row.clear();
            codec.write(i, row);
            file.add(row.array(), 0, row.length());
        }
    }

    /** Returns the next batch, which the caller owns, or null if the queue is empty. */
    public @Nullable VectorSchemaRoot next() {
        if (cursor == null) {
            cursor = file.read(0, file.position());
        }
        boolean full = false;
        while (!full && cursor.next()) {
            batches.set(codec, cursor.bytes(), cursor.row(), cursor.rowLength(), places);
            full = batches.endRow();
        }
        return batches.isEmpty() ? null : batches.take();
    }

    @Override
    public void close() {
        batches.close();
        file.close();
    }
}
