package io.runink.slice.source;

import io.runink.spi.contract.ValueText;
import java.nio.charset.StandardCharsets;
import java.util.function.IntFunction;
import org.apache.arrow.vector.FieldVector;
import org.jspecify.annotations.Nullable;

/** Sees the rows of a source before any rule does, and may correct them. */
public interface RowInspector {
    /**
     * Inspects a row, and returns whether it may need a correction.
     *
     * @param values returns the text of a column by its index
     */
    boolean inspect(IntFunction<@Nullable String> values);

    /** Corrects the current row of a batch. */
    void correct(SourceRows rows);

    /** Inspects the rows of vectors up to the first that may need a correction. */
    default boolean needsCorrection(int size, @Nullable FieldVector[] vectors) {
        ValueText text = new ValueText();
        for (int i = 0; i < size; i++) {
            int row = i;
            if (inspect(column -> valueAt(vectors[column], row, text))) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable String valueAt(@Nullable FieldVector vector, int row, ValueText text) {
        if (vector == null || vector.isNull(row)) {
            return null;
        }
        text.load(vector, row);
        return new String(text.bytes(), 0, text.length(), StandardCharsets.UTF_8);
    }
}
