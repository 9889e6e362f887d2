package io.runink.slice.shuffle;

import io.runink.api.contract.Contract;
import io.runink.slice.pipeline.Stage;
import io.runink.spi.step.StepRows;
import io.runink.spill.BatchBuilder;
import io.runink.spill.RowCodec;
import java.io.IOException;
import java.util.Arrays;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.types.pojo.Schema;

/** Converts the blocks of {@link ShuffleWriter} back to batches, for one input of a step. */
final class ShuffledRows {

    private final RowCodec codec;
    private final BatchBuilder batches;
    private final int[] places;
    private final Stage target;

    ShuffledRows(Contract contract, BufferAllocator allocator, Stage target) {
        Schema schema = StepRows.schema(contract);
        this.codec = new RowCodec(schema.getFields());
        this.batches = new BatchBuilder(schema, allocator);
        this.places = new int[codec.columns()];
        Arrays.setAll(places, it -> it);
        this.target = target;
    }

    /** Reads the rows of a block. */
    void read(byte[] block) throws IOException {
        int at = 0;
        while (at < block.length) {
            at = batches.set(codec, block, at, places);
            if (batches.endRow()) {
                target.accept(batches.take());
            }
        }
    }

    /** Signals the end of the blocks. */
    void end() throws IOException {
        if (!batches.isEmpty()) {
            target.accept(batches.take());
        }
        batches.close();
        target.end();
    }
}
