package io.runink.step.gather.join;

import io.runink.spi.step.StepContext;
import io.runink.spill.KeyEncoder;
import io.runink.spill.KeyPart;
import io.runink.spill.RowBytes;
import io.runink.spill.RowCodec;
import io.runink.step.gather.block.BlockLayout;
import io.runink.step.gather.block.BlockWindow;
import io.runink.step.gather.block.Blocks;
import io.runink.step.gather.block.GatheredBatches;
import java.io.IOException;
import java.util.List;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Converts the blocks of one input to the encoded rows that a sort-merge join needs. */
final class EncodedRows implements AutoCloseable {

    /** Receives a key, and a row that is prefixed by its number. */
    interface Sink {
        void accept(RowBytes key, boolean hasNull, RowBytes row);
    }

    private final BlockWindow window;
    private final GatheredBatches batches;

    private final KeyEncoder encoder;
    private final RowCodec codec;
    private long number;

    EncodedRows(StepContext context, BlockLayout layout, List<KeyPart> key, RowCodec codec) {
        this.window = new BlockWindow(layout);
        this.batches = GatheredBatches.input(context, layout);
        this.encoder = new KeyEncoder(key);
        this.codec = codec;
    }

    void convert(byte[] block, int offset, int length, Sink sink) throws IOException {
        convert(window, 1, window.load(block, offset, length), sink);
    }

    void convert(Blocks blocks, int block, int rows, Sink sink) throws IOException {
        batches.addBlock(blocks, block, rows, it -> encode(it, sink));
        batches.flush(it -> encode(it, sink));
    }

    private void encode(VectorSchemaRoot batch, Sink sink) {
        RowBytes key = new RowBytes();
        RowBytes row = new RowBytes();
        try (batch) {
            codec.bind(batch.getFieldVectors());
            encoder.bind(batch.getFieldVectors());
            for (int i = 0; i < batch.getRowCount(); i++) {
                key.clear();
                row.clear();
                row.putBigEndian(number++);
                codec.write(i, row);
                sink.accept(key, !encoder.write(i, key), row);
            }
        }
    }

    @Override
    public void close() {
        batches.close();
        window.close();
    }
}
