package io.runink.relational.table;

import io.runink.api.error.ErrorCode;

/**
 * The number of rows that a run may delete, flag or close without a decision.
 *
 * @param percent the percentage of the table's current rows
 * @param rows the number of rows that is always allowed, up to half of the table
 */
public record DeletionLimit(int percent, int rows) {

    /** In a table of fewer than ten rows, a single deletion exceeds the percentage. */
    public static final DeletionLimit DEFAULT = new DeletionLimit(10, 10);

    /** Returns whether deleting {@code missing} of {@code current} rows requires a decision. */
    public boolean exceeded(long missing, long current) {
        return missing * 100 > current * percent && missing > Math.min(rows, current / 2);
    }

    /**
     * Fails a commit that would delete more rows than the limit or a user allowed.
     *
     * @param prepared the number of missing rows when the run was prepared
     * @param unknownKeys whether some rejected rows have no readable key
     * @param outdated the connector's code for an outdated commit
     * @param target the quoted URI of the table
     */
    public void require(
            long missing,
            long current,
            long prepared,
            boolean unknownKeys,
            ErrorCode outdated,
            String target) {
        if (missing > prepared && (unknownKeys || exceeded(missing, current))) {
            throw outdated.exception(
                    target
                            + " has changed since the run was prepared:"
                            + " the run would delete %d of %d rows".formatted(missing, current),
                    "discard this run, and run the scenario again");
        }
    }
}
