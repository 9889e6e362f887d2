package io.runink.step.gather.block;

import io.runink.spi.step.StepContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Converts an input to blocks. It combines small batches, because each block has a fixed cost. */
public final class BlockInput implements AutoCloseable {

    private final BlockWriter writer;
    private final BlockWindow window;
    private final GatheredBatches combined;
    private final BlockWriter.Sink sink;
    private final int smallRows;
    private final int smallBytes;

    /**
     * Whether a batch has arrived. The first is never combined, because it is often the only one.
     */
    private boolean started;

    public BlockInput(StepContext context, BlockLayout layout, BlockWriter.Sink sink) {
        this.sink = sink;
        writer = new BlockWriter(layout, context.memoryBytes());
        window = new BlockWindow(layout);
        combined = GatheredBatches.input(context, layout);
        smallRows = layout.blockRows() / 8;
        smallBytes = BlockLayout.blockBytes(context.memoryBytes()) / 4;
    }

    /** Adds a batch, which the caller still owns afterward. */
    public void add(VectorSchemaRoot batch) throws IOException {
        if (started
                && batch.getRowCount() <= smallRows
                && batch.getFieldVectors().stream().mapToLong(FieldVector::getBufferSize).sum()
                        < smallBytes) {
            // The writer is not reentrant, and combining can use it again.
            List<byte[]> blocks = new ArrayList<>();
            writer.write(
                    batch,
                    (bytes, offset, length) ->
                            blocks.add(Arrays.copyOfRange(bytes, offset, offset + length)));
            for (byte[] block : blocks) {
                combined.addBlock(window, 1, window.load(block, 0, block.length), this::write);
            }
        } else {
            flush();
            writer.write(batch, sink);
        }
        started = true;
    }

    /** Passes on the rows that wait to be combined. */
    public void flush() throws IOException {
        combined.flush(this::write);
    }

    private void write(VectorSchemaRoot batch) throws IOException {
        try (batch) {
            writer.write(batch, sink);
        }
    }

    @Override
    public void close() {
        combined.close();
        window.close();
    }
}
