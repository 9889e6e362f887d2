package io.runink.slice.split;

import io.runink.slice.deadletter.Rejector;
import io.runink.slice.source.SourceBatch;

/** A batch that a reader fills while others are forwarded. Used by one thread at a time. */
public final class SplitBatch {

    private final SourceBatch rows;
    private final Rejector malformed;
    private long bytes;

    /**
     * Creates a batch.
     *
     * @param malformed the rejector for only this batch's malformed rows, flushed with the batch
     */
    public SplitBatch(SourceBatch rows, Rejector malformed) {
        this.rows = rows;
        this.malformed = malformed;
    }

    SourceBatch rows() {
        return rows;
    }

    Rejector malformed() {
        return malformed;
    }

    /** Returns the approximate size of the batch's text. */
    long bytes() {
        return bytes;
    }

    void grow(long more) {
        bytes += more;
    }

    void clear() {
        bytes = 0;
    }
}
