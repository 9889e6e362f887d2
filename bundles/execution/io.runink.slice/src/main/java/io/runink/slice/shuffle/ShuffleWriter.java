package io.runink.slice.shuffle;

import io.runink.api.origin.RowPosition;
import io.runink.api.slice.ShuffleWork;
import io.runink.slice.pipeline.Stage;
import io.runink.spi.engine.RecordFile;
import io.runink.spi.step.StepRows;
import io.runink.spill.RowBytes;
import io.runink.spill.RowCodec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * Writes rows for the parts of the next stage. Rows are grouped in blocks, because an engine moves
 * a few large records much faster than many small ones. A block's key identifies its origin, so
 * that each part receives its rows in their original order.
 */
final class ShuffleWriter implements AutoCloseable {

    /** The size limit of a block, unless a single row is larger. */
    private static final int BLOCK_BYTES_MAX = 256 << 10;

    /** The limit on the total size of unwritten blocks. */
    private static final int OPEN_BYTES_MAX = 16 << 20;

    private final RecordFile file;
    private final int input;
    private final int from;
    private final RowCodec codec;
    private final RowSplit split;
    private final @Nullable Watermarks marks;
    private final @Nullable RowBytes[] blocks;
    private long row;
    private int written;
    private int openBytes;

    /**
     * Creates a writer.
     *
     * @param input the index of the step input that receives the rows
     * @param from the index of the file or task that the rows come from
     * @param marks the watermarks to insert, or null
     * @param parts the number of parts in the next stage
     */
    ShuffleWriter(
            RecordFile file,
            int input,
            int from,
            RowCodec codec,
            RowSplit split,
            @Nullable Watermarks marks,
            int parts) {
        this.file = file;
        this.input = input;
        this.from = from;
        this.codec = codec;
        this.split = split;
        this.marks = marks;
        this.blocks = new @Nullable RowBytes[parts];
    }

    /**
     * Creates a stage that partitions a step's output by original position.
     *
     * @param task the number of the task that emits the rows
     */
    static Stage stage(OutputStream file, int task, KeyedStep step, ShuffleWork work)
            throws IOException {
        int files = work.inputs().getFirst().size();
        ShuffleWriter writer =
                new ShuffleWriter(
                        new RecordFile(file),
                        0,
                        task,
                        new RowCodec(StepRows.schema(step.output()).getFields()),
                        RowSplit.byPlace(step.placeColumn(), files, work.parts()),
                        null,
                        work.parts());
        return new Stage() {
            @Override
            public void accept(VectorSchemaRoot batch) throws IOException {
                try (batch) {
                    writer.write(batch.getFieldVectors(), batch.getRowCount());
                }
            }

            @Override
            public void end() throws IOException {
                writer.close();
            }
        };
    }

    /** Writes rows, whose columns must match the codec. */
    void write(List<FieldVector> columns, int rows) throws IOException {
        codec.bind(columns);
        split.bind(columns);
        if (marks != null) {
            marks.bind(columns);
        }
        for (int at = 0; at < rows; at++) {
            int part = split.part(at, RowPosition.of(from, row++));
            RowBytes block = blocks[part];
            if (block == null) {
                block = new RowBytes();
                blocks[part] = block;
            }
            int before = block.length();
            if (marks != null) {
                marks.before(at, part, block);
            }
            codec.write(at, block);
            openBytes += block.length() - before;
            if (block.length() >= BLOCK_BYTES_MAX) {
                flush(part);
            }
            if (openBytes >= OPEN_BYTES_MAX) {
                flush();
            }
        }
    }

    private void flush() throws IOException {
        for (int part = 0; part < blocks.length; part++) {
            flush(part);
        }
    }

    private void flush(int part) throws IOException {
        RowBytes block = blocks[part];
        if (block == null) {
            return;
        }
        file.add(part, key(input, from, written++), Arrays.copyOf(block.array(), block.length()));
        openBytes -= block.length();
        blocks[part] = null;
    }

    /**
     * Builds a block's key. The last input sorts first, because steps use it for lookups and would
     * have to buffer rows of earlier inputs that arrive before it.
     */
    private static byte[] key(int input, int from, int number) {
        return ByteBuffer.allocate(9).put((byte) ~input).putInt(from).putInt(number).array();
    }

    /** Returns the index of the input that a block belongs to. */
    static int input(byte[] key) {
        return ~key[0] & 0xFF;
    }

    /** Writes the remaining blocks. */
    @Override
    public void close() throws IOException {
        try (file) {
            flush();
        }
    }
}
