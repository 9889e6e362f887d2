package io.runink.api.flow;

/**
 * A dependency of an output column of a node on one of its input columns.
 *
 * @param input the zero-based index of the input
 * @param from the input column
 * @param detail the expression or another description for users; may be empty
 */
public record ColumnLink(int input, String from, Kind kind, String detail) {

    /** The way in which the output column depends on the input column. */
    public enum Kind {
        /** It has the unchanged values. */
        IDENTITY,
        /** It has the values after a mask. */
        MASKED,
        /** It is computed from the values. */
        COMPUTED,
        /** The step matches rows in which the two are equal, so one reveals the other. */
        EQUATED,
        /** It counts the values, or they partition or order its window. It reveals none. */
        INDIRECT,
        /** It is a member of the JSON in the input column. */
        DECODED,
        /** The step's code is not analyzed, so any dependency is possible. */
        UNKNOWN
    }

    ColumnLink(int input, String from, Kind kind) {
        this(input, from, kind, "");
    }

    /** Returns whether the output has the input's values, apart from masking. */
    public boolean copies() {
        return kind == Kind.IDENTITY || kind == Kind.MASKED;
    }

    /** Returns whether it is unknown which part of the input, if any, reaches the output. */
    public boolean opaque() {
        return kind == Kind.UNKNOWN || kind == Kind.DECODED;
    }
}
