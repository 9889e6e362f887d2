package io.runink.slice.pipeline;

import io.runink.api.run.RowBalance.Total;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A running control total. Written by one thread at a time, and read by another.
 *
 * <p>The total does not depend on the order in which rows are added.
 */
public final class RowTotal {

    private final AtomicLong rows = new AtomicLong();
    private final AtomicLong hash = new AtomicLong();
    private final AtomicLong unidentified = new AtomicLong();

    /**
     * Adds rows.
     *
     * @param sum the sum of their {@link RowIdentities}
     */
    public void add(long count, long sum) {
        rows.addAndGet(count);
        hash.addAndGet(sum);
    }

    /** Adds rows whose identities are unknown. */
    public void count(long more) {
        rows.addAndGet(more);
        unidentified.addAndGet(more);
    }

    public long rows() {
        return rows.get();
    }

    public Total total() {
        return unidentified.get() == 0
                ? Total.of(rows.get(), hash.get())
                : new Total(rows.get(), "");
    }
}
