package io.runink.slice.validation;

import io.runink.spi.contract.CheckBatch;
import java.util.List;
import java.util.Map;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;
import org.jspecify.annotations.Nullable;

/**
 * The view that checks have of a batch under validation.
 *
 * @param rows the number of rows
 * @param columns the column indexes, by name or path
 * @param originals the columns as they arrived
 * @param typed the typed columns; null for those that are not cast yet
 * @param violations the violations so far; null while record rules run
 */
record BatchView(
        int rows,
        Map<String, Integer> columns,
        List<FieldVector> originals,
        ColumnTexts texts,
        List<? extends @Nullable FieldVector> typed,
        @Nullable BatchViolations violations)
        implements CheckBatch {

    private int place(String column) {
        Integer place = columns.get(column);
        if (place == null) {
            throw new IllegalArgumentException("no column '" + column + "'");
        }
        return place;
    }

    @Override
    public VarCharVector text(String column) {
        return texts.of(original(column));
    }

    @Override
    public FieldVector original(String column) {
        return originals.get(place(column));
    }

    @Override
    public FieldVector values(String column) {
        FieldVector values = typed.get(place(column));
        if (values == null) {
            throw new IllegalStateException("the type rule of a nested column can only read text");
        }
        return values;
    }

    @Override
    public boolean rejected(int row) {
        return violations != null && violations.rejected(row);
    }
}
