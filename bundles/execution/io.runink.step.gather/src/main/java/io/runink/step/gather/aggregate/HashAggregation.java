package io.runink.step.gather.aggregate;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepOutput;
import io.runink.spi.step.StepRows;
import io.runink.spill.ExternalSort;
import io.runink.spill.GroupTable;
import io.runink.spill.RowBytes;
import io.runink.spill.RowCodec;
import io.runink.spill.RowCursor;
import io.runink.step.gather.rows.Columns;
import io.runink.step.gather.rows.KeyBatch;
import io.runink.step.gather.rows.OutputBatches;
import io.runink.step.gather.window.WindowAssigner;
import io.runink.step.gather.window.WindowedRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.TimeStampMicroTZVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Grouped aggregation in a hash table. When the table is full, its partial states are sorted and
 * spilled to disk, and it is cleared. At the end, a k-way merge combines the partial states of each
 * group.
 */
final class HashAggregation implements WindowedRows, AutoCloseable {

    /** The offsets of the window's start and end in a group's state. */
    private static final int START = 0;

    private static final int END = 8;

    /** The bytes of a group's state that the window occupies. */
    static final int WINDOW_BYTES = 16;

    /** Enough for one group, since groups are merged one at a time. */
    private static final long MERGED_BYTES = 4 << 10;

    private final boolean windowed;
    private final List<AggregateFunctions.Column> columns;
    private final Accumulator[] accumulators;
    private final int[] by;
    private final RowCodec codec;
    private final int[] places;
    private final int startPlace;
    private final int endPlace;
    private final GroupTable table;
    private final GroupTable merged;
    private final ExternalSort parts;
    private final OutputBatches yield;
    private final RowBytes row = new RowBytes();
    private final RowBytes key = new RowBytes();

    /** Separate buffers for spilling, so that it does not overwrite the row being added. */
    private final RowBytes saved = new RowBytes();

    private final RowBytes savedKey = new RowBytes();

    /** The groups of a batch of keys. They are valid until the next flush. */
    private final long[] found = new long[KeyBatch.KEYS_MAX];

    private final long[] single = new long[1];
    private long flushes;

    /**
     * Creates an empty aggregation.
     *
     * @param by the indexes of the grouping columns
     */
    HashAggregation(
            StepContext context,
            List<Integer> by,
            boolean windowed,
            AggregateFunctions aggregates,
            long memoryBytes) {
        Contract input = context.inputs().getFirst();
        Contract output = context.output();
        this.windowed = windowed;
        this.columns = aggregates.columns();
        this.accumulators =
                columns.stream()
                        .map(AggregateFunctions.Column::accumulator)
                        .toArray(Accumulator[]::new);
        int first = input.fields().size();
        this.by = new int[by.size() + 2];
        Arrays.setAll(this.by, i -> i < by.size() ? by.get(i) : first + i - by.size());
        List<org.apache.arrow.vector.types.pojo.Field> kept = new ArrayList<>();
        for (int place : this.by) {
            kept.add(StepRows.schema(input).getFields().get(place));
        }
        this.codec = new RowCodec(kept);
        this.places = new int[this.by.length];
        for (int i = 0; i < by.size(); i++) {
            Field field = input.fields().get(by.get(i));
            boolean repeated = by.indexOf(by.get(i)) < i;
            places[i] = Columns.has(output, field.name()) && !repeated ? own(output, field) : -1;
        }
        places[by.size()] = output.fields().size();
        places[by.size() + 1] = output.fields().size() + 1;
        this.startPlace = windowed ? bound(output, WindowAssigner.START) : -1;
        this.endPlace = windowed ? bound(output, WindowAssigner.END) : -1;
        // A full table is costly, whereas a smaller sort only has more runs to merge.
        long sortBytes = memoryBytes / 4;
        this.table = new GroupTable(memoryBytes - sortBytes, aggregates.stateBytes());
        this.merged = new GroupTable(MERGED_BYTES, aggregates.stateBytes());
        this.parts = new ExternalSort(sortBytes, context.spill());
        this.yield = new OutputBatches(context);
    }

    private static int own(Contract output, Field field) {
        int place = Columns.place(output, field.name());
        Columns.require(output.fields().get(place), field.type());
        return place;
    }

    private static int bound(Contract output, String name) {
        if (!Columns.has(output, name)) {
            return -1;
        }
        int place = Columns.place(output, name);
        Columns.require(output.fields().get(place), DataType.of(DataType.Kind.TIMESTAMP));
        return place;
    }

    @Override
    public void bind(VectorSchemaRoot rows) {
        List<FieldVector> kept = new ArrayList<>();
        for (int place : by) {
            kept.add(rows.getVector(place));
        }
        codec.bind(kept);
        columns.forEach(it -> it.accumulator().bind(rows));
    }

    @Override
    public void add(RowBytes of, int at, long number, long start, long end) {
        single[0] = group(of, at, start, end);
        for (Accumulator accumulator : accumulators) {
            accumulate(accumulator, of, at, number, start, end);
        }
    }

    /**
     * Adds consecutive rows that have no windows.
     *
     * @param at the first row's index in its batch
     * @param number the first row's number in the input
     */
    void add(KeyBatch keys, int count, int at, long number) {
        long before = flushes;
        keys.find(table, count, found);
        for (int i = 0; i < count && flushes == before; i++) {
            if (found[i] < 0) {
                found[i] = group(keys.get(i, key), at + i, 0, 0);
            }
        }
        if (flushes > before) {
            for (int i = 0; i < count; i++) {
                add(keys.get(i, key), at + i, number + i, 0, 0);
            }
            return;
        }
        for (Accumulator accumulator : accumulators) {
            int added = flushes == before ? accumulator.add(table, found, count, at, number) : 0;
            for (int i = added; i < count; i++) {
                single[0] = group(keys.get(i, key), at + i, 0, 0);
                accumulate(accumulator, key, at + i, number + i, 0, 0);
            }
        }
    }

    /** Adds one row, whose group is in {@link #single}, and spills if the table is full. */
    private void accumulate(
            Accumulator accumulator, RowBytes of, int at, long number, long start, long end) {
        while (accumulator.add(table, single, 1, at, number) == 0) {
            flush();
            single[0] = group(of, at, start, end);
        }
    }

    private long group(RowBytes of, int at, long start, long end) {
        long group = table.find(of);
        if (group < 0) {
            row.clear();
            codec.write(at, row);
            group = table.add(of, row);
            if (group < 0) {
                flush();
                group = table.add(of, row);
            }
            if (windowed) {
                table.set(group, START, start);
                table.set(group, END, end);
            }
        }
        if (windowed) {
            table.set(group, END, Math.max(end, table.get(group, END)));
        }
        return group;
    }

    private void flush() {
        table.visit(group -> {
            savedKey.clear();
            table.loadKey(group, savedKey);
            saved.clear();
            saved.putLong(0);
            table.loadRow(group, saved);
            RowBytes.setLong(saved.array(), 0, saved.length() - 8L);
            if (windowed) {
                saved.putLong(table.get(group, START));
                saved.putLong(table.get(group, END));
            }
            columns.forEach(it -> it.accumulator().save(table, group, saved));
            parts.add(savedKey, saved);
        });
        table.clear();
        flushes++;
    }

    /** Emits all groups in key order and returns their number. */
    public long end(StepOutput output) throws IOException {
        long count = flushes == 0 ? emitTable(output) : emitMerged(output);
        yield.flush(output);
        return count;
    }

    private long emitTable(StepOutput output) throws IOException {
        table.visit(group -> {
            key.clear();
            table.loadKey(group, key);
            row.clear();
            row.putLong(group);
            parts.add(key, row);
        });
        RowCursor sorted = parts.sorted();
        while (sorted.next()) {
            yieldGroup(table, RowBytes.getLong(sorted.bytes(), sorted.row()), output);
        }
        return table.count();
    }

    private long emitMerged(StepOutput output) throws IOException {
        flush();
        table.close();
        RowCursor sorted = parts.sorted();
        long count = 0;
        long group = -1;
        key.clear();
        while (sorted.next()) {
            if (group < 0 || !keyed(sorted)) {
                if (group >= 0) {
                    yieldGroup(merged, group, output);
                }
                group = begin(sorted);
                count++;
            }
            merge(group, sorted);
        }
        if (group >= 0) {
            yieldGroup(merged, group, output);
        }
        return count;
    }

    private boolean keyed(RowCursor at) {
        return Arrays.equals(
                key.array(), 0, key.length(), at.bytes(), at.key(), at.key() + at.keyLength());
    }

    private long begin(RowCursor at) {
        key.clear();
        key.put(at.bytes(), at.key(), at.keyLength());
        row.clear();
        row.put(at.bytes(), at.row() + 8, rowLength(at));
        merged.clear();
        long group = merged.add(key, row);
        if (windowed) {
            merged.set(group, END, Long.MIN_VALUE);
        }
        return group;
    }

    private static int rowLength(RowCursor at) {
        return (int) RowBytes.getLong(at.bytes(), at.row());
    }

    private void merge(long group, RowCursor part) {
        byte[] from = part.bytes();
        int at = part.row() + 8 + rowLength(part);
        if (windowed) {
            merged.set(group, START, RowBytes.getLong(from, at));
            long end = RowBytes.getLong(from, at + 8);
            merged.set(group, END, Math.max(end, merged.get(group, END)));
            at += WINDOW_BYTES;
        }
        for (AggregateFunctions.Column column : columns) {
            at = column.accumulator().merge(merged, group, from, at);
        }
    }

    private void yieldGroup(GroupTable groups, long group, StepOutput output) throws IOException {
        row.clear();
        groups.loadRow(group, row);
        yield.set(codec, row.array(), 0, row.length(), places);
        if (windowed) {
            setInstant(startPlace, groups.get(group, START));
            setInstant(endPlace, groups.get(group, END));
        }
        write(groups, group);
        yield.end(output);
    }

    private void setInstant(int place, long micros) {
        if (place >= 0) {
            ((TimeStampMicroTZVector) yield.columns()[place]).setSafe(yield.row(), micros);
        }
    }

    private void write(GroupTable groups, long group) {
        for (AggregateFunctions.Column column : columns) {
            FieldVector into = yield.columns()[column.output()];
            column.accumulator().write(groups, group, into, yield.row());
        }
    }

    /** Emits the single group of an ungrouped aggregate over empty input. */
    void yieldEmpty(StepOutput output) throws IOException {
        key.clear();
        row.clear();
        merged.clear();
        write(merged, merged.add(key, row));
        FieldVector[] all = yield.columns();
        // Line 0 means that no input row contributed.
        ((BigIntVector) all[all.length - 2]).setSafe(yield.row(), 0);
        ((IntVector) all[all.length - 1]).setSafe(yield.row(), 0);
        yield.end(output);
        yield.flush(output);
    }

    @Override
    public void close() {
        yield.close();
        table.close();
        merged.close();
        parts.close();
        columns.forEach(it -> it.accumulator().close());
    }
}
