package io.runink.step.gather;

import io.runink.api.contract.Contract;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepOutput;
import io.runink.spill.KeyPart;
import io.runink.step.gather.block.BlockLayout;
import io.runink.step.gather.block.BlockSort;
import io.runink.step.gather.rows.Columns;
import java.io.IOException;
import java.util.List;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Buffers all rows, then emits them in sorted order. */
final class SortStep implements RowStep {

    private final BlockSort sort;
    private final int[] places;

    SortStep(StepContext context, List<KeyPart> parts) {
        Contract input = context.inputs().getFirst();
        int[] passed = Columns.passed(input, context.output());
        places = passed;
        sort = new BlockSort(context, BlockLayout.of(input, it -> passed[it] >= 0, parts), parts);
    }

    @Override
    public void accept(int input, VectorSchemaRoot rows, StepOutput output) throws IOException {
        try (rows) {
            sort.add(rows);
        }
    }

    @Override
    public void end(int input, StepOutput output) throws IOException {
        sort.emit(places, output::emit);
    }

    @Override
    public void close() {
        sort.close();
    }
}
