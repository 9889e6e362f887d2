package io.runink.slice.batch;

/**
 * The row positions of a run that reads the latest changes of a log. Deletions have odd positions,
 * so they cross edges and count in control totals like other rows, without another column.
 */
public final class ChangePositions {

    /** The deletion of all rows that the run does not write. It has no key. */
    public static final long TRUNCATION = 1;

    private ChangePositions() {}

    /** Returns the position of the change with a number, from 1. */
    public static long row(long number) {
        return 2 * number;
    }

    /** Returns the position of the deletion that replaces a row. */
    public static long deletion(long position) {
        return position | 1;
    }

    public static boolean deletes(long position) {
        return (position & 1) == 1;
    }
}
