package io.runink.spill;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BaseFixedWidthVector;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Builds batches from encoded rows. The columns of a row are set from {@link RowCodec} bytes or
 * directly in the vectors, but not both ways within a batch, and then the row is ended. Columns
 * that were not set are null.
 */
public final class BatchBuilder implements AutoCloseable {

    /** Output files depend on batch boundaries, so these limits must not change. */
    public static final int ROWS_MAX = 4096;

    /** A batch is full at this size, regardless of its row count. */
    public static final int BYTES_MAX = 1 << 20;

    private final Schema schema;
    private final BufferAllocator allocator;
    private @Nullable VectorSchemaRoot batch;
    private FieldVector[] columns = new FieldVector[0];
    private final ColumnWriter[] writers;
    private final List<Chunk> chunks = new ArrayList<>();
    private int rows;
    private long bytes;

    /** Creates a builder for a schema. */
    public BatchBuilder(Schema schema, BufferAllocator allocator) {
        this.schema = schema;
        this.allocator = allocator;
        this.writers =
                schema.getFields().stream().map(ColumnWriter::new).toArray(ColumnWriter[]::new);
    }

    /** Returns the index of the current row. */
    public int row() {
        return rows;
    }

    /** Returns the batch's vectors, in schema order. */
    public FieldVector[] columns() {
        if (batch == null) {
            batch = VectorSchemaRoot.create(schema, allocator);
            columns = batch.getFieldVectors().toArray(FieldVector[]::new);
            for (int i = 0; i < columns.length; i++) {
                writers[i].allocate(columns[i]);
            }
        }
        return columns;
    }

    /**
     * Sets columns of the current row from an encoded row.
     *
     * @param places the schema index for each encoded column, or -1 to skip it; must not change
     *     afterward
     * @return the end offset of the encoded row
     */
    public int set(RowCodec codec, byte[] from, int offset, int[] places) {
        int end = codec.end(from, offset);
        set(codec, from, offset, end - offset, places);
        return end;
    }

    /** Like {@link #set(RowCodec, byte[], int, int[])}, but faster because the length is known. */
    public void set(RowCodec codec, byte[] from, int offset, int length, int[] places) {
        chunk(codec, places).add(from, offset, length);
        bytes += length;
    }

    // Identity is enough, since an equal mapping only replaces the chunk.
    @SuppressWarnings("ReferenceEquality")
    private Chunk chunk(RowCodec codec, int[] places) {
        for (int i = 0; i < chunks.size(); i++) {
            Chunk chunk = chunks.get(i);
            if (chunk.codec == codec && chunk.places == places) {
                return chunk;
            }
        }
        // A column must be written in row order, so it may belong to only one chunk.
        BitSet targets = new BitSet();
        Arrays.stream(places).filter(place -> place >= 0).forEach(targets::set);
        chunks.forEach(Chunk::flush);
        chunks.removeIf(it -> it.targets.isEmpty() || it.targets.intersects(targets));
        chunks.add(new Chunk(codec, places, targets));
        return chunks.getLast();
    }

    /** Completes the current row, and returns whether the batch is full. */
    public boolean endRow() {
        columns();
        rows++;
        return rows >= ROWS_MAX || bytes >= BYTES_MAX;
    }

    /** Returns whether there are no completed rows. */
    public boolean isEmpty() {
        return rows == 0;
    }

    /** Returns the completed rows as a batch, which the caller then owns. */
    public VectorSchemaRoot take() {
        columns();
        VectorSchemaRoot taken = batch;
        if (taken == null) {
            throw new IllegalStateException("no batch");
        }
        chunks.forEach(Chunk::flush);
        for (int i = 0; i < columns.length; i++) {
            writers[i].finish(columns[i], rows);
        }
        taken.setRowCount(rows);
        batch = null;
        rows = 0;
        bytes = 0;
        return taken;
    }

    @Override
    public void close() {
        chunks.clear();
        if (batch != null) {
            batch.close();
            batch = null;
        }
    }

    /** Encoded rows that wait to be decoded together, one column at a time. */
    private final class Chunk {

        private final RowCodec codec;
        private final int[] places;
        private final BitSet targets;
        private final RowBytes pending = new RowBytes();

        /** For each row: its offset, the offset of its next value, and its index in the batch. */
        private final int[] starts = new int[RowCodec.CHUNK_ROWS];

        private final int[] cursors = new int[RowCodec.CHUNK_ROWS];
        private final int[] indexes = new int[RowCodec.CHUNK_ROWS];
        private int size;

        Chunk(RowCodec codec, int[] places, BitSet targets) {
            this.codec = codec;
            this.places = places;
            this.targets = targets;
        }

        void add(byte[] from, int offset, int length) {
            if (size == starts.length || length > RowCodec.CHUNK_BYTES - pending.length()) {
                flush();
            }
            // A large row is decoded at once, to avoid a copy on the heap.
            boolean large = length > RowCodec.CHUNK_BYTES;
            starts[size] = large ? offset : pending.length();
            cursors[size] = starts[size] + codec.bitmapBytes();
            indexes[size++] = rows;
            if (large) {
                decode(from);
            } else {
                pending.put(from, offset, length);
            }
        }

        void flush() {
            if (size > 0) {
                decode(pending.array());
                pending.clear();
            }
        }

        private void decode(byte[] from) {
            FieldVector[] vectors = columns();
            for (int column : codec.stored()) {
                int place = places[column];
                if (place >= 0) {
                    writers[place].reserve(vectors[place], indexes[size - 1]);
                    decode(from, column, writers[place], vectors[place]);
                } else {
                    skip(from, column);
                }
            }
            size = 0;
        }

        private void decode(byte[] from, int column, ColumnWriter writer, FieldVector vector) {
            for (int i = 0; i < size; i++) {
                if (RowCodec.present(from, starts[i], column)) {
                    cursors[i] += writer.set(vector, indexes[i], from, cursors[i]);
                }
            }
        }

        private void skip(byte[] from, int column) {
            for (int i = 0; i < size; i++) {
                if (RowCodec.present(from, starts[i], column)) {
                    cursors[i] += RowCodec.length(from, cursors[i], codec.width(column));
                }
            }
        }
    }

    /** Writes to the buffers of a vector directly, for the reason given in {@link ColumnReader}. */
    private static final class ColumnWriter {

        private final int width;
        private byte[] validity = new byte[0];
        private ByteBuffer offsets = ColumnReader.EMPTY;
        private ByteBuffer data = ColumnReader.EMPTY;

        /** The rows that the buffers can hold; zero until the batch's first value is set. */
        private int capacity;

        /** For variable-length values: the rows that have an end offset, and the last offset. */
        private int ended;

        private int end;

        /** The size of the previous batch, which the next one probably has too. */
        private int expectedRows = 16;

        private int expectedBytes;

        ColumnWriter(Field column) {
            width = RowCodec.widthOf(column);
        }

        void allocate(FieldVector vector) {
            if (vector instanceof BaseVariableWidthVector values) {
                values.allocateNew(Math.max(expectedBytes, 128), expectedRows);
            } else {
                ((BaseFixedWidthVector) vector).allocateNew(expectedRows);
            }
            capacity = 0;
            ended = 0;
            end = 0;
        }

        /** Sets a value within the reserved rows, and returns its encoded length. */
        int set(FieldVector vector, int row, byte[] from, int at) {
            validity[row >>> 3] |= (byte) (1 << (row & 7));
            if (width == RowCodec.VARIABLE) {
                return 4 + append(vector, row, from, at);
            }
            if (width >= 8) {
                data.putLong(row * width, RowBytes.getLong(from, at));
                if (width == 16) {
                    data.putLong(row * 16 + 8, RowBytes.getLong(from, at + 8));
                }
            } else if (width == 4) {
                data.putInt(row * 4, RowBytes.getInt(from, at));
            } else if (width == RowCodec.BIT) {
                data.put(row >>> 3, (byte) (data.get(row >>> 3) | (from[at] << (row & 7))));
            } else {
                data.put(row * width, from, at, width);
            }
            return Math.max(1, width);
        }

        /** Ensures that the buffers include a row. */
        void reserve(FieldVector vector, int row) {
            if (row < capacity) {
                return;
            }
            while (row >= vector.getValueCapacity()) {
                if (vector instanceof BaseVariableWidthVector values) {
                    values.reallocValidityAndOffsetBuffers();
                } else {
                    vector.reAlloc();
                }
            }
            capacity = vector.getValueCapacity();
            validity = Arrays.copyOf(validity, Math.ceilDiv(capacity, 8));
            data = ColumnReader.view(vector.getDataBuffer());
            if (width == RowCodec.VARIABLE) {
                offsets = ColumnReader.view(vector.getOffsetBuffer());
            }
        }

        private int append(FieldVector vector, int row, byte[] from, int at) {
            int length = RowBytes.getInt(from, at);
            if (length > data.capacity() - end) {
                long needed = Math.max((long) end + length, 2L * data.capacity());
                ((BaseVariableWidthVector) vector).reallocDataBuffer(needed);
                data = ColumnReader.view(vector.getDataBuffer());
            }
            // The nulls since the last value are empty.
            while (ended < row) {
                offsets.putInt(4 * ++ended, end);
            }
            data.put(end, from, at + 4, length);
            end += length;
            offsets.putInt(4 * ++ended, end);
            return length;
        }

        void finish(FieldVector vector, int rows) {
            if (capacity > 0) {
                vector.getValidityBuffer().setBytes(0, validity);
                Arrays.fill(validity, (byte) 0);
            }
            if (ended > 0) {
                ((BaseVariableWidthVector) vector).setLastSet(ended - 1);
            }
            expectedRows = Math.max(16, rows);
            expectedBytes = Math.min(end, BYTES_MAX);
        }
    }
}
