package io.runink.slice.batch;

import io.runink.spi.contract.TextColumn;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates text rows on the heap, value by value, and converts them to an Arrow batch in one
 * copy. This gives exactly sized buffers and avoids reallocation and per-value bounds checks.
 */
public final class TextRows {

    /** The limit on text bytes per batch, unless a single row is larger. */
    public static final int BATCH_BYTES_MAX = 2 << 20;

    /** The limit on rows per batch, which is also the largest batch size of a connector. */
    public static final int BATCH_ROWS_MAX = 65_536;

    private static final int ROWS_AT_FIRST = 256;

    private final Schema schema;
    private final GrowingBytes[] bytes;
    private final int[][] ends;
    private final byte[][] validity;
    private final boolean[] present;
    private long[] lines = new long[ROWS_AT_FIRST];
    private int[] sources = new int[ROWS_AT_FIRST];
    private int rows;
    private long total;

    public TextRows(Schema schema) {
        this.schema = schema;
        int columns = schema.getFields().size() - 2;
        bytes = new GrowingBytes[columns];
        ends = new int[columns][];
        validity = new byte[columns][];
        present = new boolean[columns];
        for (int i = 0; i < columns; i++) {
            bytes[i] = new GrowingBytes(4096);
            ends[i] = new int[ROWS_AT_FIRST + 1];
            validity[i] = new byte[ROWS_AT_FIRST / 8];
        }
    }

    /** Returns the number of completed rows. */
    public int rows() {
        return rows;
    }

    /** Returns whether the rows have reached the size of a batch. */
    public boolean full() {
        return rows >= BATCH_ROWS_MAX || total >= BATCH_BYTES_MAX;
    }

    /** Starts a row in which every column is null. */
    public void begin(long line, int source) {
        if (rows == lines.length) {
            grow();
        }
        lines[rows] = line;
        sources[rows] = source;
        Arrays.fill(present, false);
    }

    /** Clears a column of the current row and returns the buffer to append its value to. */
    public GrowingBytes value(int column) {
        present[column] = true;
        GrowingBytes into = bytes[column];
        into.truncate(ends[column][rows]);
        return into;
    }

    /** Returns the value of a column in the current row, or null. */
    public @Nullable String text(int column) {
        int start = ends[column][rows];
        return present[column]
                ? new String(
                        bytes[column].bytes(),
                        start,
                        bytes[column].length() - start,
                        StandardCharsets.UTF_8)
                : null;
    }

    /** Resets a column of the current row to null. */
    public void absent(int column) {
        present[column] = false;
    }

    /** Completes the current row. */
    public void end() {
        for (int i = 0; i < bytes.length; i++) {
            int start = ends[i][rows];
            if (present[i]) {
                validity[i][rows >>> 3] |= (byte) (1 << (rows & 7));
                total += bytes[i].length() - start;
            } else {
                bytes[i].truncate(start);
            }
            ends[i][rows + 1] = bytes[i].length();
        }
        rows++;
    }

    private void grow() {
        int capacity = 2 * rows;
        lines = Arrays.copyOf(lines, capacity);
        sources = Arrays.copyOf(sources, capacity);
        for (int i = 0; i < bytes.length; i++) {
            ends[i] = Arrays.copyOf(ends[i], capacity + 1);
            validity[i] = Arrays.copyOf(validity[i], capacity / 8);
        }
    }

    /** Returns the rows as a batch and resets this builder. */
    public VectorSchemaRoot take(BufferAllocator allocator) {
        List<FieldVector> vectors = new ArrayList<>();
        boolean done = false;
        try {
            for (int i = 0; i < bytes.length; i++) {
                VarCharVector text =
                        (VarCharVector) schema.getFields().get(i).createVector(allocator);
                vectors.add(text);
                TextColumn.fill(text, rows, bytes[i].bytes(), ends[i], validity[i]);
            }
            BigIntVector line =
                    (BigIntVector) schema.getFields().get(bytes.length).createVector(allocator);
            vectors.add(line);
            IntVector source =
                    (IntVector) schema.getFields().get(bytes.length + 1).createVector(allocator);
            vectors.add(source);
            VectorRows.fill(line, source, lines, sources, rows);
            done = true;
        } finally {
            if (!done) {
                vectors.forEach(FieldVector::close);
            }
        }
        VectorSchemaRoot root = new VectorSchemaRoot(schema, vectors, rows);
        for (int i = 0; i < bytes.length; i++) {
            bytes[i].reset();
            Arrays.fill(validity[i], 0, (rows + 7) >>> 3, (byte) 0);
        }
        rows = 0;
        total = 0;
        return root;
    }
}
