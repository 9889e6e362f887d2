package io.runink.step.rows;

import io.runink.spi.step.StepOutput;
import java.io.IOException;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * Collects the rejected rows of one batch. They are found column by column but reported row by row,
 * so that their order does not depend on the batch size. Only a row's first violation is kept.
 */
final class RejectedRows {

    private final boolean[] marked;
    private final @Nullable String[] columns;
    private final @Nullable String[] expected;
    private boolean any;

    RejectedRows(int rows) {
        marked = new boolean[rows];
        columns = new @Nullable String[rows];
        expected = new @Nullable String[rows];
    }

    /** Returns the number of rows in the batch. */
    int rows() {
        return marked.length;
    }

    /** Returns whether a row is already rejected. */
    boolean has(int row) {
        return marked[row];
    }

    /**
     * Marks a row as rejected, unless it already is.
     *
     * @param column the input column that caused it, or empty if there is no single one
     * @param what a short description of the expected value
     */
    void add(int row, String column, String what) {
        if (!marked[row]) {
            marked[row] = true;
            columns[row] = column;
            expected[row] = what;
            any = true;
        }
    }

    /** Reports the rejections under a rule; returns the marked rows, or null if there are none. */
    boolean @Nullable [] tell(int input, VectorSchemaRoot rows, String rule, StepOutput output)
            throws IOException {
        if (!any) {
            return null;
        }
        for (int row = 0; row < marked.length; row++) {
            String column = columns[row];
            String what = expected[row];
            if (column != null && what != null) {
                output.reject(input, rows, row, rule, column, what);
            }
        }
        return marked;
    }
}
