package io.runink.step.gather.aggregate;

import io.runink.spill.ColumnReader;
import io.runink.spill.GroupTable;
import io.runink.spill.RowBytes;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Counts rows, or the non-null values of a column. */
final class Count implements Accumulator {

    static final int STATE_BYTES = 8;

    private final int place;
    private final int column;
    private final ColumnReader values = new ColumnReader();

    /**
     * Creates the accumulator.
     *
     * @param place the offset of its state
     * @param column the column whose values are counted, or -1 to count rows
     */
    Count(int place, int column) {
        this.place = place;
        this.column = column;
    }

    @Override
    public void bind(VectorSchemaRoot rows) {
        if (column >= 0) {
            values.bind(rows.getVector(column));
        }
    }

    @Override
    public int add(GroupTable groups, long[] found, int count, int row, long number) {
        for (int i = 0; i < count; i++) {
            if (column < 0 || !values.isNull(row + i)) {
                groups.increase(found[i], place, 1);
            }
        }
        return count;
    }

    @Override
    public void save(GroupTable groups, long group, RowBytes into) {
        into.putLong(groups.get(group, place));
    }

    @Override
    public int merge(GroupTable groups, long group, byte[] from, int offset) {
        long sum = groups.get(group, place) + RowBytes.getLong(from, offset);
        groups.set(group, place, sum);
        return offset + STATE_BYTES;
    }

    @Override
    public void write(GroupTable groups, long group, FieldVector into, int row) {
        ((BigIntVector) into).setSafe(row, groups.get(group, place));
    }
}
