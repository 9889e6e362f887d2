package io.runink.step.gather.join;

import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepOutput;
import io.runink.spill.RowCursor;
import io.runink.spill.RowFile;
import io.runink.step.gather.block.BlockInput;
import io.runink.step.gather.block.BlockStore;
import io.runink.step.gather.block.BlockWriter;
import java.io.IOException;
import java.util.List;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * Performs a hash join if the second input (the build side) fits in memory, and otherwise a
 * sort-merge join on disk. Rows of the first input (the probe side) are queued until the second has
 * ended.
 */
public final class JoinStep implements RowStep {

    /** The size of the row number that prefixes each stored row of the second input. */
    static final int NUMBER_BYTES = 8;

    private final StepContext context;
    private final JoinKind kind;
    private final JoinColumns columns;
    private final BlockStore store;
    private final BlockInput second;
    private final BlockWriter first;

    /** The rows of the first input that arrive before the end of the second. */
    private final BlockInput early;

    private final RowFile waiting;

    /** Not null once the second input has exceeded the store. */
    private @Nullable SortMergeJoin merge;

    /** The join algorithm, chosen when the second input ends. */
    private @Nullable JoinStrategy matching;

    private boolean firstEnded;

    public JoinStep(
            StepContext context, JoinKind kind, List<String> firstKey, List<String> secondKey) {
        this.context = context;
        this.kind = kind;
        columns = JoinColumns.of(context, kind, firstKey, secondKey);
        store =
                new BlockStore(
                        columns.second(),
                        context.memoryBytes() - SortMergeJoin.secondBytes(context));
        waiting = new RowFile(context.spill());
        first = new BlockWriter(columns.first(), context.memoryBytes());
        early = new BlockInput(context, columns.first(), waiting::add);
        second = new BlockInput(context, columns.second(), this::collect);
    }

    @Override
    public void accept(int input, VectorSchemaRoot rows, StepOutput output) throws IOException {
        JoinStrategy with = matching;
        try (rows) {
            if (input == 1) {
                second.add(rows);
            } else if (with == null) {
                early.add(rows);
            } else {
                first.write(rows, (block, at, length) -> with.first(block, at, length, output));
            }
        }
    }

    private void collect(byte[] block, int offset, int length) throws IOException {
        if (merge == null) {
            if (store.add(block, offset)) {
                return;
            }
            merge = new SortMergeJoin(context, kind, columns);
            merge.second(store);
            store.close();
        }
        merge.second(block, offset, length);
    }

    @Override
    public void end(int input, StepOutput output) throws IOException {
        if (input == 0) {
            firstEnded = true;
        } else {
            second.flush();
            early.flush();
            matching = merge == null ? new HashJoin(context, kind, columns, store) : merge;
            try (waiting;
                    RowCursor blocks = waiting.read(0, waiting.position())) {
                while (blocks.next()) {
                    matching.first(blocks.bytes(), blocks.row(), blocks.rowLength(), output);
                }
            }
        }
        if (firstEnded && matching != null) {
            matching.end(output);
        }
    }

    @Override
    public void close() {
        store.close();
        second.close();
        early.close();
        waiting.close();
        JoinStrategy started = matching == null ? merge : matching;
        if (started != null) {
            started.close();
        }
    }
}
