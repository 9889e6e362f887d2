package io.runink.step.gather.block;

import io.runink.spill.ColumnReader;
import io.runink.spill.RowBytes;
import io.runink.spill.RowCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Converts batches to blocks, one column at a time. */
public final class BlockWriter {

    /** Receives a block as an array range, which is valid only during the call. */
    public interface Sink {
        void accept(byte[] bytes, int offset, int length) throws IOException;
    }

    /** A larger row gets a temporary buffer that need not double, which could exhaust the heap. */
    private static final long LARGE_ROW_BYTES = 512 << 10;

    private final BlockLayout layout;
    private final int blockBytes;
    private final int rowsMax;
    private RowBytes block = new RowBytes();
    private final long[] nulls = new long[Blocks.ROWS_MAX];
    private final long[] low = new long[Blocks.ROWS_MAX];
    private final long[] high = new long[Blocks.ROWS_MAX];
    private final long[] emittedBytes = new long[Blocks.ROWS_MAX];
    private final long[] otherBytes = new long[Blocks.ROWS_MAX];
    private final int[] ints = new int[Blocks.ROWS_MAX + 1];
    private final int[] nullCounts;

    public BlockWriter(BlockLayout layout, long memoryBytes) {
        this.layout = layout;
        this.blockBytes = BlockLayout.blockBytes(memoryBytes);
        this.rowsMax = layout.blockRows();
        this.nullCounts = new int[layout.columns()];
    }

    /** Converts a batch, which the caller still owns afterward. */
    public void write(VectorSchemaRoot batch, Sink sink) throws IOException {
        for (int column : layout.stored()) {
            nullCounts[column] = batch.getVector(column).getNullCount();
        }
        for (int first = 0; first < batch.getRowCount(); first += Blocks.ROWS_MAX) {
            int rows = Math.min(Blocks.ROWS_MAX, batch.getRowCount() - first);
            measure(batch, first, rows);
            int from = 0;
            while (from < rows) {
                int to = blockEnd(from, Math.min(rows, from + rowsMax));
                long last = emittedBytes[to - 1] + otherBytes[to - 1];
                if (last > LARGE_ROW_BYTES) {
                    block = new RowBytes();
                    block.grow(Math.toIntExact(last + 2 * LARGE_ROW_BYTES));
                }
                block.clear();
                block.putInt(to - from);
                Lane.write(emittedBytes, from, to, block);
                Lane.write(otherBytes, from, to, block);
                for (int column : layout.stored()) {
                    writeColumn(batch.getVector(column), column, first + from, to - from);
                }
                block.grow(BlockLayout.PADDING);
                sink.accept(block.array(), 0, block.length());
                if (last > LARGE_ROW_BYTES) {
                    block = new RowBytes();
                }
                from = to;
            }
        }
    }

    private int blockEnd(int from, int rows) {
        int to = from;
        for (long bytes = 0; to < rows && bytes < blockBytes; to++) {
            bytes += emittedBytes[to] + otherBytes[to];
        }
        return to;
    }

    /** Computes the sizes that {@link RowCodec} would encode, which determine batch boundaries. */
    private void measure(VectorSchemaRoot batch, int first, int rows) {
        Arrays.fill(emittedBytes, 0, rows, Math.ceilDiv(layout.columns(), Byte.SIZE));
        Arrays.fill(otherBytes, 0, rows, 0);
        for (int column : layout.stored()) {
            FieldVector vector = batch.getVector(column);
            long[] sizes = layout.emitted().test(column) ? emittedBytes : otherBytes;
            if (nullCounts[column] == 0 && layout.width(column) != RowCodec.VARIABLE) {
                add(Math.max(1, layout.width(column)), sizes, rows);
            } else if (nullCounts[column] < vector.getValueCount()) {
                readNulls(vector, column, first, rows);
                addSizes(vector, layout.width(column), first, rows, sizes);
            }
        }
    }

    private static void add(long size, long[] sizes, int rows) {
        for (int i = 0; i < rows; i++) {
            sizes[i] += size;
        }
    }

    private void addSizes(FieldVector vector, int width, int first, int rows, long[] sizes) {
        if (width == RowCodec.VARIABLE) {
            readOffsets(vector, first, rows);
        }
        for (int i = 0; i < rows; i++) {
            long size =
                    width == RowCodec.VARIABLE ? 4L + ints[i + 1] - ints[i] : Math.max(1, width);
            sizes[i] += size & (nulls[i] - 1);
        }
    }

    private void readOffsets(FieldVector vector, int first, int rows) {
        ColumnReader.view(vector.getOffsetBuffer()).asIntBuffer().get(first, ints, 0, rows + 1);
    }

    private void readNulls(FieldVector vector, int column, int first, int rows) {
        if (nullCounts[column] == 0) {
            Arrays.fill(nulls, 0, rows, 0);
            return;
        }
        ByteBuffer validity = ColumnReader.view(vector.getValidityBuffer());
        for (int i = 0; i < rows; i++) {
            nulls[i] = 1 ^ bit(validity, first + i);
        }
    }

    private static int bit(ByteBuffer bits, int index) {
        return (bits.get(index >>> 3) >>> (index & 7)) & 1;
    }

    private void writeColumn(FieldVector vector, int column, int first, int rows) {
        int width = layout.width(column);
        boolean nullable = nullCounts[column] > 0;
        if (nullCounts[column] == vector.getValueCount()) {
            writeNulls(width);
            return;
        }
        if (nullable) {
            readNulls(vector, column, first, rows);
            Lane.write(nulls, 0, rows, block);
        } else {
            Lane.write(0, block);
        }
        if (width == RowCodec.VARIABLE) {
            readOffsets(vector, first, rows);
            writeStrings(vector.getDataBuffer(), nullable, rows);
            return;
        }
        ByteBuffer data = ColumnReader.view(vector.getDataBuffer());
        switch (width) {
            case BlockLayout.WIDE -> readDecimals(data, first, rows);
            case Long.BYTES -> data.asLongBuffer().get(first, low, 0, rows);
            case Integer.BYTES -> readInts(data, first, rows);
            default -> readSmall(data, width, first, rows);
        }
        if (nullable) {
            clearNulls(rows);
        }
        Lane.write(low, 0, rows, block);
        if (width == BlockLayout.WIDE) {
            Lane.write(high, 0, rows, block);
        }
    }

    /** The columns that no later node needs arrive as nulls. */
    private void writeNulls(int width) {
        Lane.write(1, block);
        if (width == RowCodec.VARIABLE) {
            block.putLong(0);
        }
        Lane.write(0, block);
        if (width == BlockLayout.WIDE || width == RowCodec.VARIABLE) {
            Lane.write(0, block);
        }
    }

    /** Arrow leaves the bytes of a null undefined, so they can be those of a removed value. */
    private void clearNulls(int rows) {
        for (int i = 0; i < rows; i++) {
            low[i] &= nulls[i] - 1;
            high[i] &= nulls[i] - 1;
        }
    }

    private void readDecimals(ByteBuffer data, int first, int rows) {
        for (int i = 0; i < rows; i++) {
            int at = (first + i) * BlockLayout.WIDE;
            low[i] = data.getLong(at);
            high[i] = data.getLong(at + Long.BYTES) - (low[i] >> 63);
        }
    }

    private void readInts(ByteBuffer data, int first, int rows) {
        data.asIntBuffer().get(first, ints, 0, rows);
        for (int i = 0; i < rows; i++) {
            low[i] = ints[i];
        }
    }

    private void readSmall(ByteBuffer data, int width, int first, int rows) {
        for (int i = 0; i < rows; i++) {
            low[i] =
                    switch (width) {
                        case RowCodec.BIT -> bit(data, first + i);
                        case Byte.BYTES -> data.get(first + i);
                        default -> data.getShort((first + i) * Short.BYTES);
                    };
        }
    }

    /** Omits the bytes of nulls, and copies those between them in one piece. */
    private void writeStrings(ArrowBuf data, boolean nullable, int rows) {
        int longest = computeLengths(nullable, rows);
        int length = (int) (low[rows - 1] + high[rows - 1]);
        block.putInt(length);
        block.putInt(longest);
        int start = ints[0];
        if (length < ints[rows] - start) {
            for (int i = 0; i < rows; i++) {
                if (nulls[i] != 0) {
                    block.put(data, start, ints[i] - start);
                    start = ints[i + 1];
                }
            }
        }
        block.put(data, start, ints[rows] - start);
        Lane.write(low, 0, rows, block);
        Lane.write(high, 0, rows, block);
    }

    /** Computes the offsets and lengths of strings, and returns the greatest length. */
    private int computeLengths(boolean nullable, int rows) {
        int end = 0;
        int longest = 0;
        for (int i = 0; i < rows; i++) {
            int length = nullable && nulls[i] != 0 ? 0 : ints[i + 1] - ints[i];
            low[i] = end;
            high[i] = length;
            end += length;
            longest = Math.max(longest, length);
        }
        return longest;
    }
}
