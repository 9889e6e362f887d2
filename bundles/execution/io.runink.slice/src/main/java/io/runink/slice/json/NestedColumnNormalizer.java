package io.runink.slice.json;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.slice.batch.GrowingBytes;
import io.runink.spi.contract.TextColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Normalizes the nested columns of a batch, before anything else reads them. */
public final class NestedColumnNormalizer {

    private final Map<Integer, JsonNormalizer> byColumn = new TreeMap<>();
    private final @Nullable NestedFormats formats;
    private final BufferAllocator allocator;
    private final TextColumn text = new TextColumn();

    public NestedColumnNormalizer(List<Field> fields, BufferAllocator allocator) {
        this(fields, null, allocator);
    }

    /** Creates a normalizer that also applies the formats of a source. */
    public NestedColumnNormalizer(
            List<Field> fields, @Nullable NestedFormats formats, BufferAllocator allocator) {
        this.formats = formats;
        this.allocator = allocator;
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).type().nested()) {
                byColumn.put(i, new JsonNormalizer(fields.get(i), formats));
            }
        }
    }

    /** Returns whether the members of a type must be matched by their names in sources first. */
    public static boolean needsSourceNames(DataType type) {
        return JsonNormalizer.exchangesNames(type);
    }

    /** Takes ownership of a text batch and returns it normalized. */
    public VectorSchemaRoot normalize(VectorSchemaRoot batch) {
        if (byColumn.isEmpty()) {
            return batch;
        }
        List<FieldVector> columns = new ArrayList<>(batch.getFieldVectors());
        boolean done = false;
        try {
            byColumn.forEach((place, normalizer) -> {
                VarCharVector column = (VarCharVector) columns.get(place);
                text.load(column, batch.getRowCount());
                if (!fits(place, normalizer)) {
                    columns.set(place, normalized(column, place, normalizer));
                    column.close();
                }
                text.release();
            });
            done = true;
            return new VectorSchemaRoot(batch.getSchema(), columns, batch.getRowCount());
        } finally {
            if (!done) {
                columns.forEach(FieldVector::close);
            }
        }
    }

    /** Returns whether all values are already normalized, which is the usual case. */
    private boolean fits(int place, JsonNormalizer normalizer) {
        for (int row = 0; row < text.rows(); row++) {
            if (!text.absent(row) && changes(row, place, normalizer)) {
                return false;
            }
        }
        return true;
    }

    private boolean changes(int row, int place, JsonNormalizer normalizer) {
        boolean changed = normalizer.normalize(text.bytes(), text.start(row), text.length(row));
        if (formats != null) {
            formats.ended(row, place);
        }
        return changed;
    }

    private VarCharVector normalized(VarCharVector column, int place, JsonNormalizer normalizer) {
        VarCharVector normalized = (VarCharVector) column.getField().createVector(allocator);
        boolean done = false;
        try {
            normalized.allocateNew(text.start(text.rows()), text.rows());
            for (int row = 0; row < text.rows(); row++) {
                if (text.absent(row)) {
                    continue;
                }
                if (changes(row, place, normalizer)) {
                    GrowingBytes value = normalizer.normalized();
                    normalized.setSafe(row, value.bytes(), 0, value.length());
                } else {
                    normalized.setSafe(row, text.bytes(), text.start(row), text.length(row));
                }
            }
            normalized.setValueCount(text.rows());
            done = true;
            return normalized;
        } finally {
            if (!done) {
                normalized.close();
            }
        }
    }
}
