package io.runink.step.gather.aggregate;

import io.runink.spill.GroupTable;
import io.runink.spill.KeyEncoder;
import io.runink.spill.KeyPart;
import io.runink.spill.RowBytes;
import io.runink.spill.SpilledKeySet;
import java.util.List;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Counts distinct values exactly. A single set contains the values of all groups, so a value is
 * counted once even if its group's state spills in between.
 */
final class DistinctCount extends Counter {

    private final KeyEncoder encoder;
    private final SpilledKeySet seen;
    private final RowBytes value = new RowBytes();

    /**
     * Creates the accumulator.
     *
     * @param place the offset of its state
     * @param column the column whose values are counted
     */
    DistinctCount(int place, int column, SpilledKeySet seen) {
        super(place);
        this.encoder = new KeyEncoder(List.of(new KeyPart(column)));
        this.seen = seen;
    }

    @Override
    public void bind(VectorSchemaRoot rows) {
        encoder.bind(rows.getFieldVectors());
    }

    @Override
    public int add(GroupTable groups, long[] found, int count, int row, long number) {
        for (int i = 0; i < count; i++) {
            value.clear();
            groups.loadKey(found[i], value);
            if (encoder.write(row + i, value) && seen.add(value)) {
                groups.increase(found[i], place, 1);
            }
        }
        return count;
    }

    @Override
    public void close() {
        seen.close();
    }
}
