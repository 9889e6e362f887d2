package io.runink.duckdb;

import java.util.List;
import java.util.concurrent.CancellationException;
import org.apache.arrow.vector.FieldVector;

/** Lends one batch at a time to the threads of a query, which take it in chunks. */
final class BatchHandoff {

    /** Copies a range of rows. */
    interface Reader {
        void read(List<FieldVector> columns, int from, int count);
    }

    private List<FieldVector> columns = List.of();
    private int rows;
    private int taken;
    private boolean ended;
    private boolean stopped;

    /** Waits until all rows are taken, or the query has stopped. */
    synchronized void give(List<FieldVector> batch, int count) throws InterruptedException {
        columns = batch;
        rows = count;
        taken = 0;
        notifyAll();
        try {
            while (taken < rows && !stopped) {
                wait();
            }
        } finally {
            stopped |= taken < rows;
            columns = List.of();
        }
    }

    /**
     * Waits for rows, and returns how many were read; 0 after the last.
     *
     * @throws CancellationException after a stop, because the input is then incomplete
     */
    synchronized int take(int most, Reader reader) throws InterruptedException {
        while (taken == rows && !ended && !stopped) {
            wait();
        }
        if (stopped) {
            throw new CancellationException();
        }
        int count = Math.min(most, rows - taken);
        if (count > 0) {
            reader.read(columns, taken, count);
            taken += count;
        }
        if (taken == rows) {
            notifyAll();
        }
        return count;
    }

    synchronized void end() {
        ended = true;
        notifyAll();
    }

    synchronized void stop() {
        stopped = true;
        notifyAll();
    }
}
