package io.runink.slice.batch;

import io.runink.api.contract.Field;
import io.runink.spi.contract.TextColumn;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Replaces the strings that a column declares as missing values with nulls. */
public final class MissingValues {

    private final Map<Integer, List<byte[]>> byColumn = new TreeMap<>();
    private final BufferAllocator allocator;
    private final TextColumn text = new TextColumn();

    public MissingValues(List<Field> fields, BufferAllocator allocator) {
        this.allocator = allocator;
        for (int i = 0; i < fields.size(); i++) {
            if (!fields.get(i).missing().isEmpty()) {
                byColumn.put(i, bytes(fields.get(i)));
            }
        }
    }

    /** Returns a field's missing-value markers as UTF-8. */
    public static List<byte[]> bytes(Field field) {
        return field.missing().stream().map(it -> it.getBytes(StandardCharsets.UTF_8)).toList();
    }

    /** Returns whether a value is one of the missing-value markers. */
    public static boolean among(List<byte[]> missing, byte[] text, int from, int length) {
        for (byte[] one : missing) {
            if (Arrays.equals(one, 0, one.length, text, from, from + length)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Takes ownership of a batch and returns it with missing values set to null. The markers are
     * text, so a typed column that has any is converted to text.
     */
    public VectorSchemaRoot remove(VectorSchemaRoot batch) {
        if (byColumn.isEmpty()) {
            return batch;
        }
        List<FieldVector> columns = new ArrayList<>(batch.getFieldVectors());
        for (Map.Entry<Integer, List<byte[]>> one : byColumn.entrySet()) {
            VarCharVector column = TextConversion.replace(columns.get(one.getKey()), allocator);
            columns.set(one.getKey(), remove(column, batch.getRowCount(), one.getValue()));
        }
        return VectorRows.batch(columns, batch.getRowCount());
    }

    private FieldVector remove(VarCharVector column, int rows, List<byte[]> missing) {
        text.load(column, rows);
        BitSet found = new BitSet();
        for (int row = 0; row < rows; row++) {
            if (!text.absent(row)
                    && among(missing, text.bytes(), text.start(row), text.length(row))) {
                found.set(row);
            }
        }
        text.release();
        if (found.isEmpty()) {
            return column;
        }
        try (column) {
            return VectorRows.withNulls(column, found, allocator);
        }
    }
}
