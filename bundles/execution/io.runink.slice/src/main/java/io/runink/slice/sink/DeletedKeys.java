package io.runink.slice.sink;

import io.runink.slice.batch.ChangePositions;
import io.runink.slice.batch.VectorRows;
import io.runink.slice.error.Failures;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.connector.TwoPhaseWriter.Coverage;
import io.runink.spi.spill.Spill;
import io.runink.spi.step.StepRows;
import io.runink.spill.RowQueue;
import java.io.IOException;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Collects the deletions of a change log for one sink, whose writer takes them after its rows. */
public final class DeletedKeys {

    private final List<String> key;
    private final Spill spill;
    private final BufferAllocator allocator;
    private @Nullable RowQueue keys;
    private boolean truncated;

    /** Creates the collection, given the key columns in the sink's order. */
    public DeletedKeys(List<String> key, Spill spill, BufferAllocator allocator) {
        this.key = key;
        this.spill = spill;
        this.allocator = allocator;
    }

    /** Copies the keys of a batch of deletions; returns false if it is a batch of rows. */
    boolean add(VectorSchemaRoot batch) {
        BigIntVector positions = StepRows.lines(batch);
        int deletions = 0;
        for (int row = 0; row < batch.getRowCount(); row++) {
            deletions += ChangePositions.deletes(positions.get(row)) ? 1 : 0;
            truncated |= positions.get(row) == ChangePositions.TRUNCATION;
        }
        if (deletions == 0) {
            return false;
        }
        if (deletions < batch.getRowCount()) {
            throw Failures.claim("a sink receives rows and deletions in one batch");
        }
        VectorSchemaRoot view =
                VectorRows.batch(key.stream().map(batch::getVector).toList(), deletions);
        if (keys == null) {
            keys = new RowQueue(view.getSchema(), spill, allocator);
        }
        keys.add(view);
        return true;
    }

    boolean isEmpty() {
        return keys == null;
    }

    /** Passes the keys to a writer. After a truncation, the run's rows are the whole table. */
    Coverage send(TwoPhaseWriter writer) throws IOException {
        try (RowQueue queue = keys) {
            while (queue != null && !truncated) {
                try (VectorSchemaRoot batch = queue.next()) {
                    if (batch == null) {
                        break;
                    }
                    writer.keep(batch);
                }
            }
        }
        keys = null;
        return truncated ? Coverage.COMPLETE : Coverage.CHANGES;
    }
}
