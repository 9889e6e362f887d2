package io.runink.step.gather.block;

import io.runink.spi.step.StepContext;
import io.runink.spill.KeyPart;
import io.runink.spill.RowFile;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * A stable sort of batches within a memory limit. Rows that do not fit are written to scratch space
 * as sorted runs, which are merged, in several passes if necessary.
 */
public final class BlockSort implements AutoCloseable {

    /** The limit for the blocks of a merge, which are read through the heap. */
    private static final long MERGE_BYTES_MAX = 16 << 20;

    /** Each run also has a read buffer of 64 KiB. */
    private static final int MERGED_RUNS_MAX = 256;

    /** Shorter runs take little more time to write than a thread takes to start. */
    private static final long OVERLAPPED_BYTES_MIN = 256 << 10;

    /**
     * The first run of a sort that has at least twice this memory. In a run of gigabytes, a row
     * costs more than sorting it in a short run and merging it.
     */
    private static final long FIRST_RUN_BYTES = 384L << 20;

    /** The number of later runs that would fill the memory of such a sort. */
    private static final int RUNS_IN_MEMORY = 16;

    /** Whether it has enough memory to keep short runs in it. */
    private final boolean retains;

    private final OverflowFile firstPass;
    private final StepContext context;
    private final BlockLayout layout;
    private final List<KeyPart> key;
    private final BlockInput input;
    private BlockStore store;
    private RowFile file;

    private final Deque<Run> runs = new ArrayDeque<>();
    private int largestBlock;

    /** While it writes a run, no other thread uses the file or the list of runs. */
    private final BackgroundWriter background = new BackgroundWriter();

    /** A sorted range of the file, and the memory for reading it. */
    record Run(long from, long to, int largestBlock) {}

    /** A source of rows in key order. */
    private interface Sorted {
        void copyTo(RunMerge.Sink sink) throws IOException;
    }

    public BlockSort(StepContext context, BlockLayout layout, List<KeyPart> key) {
        this(context, layout, key, FIRST_RUN_BYTES);
    }

    BlockSort(StepContext context, BlockLayout layout, List<KeyPart> key, long firstRunBytes) {
        this.context = context;
        this.layout = layout;
        this.key = key;

        long memory = context.memoryBytes();
        retains = memory >= 2 * firstRunBytes;
        store = new BlockStore(layout, retains ? firstRunBytes : memory);
        long unsorted = Math.max(firstRunBytes, 2 * (memory / RUNS_IN_MEMORY));
        firstPass = new OverflowFile(retains ? memory - unsorted : 0, context.spill());
        file = new RowFile(() -> firstPass);
        input =
                new BlockInput(
                        context,
                        layout,
                        (bytes, offset, _) -> {
                            while (!store.add(bytes, offset)) {
                                spill();
                            }
                        });
    }

    /** Adds a batch, which the caller still owns afterward. */
    public void add(VectorSchemaRoot batch) throws IOException {
        input.add(batch);
    }

    /** Ends a run. After the first, one run is filled while the previous one is written. */
    private void spill() throws IOException {
        background.await();

        BlockStore full = store;
        boolean overlaps = context.memoryBytes() >= OVERLAPPED_BYTES_MIN;
        // Runs on disk are long, because a second merge pass would double the scratch space.
        int shares = retains && !firstPass.spilled() ? RUNS_IN_MEMORY : overlaps ? 2 : 1;
        store = new BlockStore(layout, context.memoryBytes() / shares);
        if (overlaps && !runs.isEmpty()) {
            background.start(() -> writeAndClose(full));
        } else {
            writeAndClose(full);
        }
    }

    private void writeAndClose(BlockStore full) throws IOException {
        try (full) {
            writeRun(sink -> sort(full, sink));
        }
    }

    private void sort(BlockStore store, RunMerge.Sink sink) throws IOException {
        int[] rows = new int[Blocks.CACHED_ROWS];
        try (SortedRows sorted = new SortedRows(store, key)) {
            for (int from = 0; from < store.rows(); from += rows.length) {
                int count = Math.min(rows.length, store.rows() - from);
                sorted.read(from, count, rows);
                store.prefetch(rows, count);
                sink.accept(store, rows, count);
            }
        }
    }

    private void writeRun(Sorted sorted) throws IOException {
        long from = file.position();
        largestBlock = 0;
        // A run has half of the memory, so a merge must fit the blocks of twice as many.
        int blockBytes = BlockLayout.blockBytes(context.memoryBytes()) / 2;
        BlockWriter blocks = new BlockWriter(layout, context.memoryBytes());
        gather(
                sorted,
                GatheredBatches.input(context, layout, blockBytes),
                layout.identity(),
                batch -> {
                    try (batch) {
                        blocks.write(batch, this::writeBlock);
                    }
                });
        runs.add(new Run(from, file.position(), largestBlock));
    }

    private void writeBlock(byte[] bytes, int offset, int length) {
        largestBlock = Math.max(largestBlock, length);
        file.add(bytes, offset, length);
    }

    private static void gather(
            Sorted sorted, GatheredBatches batches, int[] places, GatheredBatches.Sink sink)
            throws IOException {
        try (batches) {
            sorted.copyTo((blocks, rows, count) ->
                    batches.add(count, sink, new GatheredBatches.Part(blocks, places, rows)));
            batches.flush(sink);
        }
    }

    /**
     * Ends the input, and emits all rows.
     *
     * @param places the output index of each input column, or -1
     */
    public void emit(int[] places, GatheredBatches.Sink output) throws IOException {
        input.flush();
        background.await();
        Sorted sorted = sink -> sort(store, sink);
        if (!runs.isEmpty()) {
            spill();
            background.await();
            List<List<Run>> groups = takeGroups();
            while (groups.size() > 1) {
                try (RowFile from = file) {
                    file = new RowFile(context.spill());
                    for (List<Run> group : groups) {
                        writeRun(merged(from, group));
                    }
                }
                groups = takeGroups();
            }
            sorted = merged(file, groups.getFirst());
        }
        gather(sorted, GatheredBatches.output(context), places, output);
    }

    /**
     * Groups the runs that can be merged at once. They are adjacent, which keeps the sort stable.
     */
    private List<List<Run>> takeGroups() {
        List<List<Run>> groups = new ArrayList<>();
        while (!runs.isEmpty()) {
            List<Run> group = new ArrayList<>();
            long room = Math.min(context.memoryBytes() / 2, MERGE_BYTES_MAX);
            while (!runs.isEmpty()
                    && group.size() < MERGED_RUNS_MAX
                    && (group.size() < 2 || runs.getFirst().largestBlock <= room)) {
                room -= runs.getFirst().largestBlock;
                group.add(runs.removeFirst());
            }
            groups.add(group);
        }
        return groups;
    }

    private Sorted merged(RowFile from, List<Run> group) {
        return sink -> {
            try (RunMerge merge = new RunMerge(layout, key)) {
                merge.merge(from, group, sink);
            }
        };
    }

    @Override
    public void close() {
        background.close();
        input.close();
        store.close();
        file.close();
    }
}
