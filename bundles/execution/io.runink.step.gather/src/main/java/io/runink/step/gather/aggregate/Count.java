package io.runink.step.gather.aggregate;

import io.runink.spill.ColumnReader;
import io.runink.spill.GroupTable;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Counts rows, or the non-null values of a column. */
final class Count extends Counter {

    private final int column;
    private final ColumnReader values = new ColumnReader();

    /**
     * Creates the accumulator.
     *
     * @param place the offset of its state
     * @param column the column whose values are counted, or -1 to count rows
     */
    Count(int place, int column) {
        super(place);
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
}
