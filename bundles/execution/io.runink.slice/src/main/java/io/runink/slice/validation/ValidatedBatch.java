package io.runink.slice.validation;

import io.runink.slice.batch.VectorRows;
import io.runink.spi.step.StepRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * A batch and the result of its validation: its original columns, typed columns and violations. The
 * columns flattened from nested values follow the contract's columns.
 */
final class ValidatedBatch implements AutoCloseable {

    private final BatchValidator validator;
    private final VectorSchemaRoot batch;
    private final Map<String, Integer> places;
    private final int width;
    private final BatchViolations violations;
    private final List<FieldVector> originals;
    private final ColumnTexts texts = new ColumnTexts();

    /** The typed columns cast so far. One that needs no cast is the same vector as its original. */
    private final @Nullable FieldVector[] typed;

    /**
     * Creates the result for a batch.
     *
     * @param validator the validator, which is busy until this batch is closed or released
     * @param batch the batch, in which each column is either typed or text
     * @param places the column indexes, by name or path
     * @param width the number of columns in the contract
     */
    ValidatedBatch(
            BatchValidator validator,
            VectorSchemaRoot batch,
            Map<String, Integer> places,
            int width) {
        this.validator = validator;
        this.batch = batch;
        this.places = places;
        this.width = width;
        this.violations = new BatchViolations(batch.getRowCount());
        this.originals = new ArrayList<>(batch.getFieldVectors().subList(0, width));
        this.typed = new FieldVector[places.size()];
    }

    BatchValidator validator() {
        return validator;
    }

    VectorSchemaRoot batch() {
        return batch;
    }

    int rows() {
        return batch.getRowCount();
    }

    BatchViolations violations() {
        return violations;
    }

    /** Returns the columns as they arrived, to which the flattened columns are appended. */
    List<FieldVector> originals() {
        return originals;
    }

    /** Takes ownership of the typed form of a column. */
    void typed(int place, FieldVector values) {
        typed[place] = values;
    }

    /** Returns the first typed columns, which must have been cast. */
    List<FieldVector> typed(int count) {
        List<FieldVector> first = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            first.add(Objects.requireNonNull(typed[i]));
        }
        return first;
    }

    BatchView view(@Nullable BatchViolations violations) {
        return new BatchView(
                rows(),
                places,
                originals,
                texts,
                Arrays.<@Nullable FieldVector>asList(typed),
                violations);
    }

    /** Returns a view of a subset of the rows. */
    BatchView view(VectorSchemaRoot someOriginals, VectorSchemaRoot someTyped) {
        return new BatchView(
                someOriginals.getRowCount(),
                places,
                someOriginals.getFieldVectors(),
                texts,
                someTyped.getFieldVectors(),
                null);
    }

    /** Returns the contract's typed columns and the origin columns. */
    List<FieldVector> columns() {
        List<FieldVector> all = typed(width);
        all.add(StepRows.lines(batch));
        all.add(StepRows.sources(batch));
        return all;
    }

    /** Releases everything except the contract's typed columns and the origin columns. */
    void release() {
        texts.close();
        for (int i = 0; i < originals.size(); i++) {
            if (i >= width || !originals.get(i).equals(typed[i])) {
                originals.get(i).close();
            }
        }
        VectorRows.close(Arrays.copyOfRange(typed, width, typed.length));
    }

    @Override
    public void close() {
        texts.close();
        VectorRows.close(typed);
        originals.forEach(FieldVector::close);
        batch.close();
    }
}
