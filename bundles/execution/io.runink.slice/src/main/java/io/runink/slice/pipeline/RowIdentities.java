package io.runink.slice.pipeline;

import io.runink.spi.step.StepRows;
import java.nio.ByteOrder;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Hashes row identities, which consist of the source and position that every row carries. The hash
 * detects accidental mix-ups; it is not a security mechanism.
 */
public final class RowIdentities {

    // Arbitrary odd numbers without bit patterns. They must be the same at both ends of an edge and
    // in runs that are compared.
    private static final long POSITION = 0x9E3779B97F4A7C15L;
    private static final long SOURCE = 0xD1342543DE82EF95L;
    private static final long MIX = 0xAF251AF3B0F025B5L;

    private static final ThreadLocal<RowIdentities> OF_THREAD =
            ThreadLocal.withInitial(RowIdentities::new);

    private long[] positions = new long[0];
    private int[] sources = new int[0];

    private RowIdentities() {}

    /** Returns the hash of a row. */
    public static long of(int source, long position) {
        long hash = position * POSITION + source * SOURCE;
        hash = (hash ^ hash >>> 32) * MIX;
        return hash ^ hash >>> 29;
    }

    /** Returns the hash of a row in a batch. */
    public static long of(VectorSchemaRoot batch, int row) {
        return of(StepRows.sources(batch).get(row), StepRows.lines(batch).get(row));
    }

    /** Returns the sum of the hashes of all rows in a batch. */
    public static long sum(VectorSchemaRoot batch) {
        int rows = batch.getRowCount();
        return rows == 0 ? 0 : OF_THREAD.get().read(batch, rows).sum(rows);
    }

    /** Returns the sum of the hashes of the unmarked rows. */
    public static long sum(VectorSchemaRoot batch, boolean[] marked) {
        int rows = batch.getRowCount();
        return rows == 0 ? 0 : OF_THREAD.get().read(batch, rows).sum(marked);
    }

    /** Copies both columns to the heap, where looping over them needs no bounds checks. */
    private RowIdentities read(VectorSchemaRoot batch, int rows) {
        if (positions.length < rows) {
            positions = new long[rows];
            sources = new int[rows];
        }
        ArrowBuf lines = StepRows.lines(batch).getDataBuffer();
        ArrowBuf origins = StepRows.sources(batch).getDataBuffer();
        lines.nioBuffer(0, rows * Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .asLongBuffer()
                .get(positions, 0, rows);
        origins.nioBuffer(0, rows * Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .asIntBuffer()
                .get(sources, 0, rows);
        return this;
    }

    private long sum(int rows) {
        long sum = 0;
        for (int row = 0; row < rows; row++) {
            sum += of(sources[row], positions[row]);
        }
        return sum;
    }

    private long sum(boolean[] marked) {
        long sum = 0;
        for (int row = 0; row < marked.length; row++) {
            // Multiplying avoids a branch that a filter's result would make unpredictable.
            sum += (marked[row] ? 0 : 1) * of(sources[row], positions[row]);
        }
        return sum;
    }
}
