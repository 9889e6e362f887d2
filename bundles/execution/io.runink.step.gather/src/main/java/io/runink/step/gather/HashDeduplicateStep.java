package io.runink.step.gather;

import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepOutput;
import io.runink.spill.KeyEncoder;
import io.runink.spill.KeyPart;
import io.runink.spill.RowBytes;
import io.runink.spill.SpilledKeySet;
import io.runink.step.gather.rows.RowFilter;
import java.io.IOException;
import java.util.List;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Deduplicates a stream of rows by keeping the first of each key. The key set spills to disk. */
final class HashDeduplicateStep implements RowStep {

    private final KeyEncoder encoder;
    private final RowFilter passed;
    private final SpilledKeySet keys;
    private final RowBytes key = new RowBytes();

    HashDeduplicateStep(StepContext context, List<KeyPart> parts) {
        encoder = new KeyEncoder(parts);
        passed = new RowFilter(context);
        keys = new SpilledKeySet(context.memoryBytes(), context.spill());
    }

    @Override
    public void accept(int input, VectorSchemaRoot rows, StepOutput output) throws IOException {
        boolean[] marked = new boolean[rows.getRowCount()];
        int marks = 0;
        encoder.bind(rows.getFieldVectors());
        for (int from = 0; from < marked.length; from += SpilledKeySet.NOTED_MAX) {
            int first = from;
            for (int row = from; row < marked.length && !keys.full(); row++) {
                key.clear();
                encoder.write(row, key);
                keys.note(key, true);
            }
            keys.settle(known -> marked[first + known] = true);
        }
        for (int row = 0; row < marked.length; row++) {
            if (marked[row]) {
                marks++;
                output.filtered(rows, row);
            }
        }
        passed.emit(rows, marked, marks, output);
    }

    @Override
    public void end(int input, StepOutput output) {
        // Nothing is buffered.
    }

    @Override
    public void close() {
        keys.close();
    }
}
