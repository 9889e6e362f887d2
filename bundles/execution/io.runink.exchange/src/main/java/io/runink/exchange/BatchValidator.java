package io.runink.exchange;

import io.runink.api.error.RuninkException;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import org.apache.arrow.vector.BaseFixedWidthVector;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Validates a received batch against its metadata, so that later reads stay within its buffers. */
final class BatchValidator {

    private int[] offsets = new int[0];

    /** Throws unless every buffer is large enough for the row count. */
    void verify(VectorSchemaRoot rows) {
        int count = rows.getRowCount();
        if (count < 0 || count > BatchLayout.ROWS_MAX) {
            throw malformed("'" + count + "' rows", "at most " + BatchLayout.ROWS_MAX);
        }
        for (FieldVector vector : rows.getFieldVectors()) {
            if (vector.getValueCount() != count) {
                throw malformed("a column of the wrong length", count + " values");
            }
            if (count > 0) {
                verify(vector, count);
            }
        }
    }

    private void verify(FieldVector vector, int count) {
        if (vector.getValidityBuffer().capacity() < (count + 7) / 8) {
            throw malformed("a short validity buffer", count + " bits");
        }
        switch (vector) {
            case BaseFixedWidthVector fixed -> {
                long bits = fixed.getTypeWidth() == 0 ? 1 : fixed.getTypeWidth() * 8L;
                if (fixed.getDataBuffer().capacity() < (bits * count + 7) / 8) {
                    throw malformed("a short data buffer", count + " values");
                }
            }
            case BaseVariableWidthVector variable -> verifyOffsets(variable, count);
            default ->
                    throw malformed("a column of type " + vector.getField().getType(), "a scalar");
        }
    }

    private void verifyOffsets(BaseVariableWidthVector vector, int count) {
        if (vector.getOffsetBuffer().capacity() < (count + 1) * 4L) {
            throw malformed("a short offset buffer", count + " values");
        }
        if (offsets.length < count + 1) {
            offsets = new int[count + 1];
        }
        IntBuffer read =
                vector.getOffsetBuffer()
                        .nioBuffer(0, (count + 1) * 4)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .asIntBuffer();
        read.get(offsets, 0, count + 1);
        verify(offsets, count, vector.getDataBuffer().capacity());
    }

    /** Throws unless the offsets are ascending and within the given size. */
    static void verify(int[] offsets, int count, long bytes) {
        int wrong = offsets[0];
        for (int i = 0; i < count; i++) {
            // Sets the sign bit if either is negative. Without a branch, the JIT compiler can
            // vectorize the loop.
            wrong |= offsets[i + 1] | (offsets[i + 1] - offsets[i]);
        }
        if (wrong < 0) {
            throw malformed("descending offsets", "ascending offsets");
        }
        if (offsets[count] > bytes) {
            throw malformed("offsets beyond the data", "offsets within it");
        }
    }

    static RuninkException malformed(String found, String expected) {
        return ExchangeError.MESSAGE_MALFORMED.exception(
                "an edge received " + found + ", expected " + expected,
                "see the log of the slice at the other end");
    }
}
