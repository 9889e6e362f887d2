package io.runink.slice.split;

import io.runink.api.error.ErrorType;
import io.runink.api.error.RuninkException;
import io.runink.slice.error.Failures;
import io.runink.slice.error.SliceError;
import io.runink.slice.pipeline.Counters;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import java.io.IOException;
import java.util.concurrent.atomic.LongAdder;

/**
 * Reads splits into batches, one split at a time, concurrently with other readers. A split that
 * fails is reopened.
 *
 * @param bytes the counter of bytes read
 * @param pauseMillis the delay before the first retry, quadrupled for each further one
 */
record SplitReader(
        String uri,
        SplitSource source,
        ReadAhead ahead,
        Counters counters,
        LongAdder bytes,
        long pauseMillis)
        implements Runnable {

    /** The maximum number of retries per split. */
    private static final int REOPENED_MAX = 3;

    @Override
    public void run() {
        for (int split = ahead.split(); split != ReadAhead.NONE; split = ahead.split()) {
            try {
                read(split);
                ahead.end(split, null);
            } catch (Throwable thrown) {
                // Pass any failure to the forwarding thread.
                ahead.end(split, thrown);
                return;
            }
        }
    }

    private void read(int split) throws InterruptedException {
        boolean reopens = source.reopens();
        SplitRows rows = new SplitRows(uri, reopens, ahead.empty(split));
        int broken = 0;
        while (!readToEnd(split, rows, reopens && broken < REOPENED_MAX)) {
            Thread.sleep(pauseMillis << (2 * broken));
            broken++;
            rows.resume();
        }
        ahead.add(split, rows.batch());
    }

    /**
     * Reads a split.
     *
     * @param again whether a transient failure can be retried
     * @return false if the split must be retried
     */
    private boolean readToEnd(int split, SplitRows rows, boolean again)
            throws InterruptedException {
        try (SourceReader reader = source.open(split)) {
            read(split, reader, rows);
            return true;
        } catch (IOException | RuntimeException e) {
            if (again && passes(e) && !ahead.stopped()) {
                Failures.log("reading a split failed; retrying", e);
                return false;
            }
            throw Failures.remoteInput(uri, e);
        }
    }

    /** Returns whether a failure may be transient. Connector defects are not. */
    private static boolean passes(Exception thrown) {
        return thrown instanceof RuninkException coded
                ? coded.problems().stream()
                        .allMatch(it ->
                                it.type() == ErrorType.EXTERNAL
                                        && !it.code().equals(SliceError.CONNECTOR_UNFIT.code()))
                : thrown instanceof IOException;
    }

    private void read(int split, SourceReader reader, SplitRows rows)
            throws IOException, InterruptedException {
        int batchRows = reader.batchRows();
        rows.batch().rows().file(0, batchRows);
        long before = 0;
        boolean more = true;
        while (more && !rows.batch().rows().enough()) {
            if (rows.full()) {
                ahead.add(split, rows.batch());
                rows.into(ahead.empty(split));
                rows.batch().rows().file(0, batchRows);
            }
            long began = System.nanoTime();
            more = reader.read(rows);
            counters.spent(System.nanoTime() - began);
            long now = reader.bytesRead();
            bytes.add(now - before);
            before = now;
        }
    }
}
