package io.runink.step.gather.aggregate;

import io.runink.spill.GroupTable;
import io.runink.spill.RowBytes;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * An aggregate function: updates its part of each group's state, and merges partial states that
 * spilled.
 */
interface Accumulator extends AutoCloseable {

    /** Sets the batch whose rows are added next. */
    void bind(VectorSchemaRoot rows);

    /**
     * Adds consecutive rows to their groups.
     *
     * @param found the group of each row
     * @param row the first row's index in the batch
     * @param number the first row's number in the input
     * @return the number of rows added, which is less than {@code count} if the table is full
     */
    int add(GroupTable groups, long[] found, int count, int row, long number);

    /** Serializes the state of a group. */
    void save(GroupTable groups, long group, RowBytes into);

    /**
     * Merges a serialized state into the only group of a table.
     *
     * @return the end offset of the serialized state
     */
    int merge(GroupTable groups, long group, byte[] from, int offset);

    /** Writes the result of a group, or leaves it null if there is none. */
    void write(GroupTable groups, long group, FieldVector into, int row);

    @Override
    default void close() {}
}
