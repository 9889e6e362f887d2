package io.runink.step.sql;

import io.runink.spi.step.StepRows;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Adds the origin columns to the columns of a result. */
final class ResultBatch {

    private ResultBatch() {}

    /** Returns a batch that owns the columns. */
    static VectorSchemaRoot of(
            List<FieldVector> columns,
            int rows,
            IntToLongFunction line,
            IntUnaryOperator source,
            BufferAllocator allocator) {
        BigIntVector lines = new BigIntVector(StepRows.LINE, allocator);
        IntVector sources = new IntVector(StepRows.SOURCE, allocator);
        lines.allocateNew(rows);
        sources.allocateNew(rows);
        ArrowBuf lineValues = lines.getDataBuffer();
        ArrowBuf sourceValues = sources.getDataBuffer();
        for (int row = 0; row < rows; row++) {
            lineValues.setLong((long) row * Long.BYTES, line.applyAsLong(row));
            sourceValues.setInt((long) row * Integer.BYTES, source.applyAsInt(row));
        }
        List<FieldVector> all = new ArrayList<>(columns);
        for (FieldVector origin : List.<FieldVector>of(lines, sources)) {
            ArrowBuf validity = origin.getValidityBuffer();
            validity.setOne(0L, rows / 8L);
            if (rows % 8 != 0) {
                validity.setByte(rows / 8, (1 << (rows % 8)) - 1);
            }
            origin.setValueCount(rows);
            all.add(origin);
        }
        return new VectorSchemaRoot(all.stream().map(FieldVector::getField).toList(), all, rows);
    }
}
