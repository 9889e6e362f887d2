package io.runink.step.gather.window;

import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepRows;
import io.runink.spill.BatchBuilder;
import io.runink.spill.ExternalSort;
import io.runink.spill.KeyEncoder;
import io.runink.spill.RowBytes;
import io.runink.spill.RowCodec;
import io.runink.spill.RowCursor;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.apache.arrow.vector.TimeStampMicroTZVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Computes session windows: sorts rows by key and time, so that a session's rows are adjacent, and
 * adds them to one group per session.
 */
public final class SessionWindows implements AutoCloseable {

    private final KeyEncoder encoder;
    private final WindowAssigner windows;
    private final WindowedRows groups;
    private final ExternalSort sort;
    private final RowCodec codec;
    private final BatchBuilder batches;
    private final int[] places;
    private final RowBytes key = new RowBytes();
    private final RowBytes row = new RowBytes();

    /** The current session's key, start time and latest event time. */
    private final RowBytes current = new RowBytes();

    private long start;
    private long latest;
    private boolean open;

    /** The input row numbers of the rows in the current batch. */
    private long[] numbers = new long[64];

    /**
     * Creates the windows.
     *
     * @param read tests whether the groups read the input column with an index
     */
    public SessionWindows(
            StepContext context,
            KeyEncoder encoder,
            WindowAssigner windows,
            WindowedRows groups,
            IntPredicate read,
            long memoryBytes) {
        Schema schema = StepRows.schema(context.inputs().getFirst());
        this.encoder = encoder;
        this.windows = windows;
        this.groups = groups;
        this.sort = new ExternalSort(memoryBytes, context.spill());
        int origin = context.inputs().getFirst().fields().size();
        this.codec =
                new RowCodec(
                        schema.getFields(),
                        column ->
                                read.test(column)
                                        || column == windows.column()
                                        || column >= origin);
        this.batches = new BatchBuilder(schema, context.allocator());
        this.places = new int[codec.columns()];
        Arrays.setAll(places, i -> i);
    }

    /** Sets the batch whose rows are added next. The key encoder must already be bound to it. */
    public void bind(VectorSchemaRoot rows) {
        codec.bind(rows.getFieldVectors());
    }

    /**
     * Adds a row.
     *
     * @param at the row's index in its batch
     * @param number the row's number in the input
     */
    public void add(int at, long time, long number) {
        key.clear();
        encoder.write(at, key);
        key.putBigEndian(time ^ Long.MIN_VALUE);
        row.clear();
        row.putLong(number);
        codec.write(at, row);
        sort.add(key, row);
    }

    /** Adds all rows to their groups. */
    public void end() {
        RowCursor sorted = sort.sorted();
        while (sorted.next()) {
            int at = batches.row();
            if (at == numbers.length) {
                numbers = Arrays.copyOf(numbers, 2 * at);
            }
            numbers[at] = RowBytes.getLong(sorted.bytes(), sorted.row());
            batches.set(codec, sorted.bytes(), sorted.row() + 8, places);
            if (batches.endRow()) {
                group();
            }
        }
        if (!batches.isEmpty()) {
            group();
        }
        sort.close();
    }

    private void group() {
        try (VectorSchemaRoot rows = batches.take()) {
            encoder.bind(rows.getFieldVectors());
            groups.bind(rows);
            TimeStampMicroTZVector times =
                    (TimeStampMicroTZVector) rows.getVector(windows.column());
            for (int at = 0; at < rows.getRowCount(); at++) {
                key.clear();
                encoder.write(at, key);
                long time = times.get(at);
                if (!open || time - latest > windows.size() || !same()) {
                    open = true;
                    start = time;
                    current.clear();
                    current.put(key.array(), 0, key.length());
                }
                latest = time;
                key.putBigEndian(start ^ Long.MIN_VALUE);
                groups.add(key, at, numbers[at], start, time + windows.size());
            }
        }
    }

    private boolean same() {
        return Arrays.equals(current.array(), 0, current.length(), key.array(), 0, key.length());
    }

    @Override
    public void close() {
        batches.close();
        sort.close();
    }
}
