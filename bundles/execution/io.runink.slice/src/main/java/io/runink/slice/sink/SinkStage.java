package io.runink.slice.sink;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.RowIdentities;
import io.runink.slice.pipeline.Stage;
import io.runink.spi.contract.NestedTypes;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Writes rows to a sink, without the origin columns. */
public final class SinkStage implements Stage {

    /** The empty mask, which means that all rows were written. */
    private static final boolean[] ALL = {};

    private final Sink sink;
    private final Counters counters;
    private final Contract contract;
    private final BufferAllocator allocator;
    private final SinkOrigins.Of origins;
    private final @Nullable UnstorableRows refused;
    private boolean written;

    /**
     * Creates the stage.
     *
     * @param refused the receiver of rows that the system cannot store, or null if they fail the
     *     run
     */
    public SinkStage(
            Sink sink,
            Counters counters,
            Contract contract,
            BufferAllocator allocator,
            SinkOrigins.Of origins,
            @Nullable UnstorableRows refused) {
        this.sink = sink;
        this.counters = counters;
        this.contract = contract;
        this.allocator = allocator;
        this.origins = origins;
        this.refused = refused;
    }

    @Override
    public void accept(VectorSchemaRoot batch) throws IOException {
        int rows = batch.getRowCount();
        counters.received(rows);
        counters.enter();
        try (batch) {
            boolean[] left = ALL;
            if (!sink.deletes(batch)) {
                write(batch, refused);
                left = refused == null ? ALL : refused.reject(batch);
            }
            origins.add(batch, left, sink.parts());
            if (left.length == 0) {
                counters.emitted(rows, RowIdentities.sum(batch));
            } else {
                counters.emitted(rows - count(left), RowIdentities.sum(batch, left));
            }
        } finally {
            counters.leave();
        }
    }

    /** Writes the columns, each nested one with its type. */
    private void write(VectorSchemaRoot batch, @Nullable UnstorableRows to) throws IOException {
        List<FieldVector> columns = new ArrayList<>();
        List<FieldVector> views = new ArrayList<>();
        try {
            for (int i = 0; i < StepRows.columns(batch); i++) {
                DataType type = contract.fields().get(i).type();
                if (type.nested()) {
                    views.add(NestedTypes.attach(batch.getVector(i), type));
                }
                columns.add(type.nested() ? views.getLast() : batch.getVector(i));
            }
            VectorSchemaRoot rows = new VectorSchemaRoot(columns);
            rows.setRowCount(batch.getRowCount());
            sink.write(rows, to);
            written = true;
        } finally {
            views.forEach(FieldVector::close);
        }
    }

    private static int count(boolean[] marked) {
        int count = 0;
        for (boolean one : marked) {
            count += one ? 1 : 0;
        }
        return count;
    }

    @Override
    public void end() throws IOException {
        origins.end();
        if (refused != null) {
            refused.end();
        }
        // The output is finished later, by prepare, after the slice has processed all rows.
        if (!written && !sink.skip()) {
            // An empty batch lets the format write its header.
            try (VectorSchemaRoot none =
                    VectorSchemaRoot.create(StepRows.schema(contract), allocator)) {
                write(none, null);
            }
        }
    }
}
