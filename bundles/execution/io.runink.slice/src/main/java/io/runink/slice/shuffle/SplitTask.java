package io.runink.slice.shuffle;

import io.runink.api.origin.RowPosition;
import io.runink.api.slice.KeySample;
import io.runink.api.slice.ShuffleWork;
import io.runink.slice.plugin.MemoryBudget;
import io.runink.slice.staging.Staging;
import io.runink.spi.engine.RecordFile;
import io.runink.spi.exchange.EdgeReader;
import io.runink.spi.exchange.Exchange;
import io.runink.spi.step.StepRows;
import io.runink.spill.RowBytes;
import io.runink.spill.RowCodec;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.TimeStampMicroTZVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Partitions the rows of one file among the parts of the next stage. */
public final class SplitTask {

    private static final int BUFFER_BYTES = 1 << 18;

    /**
     * The sample size across all files, since the node keeps these keys in a slice's heap. It gives
     * about sixteen keys per part at the maximum number of parts.
     */
    private static final int SAMPLED_KEYS = 1 << 15;

    /** The sample size per file, which balances parts to within about a sixteenth. */
    private static final int FILE_KEYS_MAX = 256;

    /** Long keys are truncated, since a prefix is sufficient. */
    private static final int SAMPLED_BYTES_MAX = 256;

    private final ShuffleWork work;
    private final Exchange exchange;
    private final Staging staging;
    private final KeyedStep step;
    private final int input;
    private final int file;

    /**
     * Creates a task.
     *
     * @param task the index of its file, counted across all inputs
     */
    public SplitTask(ShuffleWork work, int task, Exchange exchange, Staging staging) {
        this.staging = staging;
        this.work = work;
        this.exchange = exchange;
        this.step = KeyedStep.of(work.claim().dag(), work.node());
        int of = 0;
        int number = task;
        while (number >= work.inputs().get(of).size()) {
            number -= work.inputs().get(of++).size();
        }
        this.input = of;
        this.file = number;
    }

    /** Writes the partitioned rows and returns the name of their file. */
    public String run() throws IOException {
        Path records = Path.of(work.folder(), input + "-" + file + "-rows-" + UUID.randomUUID());
        try (BufferAllocator allocator = allocator();
                EdgeReader reader = reader(allocator);
                BigIntVector more = new BigIntVector("", allocator);
                Watermarks marks = marks(allocator);
                ShuffleWriter writer =
                        new ShuffleWriter(
                                new RecordFile(staging.create(records)),
                                input,
                                file,
                                new RowCodec(StepRows.schema(step.inputs().get(input)).getFields()),
                                step.split(input, work),
                                marks,
                                work.parts())) {
            long row = 0;
            while (reader.next()) {
                VectorSchemaRoot rows = reader.rows();
                writer.write(columns(rows, more, row), rows.getRowCount());
                row += rows.getRowCount();
            }
        }
        return records.toString();
    }

    /** Returns the target sample size per file. A sample is always less than twice this size. */
    static int sampled(int files) {
        return Math.clamp(SAMPLED_KEYS / files, 2, FILE_KEYS_MAX);
    }

    /** Samples keys at regular row intervals. */
    public KeySample sample() throws IOException {
        int wanted = sampled(work.inputs().stream().mapToInt(List::size).sum());
        RangeKey key = step.rangeKey(input);
        RowBytes bytes = new RowBytes();
        List<byte[]> keys = new ArrayList<>();
        long apart = 1;
        long row = 0;
        long latest = Long.MIN_VALUE;
        try (BufferAllocator allocator = allocator();
                EdgeReader reader = reader(allocator)) {
            while (reader.next()) {
                VectorSchemaRoot rows = reader.rows();
                key.bind(rows.getFieldVectors());
                latest = latest(rows, latest);
                for (int at = 0; at < rows.getRowCount(); at++, row++) {
                    if (row % apart != 0) {
                        continue;
                    }
                    key.write(at, RowPosition.of(file, row), bytes);
                    int length = Math.min(bytes.length(), SAMPLED_BYTES_MAX);
                    keys.add(Arrays.copyOf(bytes.array(), length));
                    if (keys.size() == 2 * wanted) {
                        // Keep every second key.
                        List<byte[]> all = keys;
                        keys =
                                IntStream.range(0, wanted)
                                        .mapToObj(it -> all.get(2 * it))
                                        .collect(Collectors.toCollection(ArrayList::new));
                        apart *= 2;
                    }
                }
            }
        }
        return new KeySample(keys, apart, latest);
    }

    private BufferAllocator allocator() {
        return new RootAllocator(MemoryBudget.allocatorBytes(work.claim()));
    }

    private EdgeReader reader(BufferAllocator allocator) throws IOException {
        Path path = Path.of(work.inputs().get(input).get(file));
        return exchange.reader(
                new BufferedInputStream(staging.open(path), BUFFER_BYTES), allocator);
    }

    private @Nullable Watermarks marks(BufferAllocator allocator) {
        return step.marked()
                ? new Watermarks(
                        StepRows.schema(step.inputs().getFirst()),
                        step.timeColumn(),
                        work.parts(),
                        work.latest().get(file),
                        allocator)
                : null;
    }

    /** Returns a batch's columns, plus a position or all-null mark column if the step needs one. */
    private List<FieldVector> columns(VectorSchemaRoot rows, BigIntVector more, long first) {
        List<FieldVector> columns = new ArrayList<>(rows.getFieldVectors());
        if (!step.placed() && !step.marked()) {
            return columns;
        }
        more.allocateNew(rows.getRowCount());
        for (int row = 0; step.placed() && row < rows.getRowCount(); row++) {
            more.set(row, RowPosition.of(file, first + row));
        }
        more.setValueCount(rows.getRowCount());
        columns.add(StepRows.columns(rows), more);
        return columns;
    }

    /** Returns the maximum of a batch's event times and the given time. */
    private long latest(VectorSchemaRoot rows, long before) {
        long latest = before;
        if (step.marked()) {
            TimeStampMicroTZVector times =
                    (TimeStampMicroTZVector) rows.getVector(step.timeColumn());
            for (int row = 0; row < rows.getRowCount(); row++) {
                latest = times.isNull(row) ? latest : Math.max(latest, times.get(row));
            }
        }
        return latest;
    }
}
