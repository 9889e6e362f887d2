package io.runink.slice.shuffle;

import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.RowIdentities;
import io.runink.slice.pipeline.RowTotal;
import io.runink.slice.pipeline.Stage;
import io.runink.spi.step.KeptRows;
import io.runink.spi.step.StepRows;
import io.runink.spill.RowBytes;
import io.runink.spill.RowCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.TimeStampMicroTZVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Propagates the watermark to each part of an aggregate. The watermark follows the latest time of
 * all preceding rows, whichever part they went to. A mark is an extra row with that time. Only
 * marks have a value in {@link #COLUMN}, which is added to the grouping key, so they form separate
 * groups that are removed from the output.
 */
final class Watermarks implements AutoCloseable {

    static final String COLUMN = "$mark";

    private final int time;
    private final RowCodec codec;
    private final VectorSchemaRoot mark;

    /** The latest time that each part has received. */
    private final long[] told;

    private long latest;
    private @Nullable TimeStampMicroTZVector times;

    /**
     * Creates the marks for the rows of one file.
     *
     * @param schema the schema of the rows, including the mark column
     * @param time the index of the event time column
     * @param latest the latest time in all preceding files
     */
    Watermarks(Schema schema, int time, int parts, long latest, BufferAllocator allocator) {
        this.time = time;
        this.latest = latest;
        this.told = new long[parts];
        Arrays.fill(told, Long.MIN_VALUE);
        this.codec = new RowCodec(schema.getFields());
        this.mark = VectorSchemaRoot.create(schema, allocator);
        mark.allocateNew();
        ((BigIntVector) mark.getVector(COLUMN)).setSafe(0, 1);
        StepRows.lines(mark).setSafe(0, 0);
        StepRows.sources(mark).setSafe(0, 0);
        mark.setRowCount(1);
        codec.bind(mark.getFieldVectors());
    }

    void bind(List<FieldVector> columns) {
        times = (TimeStampMicroTZVector) columns.get(time);
    }

    /**
     * Inserts a mark before a row if an earlier row had a later time that the part has not seen.
     * Rows that are in time order therefore need no marks.
     */
    void before(int row, int part, RowBytes block) {
        TimeStampMicroTZVector from = times;
        if (from == null || from.isNull(row)) {
            return;
        }
        long at = from.get(row);
        if (latest > Math.max(told[part], at)) {
            ((TimeStampMicroTZVector) mark.getVector(time)).setSafe(0, latest);
            codec.write(0, block);
        }
        latest = Math.max(latest, at);
        told[part] = latest;
    }

    /** Returns which rows of a batch are marks. */
    private static boolean[] marks(VectorSchemaRoot batch) {
        FieldVector column = batch.getVector(COLUMN);
        boolean[] marks = new boolean[batch.getRowCount()];
        for (int row = 0; row < marks.length; row++) {
            marks[row] = !column.isNull(row);
        }
        return marks;
    }

    private static int count(boolean[] marks) {
        int count = 0;
        for (boolean mark : marks) {
            count += mark ? 1 : 0;
        }
        return count;
    }

    /** Wraps a stage to count arriving rows, excluding marks. */
    static Stage counted(RowTotal arrived, Counters counters, Stage stage) {
        return new Stage() {
            @Override
            public void accept(VectorSchemaRoot batch) throws IOException {
                boolean[] marks = marks(batch);
                int count = count(marks);
                arrived.add(marks.length - count, RowIdentities.sum(batch, marks));
                // The step counts every row that it receives, so subtract the marks.
                counters.received(-count);
                stage.accept(batch);
            }

            @Override
            public void end() throws IOException {
                stage.end();
            }
        };
    }

    /**
     * Wraps a stage to remove the mark groups and the mark column.
     *
     * @param schema the schema without the mark column
     */
    static Stage without(Schema schema, BufferAllocator allocator, Stage stage) {
        KeptRows kept = new KeptRows(allocator);
        return new Stage() {
            @Override
            public void accept(VectorSchemaRoot batch) throws IOException {
                VectorSchemaRoot groups;
                try (batch) {
                    List<FieldVector> columns = new ArrayList<>(batch.getFieldVectors());
                    // The mark column is the contract's last.
                    columns.remove(StepRows.columns(batch) - 1);
                    groups = kept.keep(schema, columns, marks(batch));
                }
                if (groups.getRowCount() == 0) {
                    groups.close();
                } else {
                    stage.accept(groups);
                }
            }

            @Override
            public void end() throws IOException {
                stage.end();
            }
        };
    }

    @Override
    public void close() {
        mark.close();
    }
}
