package io.runink.synth.constraint;

import java.time.Instant;

/**
 * The numbers of generated rows, and the reference time for freshness.
 *
 * @param rows the total number of rows
 * @param valid the number of rows that violate no rule
 * @param most the number of rows that may pass this contract, including rows rejected later
 * @param now the time against which freshness is evaluated
 */
public record RowCounts(long rows, long valid, long most, Instant now) {

    /** Returns the counts for a contract that all rows may pass. */
    public RowCounts passing() {
        return new RowCounts(rows, valid, rows, now);
    }
}
