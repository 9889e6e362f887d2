package io.runink.exchange;

import io.runink.api.error.RuninkException;
import java.util.List;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.BaseFixedWidthVector;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Computes the offsets of a batch's buffers in contiguous memory from the schema and a short
 * header: the row count, and the data size of each variable-width column. The header is all that a
 * peer controls, and it is validated here. Not thread-safe.
 */
final class BatchLayout {

    /** More rows than any batch that Runink creates. */
    static final int ROWS_MAX = 1 << 20;

    /** Every buffer is aligned to a cache line. */
    private static final int ALIGNMENT = 64;

    private static final int VARIABLE = -1;

    /** The value width of each column in bits, or {@link #VARIABLE}. */
    private final int[] widths;

    private final int words;
    private final long[] offsets;
    private final long[] lengths;

    BatchLayout(VectorSchemaRoot rows) {
        List<FieldVector> vectors = rows.getFieldVectors();
        widths = new int[vectors.size()];
        int variable = 0;
        for (int i = 0; i < widths.length; i++) {
            widths[i] =
                    switch (vectors.get(i)) {
                        case BaseFixedWidthVector it ->
                                it.getTypeWidth() == 0 ? 1 : it.getTypeWidth() * 8;
                        case BaseVariableWidthVector it -> VARIABLE;
                        default ->
                                throw BatchValidator.malformed(
                                        "a column of type " + vectors.get(i).getField().getType(),
                                        "a scalar");
                    };
            variable += widths[i] == VARIABLE ? 1 : 0;
        }
        words = 1 + variable;
        int buffers = 2 * widths.length + variable;
        offsets = new long[buffers];
        lengths = new long[buffers];
    }

    /** Returns the number of words in a batch header. */
    int words() {
        return words;
    }

    /** Returns the number of buffers in a batch. */
    int buffers() {
        return offsets.length;
    }

    /** Returns the offset of a buffer in the most recent layout. */
    long offset(int buffer) {
        return offsets[buffer];
    }

    /** Returns the length of a buffer in the most recent layout. */
    long length(int buffer) {
        return lengths[buffer];
    }

    /** Returns whether a column has an offset buffer between its validity and data buffers. */
    boolean variable(int column) {
        return widths[column] == VARIABLE;
    }

    /** Writes the header for a range of rows. */
    void writeHeader(VectorSchemaRoot rows, int from, int count, long[] into) {
        into[0] = count;
        int word = 1;
        for (FieldVector vector : rows.getFieldVectors()) {
            if (vector instanceof BaseVariableWidthVector values) {
                ArrowBuf ends = values.getOffsetBuffer();
                long first = from == 0 || count == 0 ? 0 : ends.getInt(from * 4L);
                into[word++] = count == 0 ? 0 : ends.getInt((from + count) * 4L) - first;
            }
        }
    }

    /**
     * Computes the offsets for a batch.
     *
     * @param header the header from {@link #writeHeader}; a peer's header must be copied first, so
     *     that the peer cannot change it
     * @param max the size limit in bytes
     * @return the size of the batch in bytes
     * @throws RuninkException if the header is invalid
     */
    long layOut(long[] header, long max) {
        long rows = header[0];
        if (rows < 0 || rows > ROWS_MAX) {
            throw BatchValidator.malformed("'" + rows + "' rows", "at most " + ROWS_MAX);
        }
        int word = 1;
        int buffer = 0;
        long end = 0;
        for (int width : widths) {
            end = put(buffer++, end, (rows + 7) / 8);
            if (width == VARIABLE) {
                long bytes = header[word++];
                if (bytes < 0 || bytes > max) {
                    throw BatchValidator.malformed(
                            "a column of '" + bytes + "' bytes", "at most " + max);
                }
                end = put(buffer++, end, rows == 0 ? 0 : (rows + 1) * 4);
                end = put(buffer++, end, bytes);
            } else {
                end = put(buffer++, end, (rows * width + 7) / 8);
            }
        }
        if (end > max) {
            throw BatchValidator.malformed("a batch of '" + end + "' bytes", "at most " + max);
        }
        return end;
    }

    private long put(int buffer, long end, long bytes) {
        offsets[buffer] = end;
        lengths[buffer] = bytes;
        return (end + bytes + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    }
}
