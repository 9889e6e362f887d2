package io.runink.step.gather.window;

import io.runink.spill.RowBytes;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Receives rows together with their windows. */
public interface WindowedRows {

    /** Sets the batch whose rows are added next. */
    void bind(VectorSchemaRoot rows);

    /**
     * Adds a row to the group of a key.
     *
     * @param at the row's index in its batch
     * @param number the row's number in the input
     * @param start the start of its window, if there are windows
     * @param end the end of its window
     */
    void add(RowBytes key, int at, long number, long start, long end);
}
