package io.runink.synth.row;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values that replace valid values in a row.
 *
 * @param cells the columns and their replacements
 * @param explicitNull whether a missing value is written as null instead of being omitted
 */
public record Overrides(List<Cell> cells, boolean explicitNull) {

    /**
     * A replacement value.
     *
     * @param column the column
     * @param text the value, or null for a missing value
     */
    public record Cell(Column column, @Nullable String text) {}

    public Overrides {
        cells = List.copyOf(cells);
    }

    boolean touches(Column column) {
        return cells.stream().anyMatch(it -> it.column() == column);
    }

    @Nullable String text(Column column) {
        for (Cell cell : cells) {
            if (cell.column() == column) {
                return cell.text();
            }
        }
        return null;
    }

    boolean explicitNull(Column column) {
        return explicitNull && touches(column);
    }
}
