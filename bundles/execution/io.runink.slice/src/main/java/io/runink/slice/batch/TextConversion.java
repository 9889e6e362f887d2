package io.runink.slice.batch;

import io.runink.spi.contract.TextColumn;
import io.runink.spi.contract.TypedColumns;
import io.runink.spi.contract.ValueText;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.types.pojo.Field;

/** Converts typed columns to text. */
public final class TextConversion {

    private TextConversion() {}

    /** Takes ownership of a column and returns it as text. */
    public static VarCharVector replace(FieldVector from, BufferAllocator allocator) {
        if (from instanceof VarCharVector text) {
            return text;
        }
        try (from) {
            return text(from, TypedColumns.textField(from.getName()), allocator);
        }
    }

    /** Returns the text of a typed column. The caller retains ownership of the column. */
    public static VarCharVector text(FieldVector from, Field field, BufferAllocator allocator) {
        int rows = from.getValueCount();
        ValueText value = new ValueText();
        GrowingBytes bytes = new GrowingBytes(16 * rows);
        int[] ends = new int[rows + 1];
        byte[] validity = new byte[(rows + 7) >>> 3];
        for (int row = 0; row < rows; row++) {
            if (!from.isNull(row)) {
                value.load(from, row);
                bytes.put(value.bytes(), 0, value.length());
                validity[row >>> 3] |= (byte) (1 << (row & 7));
            }
            ends[row + 1] = bytes.length();
        }
        VarCharVector to = (VarCharVector) field.createVector(allocator);
        TextColumn.fill(to, rows, bytes.bytes(), ends, validity);
        return to;
    }
}
