package io.runink.tck.change;

/** The guarantees of a connector that reads a change log; see {@link ChangePromises}. */
public enum ChangePromise {
    /** The connector declares the option {@code changes}, and an ordinary read ignores it. */
    DECLARED,
    /** An inspection finds no problem in a prepared system, and changes nothing. */
    INSPECT,
    /** Each change is either in the snapshot or in the log after it, also under load. */
    SNAPSHOT,
    /** If a table joins a group, the others are read exactly up to its snapshot. */
    JOIN,
    /** Each member receives only the changes of its table after its bookmark. */
    MEMBERS,
    /** Values reach the columns that {@code header()} returns, in snapshots and in the log. */
    COLUMNS,
    /** Transactions arrive in commit order, and their positions sort in that order as text. */
    ORDER,
    /** Only committed transactions arrive, and a full receiver ends the read between two. */
    TRANSACTIONS,
    /** A read from a bookmark yields each later change once, on the same or a new connection. */
    RESUME,
    /**
     * A failure of the receiver fails the read, and the next has the same changes and positions.
     */
    REPLAY,
    /** The log is retained until a later read begins at a bookmark after it. */
    RETENTION,
    /** A read fails if the log that follows its bookmark is lost. */
    LOST_LOG,
    /** With {@code changes="all"}, updates and deletions have all old and new values. */
    ALL_CHANGES,
    /** With {@code changes="latest"}, the old key of a deletion or key change is reported. */
    LATEST_CHANGES,
    /** A truncation is reported in its place among the changes. */
    TRUNCATE,
    /** A waiting read ends at the first change, after its time, or when the log is closed. */
    WAIT,
    /** A release frees the log of only that consumer, and can be repeated. */
    RELEASE,
    /** Opened secrets are wiped, and never appear in positions. */
    SECRETS
}
