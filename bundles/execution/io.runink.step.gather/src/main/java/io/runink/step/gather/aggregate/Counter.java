package io.runink.step.gather.aggregate;

import io.runink.spill.GroupTable;
import io.runink.spill.RowBytes;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;

/** An accumulator whose state and result are one count. */
abstract sealed class Counter implements Accumulator permits Count, DistinctCount {

    static final int STATE_BYTES = 8;

    /** The offset of its state. */
    final int place;

    Counter(int place) {
        this.place = place;
    }

    @Override
    public final void save(GroupTable groups, long group, RowBytes into) {
        into.putLong(groups.get(group, place));
    }

    @Override
    public final int merge(GroupTable groups, long group, byte[] from, int offset) {
        long sum = groups.get(group, place) + RowBytes.getLong(from, offset);
        groups.set(group, place, sum);
        return offset + STATE_BYTES;
    }

    @Override
    public final void write(GroupTable groups, long group, FieldVector into, int row) {
        ((BigIntVector) into).setSafe(row, groups.get(group, place));
    }
}
