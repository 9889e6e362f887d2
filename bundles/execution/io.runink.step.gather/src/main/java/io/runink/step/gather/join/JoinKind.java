package io.runink.step.gather.join;

/** The type of a join, which determines the unmatched rows that it emits. */
public enum JoinKind {
    /** Only matching pairs. */
    INNER,
    /** Pairs, and the unmatched rows of the first input. */
    LEFT,
    /** Pairs, and the unmatched rows of both inputs. */
    FULL,
    /** Only the unmatched rows of the first input. */
    ANTI
}
