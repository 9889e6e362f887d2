package io.runink.slice.batch;

import io.runink.spi.connector.SinkWriter;
import io.runink.spi.contract.TypedColumns;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BaseFixedWidthVector;
import org.apache.arrow.vector.BaseIntVector;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.BitVectorHelper;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.FloatingPointVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.message.ArrowFieldNode;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** Assembles batches from whole columns. */
public final class VectorRows {

    private VectorRows() {}

    /**
     * Returns a batch in which each column either has its contract type or is text.
     *
     * @param typed the schema of the contract's typed rows
     * @param columns the columns, which this method takes ownership of; null for all nulls
     */
    public static VectorSchemaRoot of(
            Schema typed,
            @Nullable FieldVector[] columns,
            long[] lines,
            int source,
            BufferAllocator allocator) {
        List<Field> fields = typed.getFields();
        List<FieldVector> vectors = new ArrayList<>();
        try {
            for (int i = 0; i < columns.length; i++) {
                vectors.add(column(columns[i], fields.get(i), lines.length, allocator));
            }
            BigIntVector line = (BigIntVector) fields.get(columns.length).createVector(allocator);
            vectors.add(line);
            IntVector origin = (IntVector) fields.get(columns.length + 1).createVector(allocator);
            vectors.add(origin);
            int[] sources = new int[lines.length];
            Arrays.fill(sources, source);
            fill(line, origin, lines, sources, lines.length);
            return batch(vectors, lines.length);
        } catch (RuntimeException e) {
            vectors.forEach(FieldVector::close);
            throw e;
        } finally {
            close(columns);
        }
    }

    /** Returns a batch whose schema consists of the fields of its columns. */
    public static VectorSchemaRoot batch(List<FieldVector> columns, int rows) {
        return new VectorSchemaRoot(
                columns.stream().map(FieldVector::getField).toList(), columns, rows);
    }

    /** Returns a column in which all values are null. */
    public static FieldVector nulls(Field field, int rows, BufferAllocator allocator) {
        FieldVector nulls = field.createVector(allocator);
        if (nulls instanceof BaseVariableWidthVector variable) {
            variable.allocateNew(0, rows);
            variable.setLastSet(rows - 1);
        } else {
            ((BaseFixedWidthVector) nulls).allocateNew(rows);
        }
        nulls.setValueCount(rows);
        return nulls;
    }

    /** Returns a column that shares the values of another, but is null in additional rows. */
    public static FieldVector withNulls(FieldVector from, BitSet rows, BufferAllocator allocator) {
        int count = from.getValueCount();
        int bytes = (count + 7) >>> 3;
        // The bitmap is copied because it may be shared.
        try (ArrowBuf validity = allocator.buffer(bytes)) {
            validity.setBytes(0, from.getValidityBuffer(), 0, bytes);
            rows.stream().forEach(row -> BitVectorHelper.unsetBit(validity, row));
            List<ArrowBuf> buffers = new ArrayList<>(from.getFieldBuffers());
            buffers.set(0, validity);
            FieldVector changed = from.getField().createVector(allocator);
            changed.loadFieldBuffers(new ArrowFieldNode(count, -1), buffers);
            return changed;
        }
    }

    /** Closes the columns that are present. */
    public static void close(@Nullable FieldVector[] columns) {
        for (FieldVector column : columns) {
            if (column != null) {
                column.close();
            }
        }
    }

    private static FieldVector column(
            @Nullable FieldVector from, Field typed, int rows, BufferAllocator allocator) {
        Field text = TypedColumns.textField(typed.getName());
        if (from == null) {
            return nulls(typed.getType().equals(text.getType()) ? text : typed, rows, allocator);
        }

        if (from.getValueCount() != rows) {
            throw new IllegalArgumentException(
                    "column '" + typed.getName() + "' does not have " + rows + " values");
        }
        if (from instanceof VarCharVector) {
            return BatchTransfer.moved(from, text, allocator);
        }
        return from.getField().getType().equals(typed.getType())
                ? BatchTransfer.moved(from, typed, allocator)
                : TextConversion.text(from, text, allocator);
    }

    /** Fills the empty origin columns of a batch. */
    static void fill(BigIntVector line, IntVector source, long[] lines, int[] sources, int rows) {
        line.allocateNew(rows);
        source.allocateNew(rows);
        if (rows > 0) {
            line.getDataBuffer()
                    .nioBuffer(0, rows * Long.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .asLongBuffer()
                    .put(lines, 0, rows);
            source.getDataBuffer()
                    .nioBuffer(0, rows * Integer.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .asIntBuffer()
                    .put(sources, 0, rows);
            present(line.getValidityBuffer(), rows);
            present(source.getValidityBuffer(), rows);
        }
        line.setValueCount(rows);
        source.setValueCount(rows);
    }

    private static void present(ArrowBuf validity, int rows) {
        validity.setOne(0L, (long) (rows >>> 3));
        if ((rows & 7) != 0) {
            validity.setByte(rows >>> 3, (1 << (rows & 7)) - 1);
        }
    }

    /** Returns whether a vector contains nested values as JSON. */
    public static boolean nested(FieldVector vector) {
        return SinkWriter.JSON.equals(vector.getField().getMetadata().get(SinkWriter.CONTENT));
    }

    public static boolean numeric(FieldVector vector) {
        return vector instanceof BaseIntVector
                || vector instanceof FloatingPointVector
                || vector instanceof DecimalVector;
    }
}
