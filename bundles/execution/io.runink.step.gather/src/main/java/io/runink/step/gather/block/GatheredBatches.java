package io.runink.step.gather.block;

import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepRows;
import io.runink.spill.BatchBuilder;
import java.io.IOException;
import java.util.Arrays;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BaseFixedWidthVector;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Builds batches from rows of blocks. Output batches end exactly where those of {@link
 * BatchBuilder} do, because the bytes of a Parquet file depend on that.
 */
public final class GatheredBatches implements AutoCloseable {

    /** Takes ownership of a batch. */
    public interface Sink {
        void accept(VectorSchemaRoot batch) throws IOException;
    }

    /**
     * The source of some columns.
     *
     * @param places the index in the batch for each column of the blocks, or -1 to skip it
     * @param rows a row of the blocks for each row to add
     */
    public record Part(Blocks blocks, int[] places, int[] rows) {}

    private final Schema schema;
    private final BufferAllocator allocator;
    private final int rowsMax;
    private final int bytesMax;
    private final boolean allColumns;
    private final VectorWriter writer = new VectorWriter();
    private final long[] sizes = new long[Blocks.CACHED_ROWS];
    private final long[] partSizes = new long[Blocks.CACHED_ROWS];

    /** The size of the previous batch's columns, which the next one probably has too. */
    private final int[] expectedBytes;

    private int expectedRows;
    private @Nullable VectorSchemaRoot batch;
    private int rows;
    private long bytes;

    private GatheredBatches(
            Schema schema,
            BufferAllocator allocator,
            int rowsMax,
            int bytesMax,
            boolean allColumns) {
        this.rowsMax = rowsMax;
        this.schema = schema;
        this.allocator = allocator;
        this.bytesMax = bytesMax;
        this.allColumns = allColumns;
        this.expectedBytes = new int[schema.getFields().size()];
    }

    /** Returns a builder for the output of a step. */
    public static GatheredBatches output(StepContext context) {
        return new GatheredBatches(
                StepRows.schema(context.output()),
                context.allocator(),
                BatchBuilder.ROWS_MAX,
                BatchBuilder.BYTES_MAX,
                false);
    }

    /**
     * Returns a builder for batches that have the stored columns of an input, and fit in a block.
     */
    public static GatheredBatches input(StepContext context, BlockLayout layout) {
        return input(context, layout, BlockLayout.blockBytes(context.memoryBytes()));
    }

    static GatheredBatches input(StepContext context, BlockLayout layout, int bytes) {
        return new GatheredBatches(
                layout.schema(), context.allocator(), layout.blockRows(), bytes, true);
    }

    /** Adds up to {@link Blocks#CACHED_ROWS} rows. Columns that no part supplies are null. */
    public void add(int count, Sink sink, Part... parts) throws IOException {
        if (count == 0) {
            return;
        }
        Arrays.fill(sizes, 0, count, 0);
        for (Part part : parts) {
            Selection all = Selection.of(part.rows, 0, count);
            addSizes(part.blocks.emittedBytes, all);
            if (allColumns && !part.blocks.otherBytes.zero()) {
                addSizes(part.blocks.otherBytes, all);
            }
        }
        int from = 0;
        while (from < count) {
            int to = reserve(from, Math.min(count, from + rowsMax - rows));
            VectorSchemaRoot into = batch == null ? allocate(to - from) : batch;
            for (Part part : parts) {
                append(part, Selection.of(part.rows, from, to), into);
            }
            rows += to - from;
            if (rows == rowsMax || bytes >= bytesMax) {
                flush(sink);
            }
            from = to;
        }
    }

    /** Adds all rows and stored columns of a block. */
    public void addBlock(Blocks blocks, int block, int count, Sink sink) throws IOException {
        Part part =
                new Part(blocks, blocks.layout.identity(), new int[Math.min(count, sizes.length)]);
        for (int from = 0; from < count; from += sizes.length) {
            int first = Blocks.first(block) + from;
            Arrays.setAll(part.rows, it -> first + it);
            add(Math.min(sizes.length, count - from), sink, part);
        }
    }

    private void addSizes(Lane lane, Selection selected) {
        lane.gather(selected, partSizes);
        for (int i = 0; i < selected.count(); i++) {
            sizes[i] += partSizes[i];
        }
    }

    /** Counts rows until the batch has reached its size, and returns their end. */
    private int reserve(int from, int limit) {
        int to = from;
        while (to < limit && bytes < bytesMax) {
            bytes += sizes[to++];
        }
        return to;
    }

    private VectorSchemaRoot allocate(int needed) {
        VectorSchemaRoot created = VectorSchemaRoot.create(schema, allocator);
        batch = created;
        int capacity = Math.max(needed, expectedRows);
        for (int i = 0; i < expectedBytes.length; i++) {
            if (created.getVector(i) instanceof BaseVariableWidthVector strings) {
                strings.allocateNew(Math.max(expectedBytes[i], Long.BYTES), capacity);
            } else {
                ((BaseFixedWidthVector) created.getVector(i)).allocateNew(capacity);
            }
        }
        return created;
    }

    private void append(Part part, Selection selected, VectorSchemaRoot into) {
        for (int column : part.blocks.layout.stored()) {
            int place = part.places[column];
            if (place >= 0) {
                writer.append(part.blocks.columns[column], selected, into.getVector(place), rows);
            }
        }
    }

    /** Passes on the rows that do not fill a batch. */
    public void flush(Sink sink) throws IOException {
        VectorSchemaRoot full = batch;
        if (full == null) {
            return;
        }
        full.setRowCount(rows);
        for (int i = 0; i < expectedBytes.length; i++) {
            if (full.getVector(i) instanceof BaseVariableWidthVector strings) {
                expectedBytes[i] = Math.min(strings.sizeOfValueBuffer(), bytesMax);
            }
        }
        expectedRows = rows;
        batch = null;
        rows = 0;
        bytes = 0;
        sink.accept(full);
    }

    @Override
    public void close() {
        if (batch != null) {
            batch.close();
            batch = null;
        }
    }
}
