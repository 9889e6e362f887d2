package io.runink.step.rows;

import io.runink.spi.step.StepArguments;
import io.runink.spi.step.StepContext;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/** Reads a step's column arguments, which map a column to a type, a value or another name. */
final class ColumnArguments {

    private ColumnArguments() {}

    /** Returns the column arguments of a step that has no others; at least one is required. */
    static SortedMap<String, String> of(StepContext context) {
        SortedMap<String, String> columns = StepArguments.of(context).columns(Set.of());
        if (columns.isEmpty()) {
            throw new IllegalArgumentException("at least one column is required");
        }
        return columns;
    }

    /** Formats a column argument for messages. */
    static String shown(Map.Entry<String, String> column) {
        return "column '" + column.getKey() + "' = '" + column.getValue() + "'";
    }
}
