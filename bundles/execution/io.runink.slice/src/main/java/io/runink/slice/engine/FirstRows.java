package io.runink.slice.engine;

import io.runink.spi.connector.Malformation;
import io.runink.spi.connector.RowBatch;

/** Records the line numbers of a file's first two rows, which show where its data starts. */
final class FirstRows implements RowBatch {

    private long first;
    private long second;

    /** Returns the line of the second row, or 0 if there is none. */
    long second() {
        return second;
    }

    private void row(long line) {
        if (first == 0) {
            first = line;
        } else if (second == 0) {
            second = line;
        }
    }

    @Override
    public boolean full() {
        return second > 0;
    }

    @Override
    public void begin(long line) {
        row(line);
    }

    @Override
    public void set(int column, byte[] utf8, int offset, int length) {
        // Only the row's position is needed.
    }

    @Override
    public void end() {
        // The line was recorded by begin.
    }

    @Override
    public void malformed(
            long line, Malformation malformation, String found, byte[] raw, int length) {
        row(line);
    }
}
