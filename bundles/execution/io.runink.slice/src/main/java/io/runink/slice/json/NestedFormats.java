package io.runink.slice.json;

import io.runink.api.contract.DataType;
import org.jspecify.annotations.Nullable;

/** The formats that a source's options declare, as they apply inside nested columns. */
public interface NestedFormats {

    /** Returns whether the formats may change or reject the values of a type. */
    boolean affect(DataType.Kind kind);

    /**
     * Converts a value that is not in the canonical form of contracts, or leaves it unchanged.
     *
     * @return the text, or null for a missing value
     */
    @Nullable String read(DataType.Kind kind, String value);

    /** Returns the text of a value at the top level, or null if it is a missing value there. */
    @Nullable String atTopLevel(DataType.Kind kind, String value);

    /** Reports a value that was kept, although it has another meaning at the top level. */
    void ambiguous();

    /** Called after the values of one column in one row were read, possibly more than once. */
    void ended(int row, int column);
}
