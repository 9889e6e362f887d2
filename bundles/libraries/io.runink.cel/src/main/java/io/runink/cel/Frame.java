package io.runink.cel;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The stack frame of an evaluation: the columns, the current row, the local variables. */
final class Frame {

    /** Maximum number of steps per evaluation. Only data-dependent work is counted. */
    static final int STEPS_MAX = 1_000_000;

    /** Number of characters that count as one step. */
    private static final int TEXT_STEP = 64;

    private final ColumnReader[] columns;
    private final @Nullable Object[] locals;
    private final @Nullable Object[] values;
    private final boolean[] seen;
    private int row;
    private int steps;

    Frame(ColumnReader[] columns, int locals) {
        this.columns = columns;
        this.locals = new @Nullable Object[locals];
        this.values = new @Nullable Object[columns.length];
        this.seen = new boolean[columns.length];
    }

    void at(int next) {
        row = next;
        steps = 0;
        Arrays.fill(seen, false);
    }

    @Nullable Object column(int index) {
        return columns[index].at(row);
    }

    /** Returns a nested column's value, which is expensive to read and therefore cached per row. */
    @Nullable Object nested(int index) {
        if (!seen[index]) {
            values[index] = columns[index].at(row);
            seen[index] = true;
        }
        return values[index];
    }

    @Nullable Object local(int slot) {
        return locals[slot];
    }

    void bind(int slot, @Nullable Object value) {
        locals[slot] = value;
    }

    /** Counts steps, so that a single row cannot occupy a slice for long. */
    void charge(int more) {
        steps += more;
        if (steps > STEPS_MAX || steps < 0) {
            throw new CelEvaluationException(
                    "evaluation exceeds " + STEPS_MAX + " steps for one row");
        }
    }

    /** Counts the cost of reading or writing a whole string. */
    void chargeText(int characters) {
        if (characters >= TEXT_STEP) {
            charge(characters / TEXT_STEP);
        }
    }
}
