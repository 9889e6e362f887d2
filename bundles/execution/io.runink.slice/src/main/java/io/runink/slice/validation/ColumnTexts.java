package io.runink.slice.validation;

import io.runink.slice.batch.TextConversion;
import io.runink.spi.contract.TypedColumns;
import java.util.IdentityHashMap;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;

/** The text of a batch's columns. That of a typed column is produced when a check asks for it. */
final class ColumnTexts implements AutoCloseable {

    private final IdentityHashMap<FieldVector, VarCharVector> produced = new IdentityHashMap<>();

    VarCharVector of(FieldVector column) {
        return column instanceof VarCharVector text
                ? text
                : produced.computeIfAbsent(
                        column,
                        it ->
                                TextConversion.text(
                                        it,
                                        TypedColumns.textField(it.getName()),
                                        it.getAllocator()));
    }

    @Override
    public void close() {
        produced.values().forEach(VarCharVector::close);
        produced.clear();
    }
}
