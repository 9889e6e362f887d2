package io.runink.spi.contract;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;
import java.util.zip.CRC32C;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.VarCharVector;

/**
 * A heap copy of a text column. One bulk copy per batch replaces a bounds-checked read per value.
 * Reusable across batches; not thread-safe.
 */
public final class TextColumn {

    /** Larger arrays are released when a smaller batch is loaded. */
    private static final int KEPT_BYTES_MAX = 4 << 20;

    /** A power of two whose table fits in the first-level cache. */
    private static final int DICTIONARY_SLOTS = 4096;

    /** Enough rows to see values repeat in a column that has about a thousand distinct ones. */
    private static final int SAMPLE_ROWS = 1024;

    private byte[] bytes = new byte[0];
    private int[] offsets = new int[1];
    private byte[] validity = new byte[0];
    private int rows;

    /** Copies the column's first rows. */
    public void load(VarCharVector column, int count) {
        rows = count;
        if (offsets.length < count + 1) {
            offsets = new int[count + 1];
            validity = new byte[(count + 7) >>> 3];
        }
        if (count == 0) {
            return;
        }
        ArrowBuf ends = column.getOffsetBuffer();
        ends.nioBuffer(0, (count + 1) * 4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .asIntBuffer()
                .get(offsets, 0, count + 1);
        column.getValidityBuffer().getBytes(0, validity, 0, (count + 7) >>> 3);
        int first = offsets[0];
        int length = offsets[count] - first;
        if (bytes.length < length || bytes.length > KEPT_BYTES_MAX) {
            bytes = new byte[Math.max(length, Math.min(2 * length, KEPT_BYTES_MAX))];
        }
        if (length > 0) {
            column.getDataBuffer().getBytes(first, bytes, 0, length);
        }
        if (first != 0) {
            for (int i = 0; i <= count; i++) {
                offsets[i] -= first;
            }
        }
    }

    /**
     * Fills an empty column with new values, with nulls in the same rows as this column.
     *
     * @param values the concatenated UTF-8 values
     * @param ends the start offset of each value, followed by the end offset of the last
     */
    void fill(VarCharVector to, byte[] values, int[] ends) {
        fill(to, rows, values, ends, validity);
    }

    /**
     * Fills an empty column in bulk, with exactly sized buffers and no per-value bounds checks.
     *
     * @param rows the number of rows
     * @param values the concatenated UTF-8 values
     * @param ends the start offset of each value, followed by the end offset of the last
     * @param validity an Arrow validity bitmap, with 0 for null
     */
    public static void fill(
            VarCharVector to, int rows, byte[] values, int[] ends, byte[] validity) {
        int length = ends[rows];
        to.allocateNew(length, rows);
        if (rows > 0) {
            to.getDataBuffer().setBytes(0, values, 0, length);
            to.getOffsetBuffer()
                    .nioBuffer(0, (rows + 1) * 4)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .asIntBuffer()
                    .put(ends, 0, rows + 1);
            to.getValidityBuffer().setBytes(0, validity, 0, (rows + 7) >>> 3);
        }
        to.setLastSet(rows - 1);
        to.setValueCount(rows);
    }

    /**
     * Reports the rows whose values fail a test. A value that repeats is usually tested only once,
     * and nulls are not tested.
     *
     * @param valid tests a row, and must depend only on its value
     */
    public void check(IntPredicate valid, Violations violations) {
        int[] originals = originals();
        BitSet invalid = new BitSet();
        for (int row = 0; row < rows; row++) {
            if (originals[row] < row
                    ? invalid.get(originals[row])
                    : !absent(row) && !valid.test(row)) {
                invalid.set(row);
                violations.add(row);
            }
        }
    }

    /**
     * Returns for each row an earlier row with the same value, or the row itself. Unlike the
     * dictionary of a file, this works for every source and after any step. The search ends if
     * fewer than a quarter of the rows are repetitions, because it then costs more than it saves.
     */
    int[] originals() {
        int[] originals = new int[rows];
        Arrays.setAll(originals, row -> row);
        // A slot contains its row plus one, so that zero means empty.
        int[] slots = new int[DICTIONARY_SLOTS];
        CRC32C hash = new CRC32C();
        int seen = 0;
        int repeated = 0;
        for (int row = 0; row < rows && (seen < SAMPLE_ROWS || repeated >= seen / 4); row++) {
            if (absent(row)) {
                continue;
            }
            seen++;
            hash.reset();
            hash.update(bytes, start(row), length(row));
            int slot = (int) hash.getValue() & (DICTIONARY_SLOTS - 1);
            int other = slots[slot] - 1;
            if (other >= 0
                    && Arrays.equals(
                            bytes,
                            start(other),
                            start(other + 1),
                            bytes,
                            start(row),
                            start(row + 1))) {
                originals[row] = other;
                repeated++;
            } else {
                slots[slot] = row + 1;
            }
        }
        return originals;
    }

    /** Releases the buffer if it is oversized, which discards the loaded rows. */
    public void release() {
        if (bytes.length > KEPT_BYTES_MAX) {
            bytes = new byte[0];
            rows = 0;
        }
    }

    /** Returns the number of rows loaded. */
    public int rows() {
        return rows;
    }

    /** Returns whether a row's value is null. */
    public boolean absent(int row) {
        return (validity[row >>> 3] & (1 << (row & 7))) == 0;
    }

    /** Returns whether a row's value is non-empty and consists only of whitespace. */
    public boolean blank(int row) {
        int start = offsets[row];
        int end = offsets[row + 1];
        return start < end && Blanks.skip(bytes, start, end) == end;
    }

    /** Returns the buffer that contains all values. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns the offset of a row's value in {@link #bytes}. */
    public int start(int row) {
        return offsets[row];
    }

    /** Returns the length of a row's value in bytes. */
    public int length(int row) {
        return offsets[row + 1] - offsets[row];
    }

    /** Returns a row's value, or an empty string for null. */
    public String string(int row) {
        return new String(bytes, start(row), length(row), StandardCharsets.UTF_8);
    }
}
