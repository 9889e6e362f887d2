package io.runink.compile.typing;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import java.util.List;

/**
 * An output column of a step.
 *
 * @param origins the input columns that it derives from, which determine whether it is personal
 * @param same whether it has the unchanged values of its only origin
 */
public record OutputColumn(String name, DataType type, List<Origin> origins, boolean same) {

    /**
     * An input column.
     *
     * @param input the zero-based index of the step's input
     */
    public record Origin(int input, Field field) {}

    public OutputColumn {
        origins = List.copyOf(origins);
    }

    /** Creates a column that passes through unchanged. */
    static OutputColumn passed(int input, Field field) {
        return new OutputColumn(
                field.name(), field.type(), List.of(new Origin(input, field)), true);
    }

    /** Returns a renamed copy. */
    OutputColumn named(String other) {
        return new OutputColumn(other, type, origins, same);
    }
}
