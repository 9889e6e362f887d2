package io.runink.slice.command;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.error.RuninkException;
import io.runink.slice.batch.VectorRows;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.deadletter.Violation;
import io.runink.slice.error.SliceError;
import io.runink.spi.spill.Spill;
import io.runink.spi.step.StepRows;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * Reads the responses of a {@code python} step's function, and joins them by position with the
 * columns and origins that {@link PythonInput} retained. The process runs user code, so it is not
 * trusted to account for the rows.
 */
public final class PythonOutput implements CommandOutput.Rows {

    /** The script sends at most 1000 characters. */
    private static final int STRING_BYTES_MAX = 4_000;

    private final String node;
    private final Contract contract;
    private final PythonInput input;
    private final DataInputStream frames;
    private final ArrowOutput results;
    private final Rejector rejector;
    private final BufferAllocator allocator;
    private boolean inResults;

    /** The rows of the current batch that were not rejected; null once all have a result. */
    private @Nullable VectorSchemaRoot waiting;

    private int answered;

    /**
     * Creates a reader.
     *
     * @param contract the step's output contract
     * @param origin the origin of the rows of a step with {@code whole=true}
     * @param rejector the rejector of the step's input rows
     */
    public PythonOutput(
            Contract contract,
            PythonInput input,
            InputStream stream,
            RowOrigin origin,
            Rejector rejector,
            Spill spill,
            BufferAllocator allocator) {
        this.node = origin.node();
        this.contract = contract;
        this.input = input;
        this.frames = new DataInputStream(new BufferedInputStream(stream));
        this.results =
                new ArrowOutput(node, contract, input.returned(), frames, origin, spill, allocator);
        this.rejector = rejector;
        this.allocator = allocator;
    }

    @Override
    public @Nullable VectorSchemaRoot next() throws IOException {
        while (true) {
            VectorSchemaRoot rows = inResults ? results.nextOfStream() : null;
            if (rows != null) {
                return input.step().whole() ? rows : joined(rows);
            }
            inResults = false;
            switch (frames.readByte()) {
                case 'B' -> begin();
                case 'R' -> inResults = true;
                case 'F' -> throw failure(string(), string());
                case 'E' -> {
                    if (waiting != null || input.poll() != null) {
                        throw unexpected("too few rows");
                    }
                    frames.close();
                    return null;
                }
                default -> throw unexpected("an invalid response");
            }
        }
    }

    /** Starts the response to the next batch by rejecting the rows that raised exceptions. */
    private void begin() throws IOException {
        VectorSchemaRoot batch = waiting == null ? input.poll() : null;
        if (batch == null) {
            throw unexpected("a response without a request");
        }
        BitSet kept = new BitSet();
        kept.set(0, batch.getRowCount());
        for (int count = frames.readInt(); count > 0; count--) {
            int row = frames.readInt();
            if (row < 0 || !kept.get(row)) {
                throw unexpected("a rejection of an unknown row");
            }
            kept.clear(row);
            String expected = "no exception, but got " + string();
            rejector.reject(batch, row, List.of(Violation.of(node + ".exception", "", expected)));
            if (rejector.full()) {
                rejector.flush();
            }
        }
        answered = 0;
        if (kept.cardinality() == batch.getRowCount()) {
            waiting = batch;
        } else {
            try (batch) {
                waiting = kept.isEmpty() ? null : only(kept, batch);
            }
        }
    }

    private VectorSchemaRoot only(BitSet kept, VectorSchemaRoot batch) {
        int[] rows = kept.stream().toArray();
        VectorSchemaRoot copy = VectorSchemaRoot.create(batch.getSchema(), allocator);
        for (int column = 0; column < batch.getFieldVectors().size(); column++) {
            FieldVector from = batch.getVector(column);
            FieldVector to = copy.getVector(column);
            to.setInitialCapacity(rows.length);
            to.allocateNew();
            for (int i = 0; i < rows.length; i++) {
                to.copyFromSafe(rows[i], i, from);
            }
        }
        copy.setRowCount(rows.length);
        return copy;
    }

    private VectorSchemaRoot joined(VectorSchemaRoot result) {
        int rows = result.getRowCount();
        VectorSchemaRoot batch = waiting;
        if (batch == null || rows > batch.getRowCount() - answered) {
            result.close();
            throw unexpected("too many rows");
        }
        List<FieldVector> columns = new ArrayList<>();
        for (Field field : contract.fields()) {
            columns.add(
                    input.bypassing().contains(field.name())
                            ? retained(batch.getVector(field.name()), rows)
                            : result.getVector(field.name()));
        }
        columns.add(retained(StepRows.lines(batch), rows));
        columns.add(retained(StepRows.sources(batch), rows));
        StepRows.lines(result).close();
        StepRows.sources(result).close();
        answered += rows;
        if (answered == batch.getRowCount()) {
            batch.close();
            waiting = null;
        }
        return VectorRows.batch(columns, rows);
    }

    private FieldVector retained(FieldVector column, int rows) {
        return PythonInput.shared(column, answered, rows, allocator);
    }

    private String string() throws IOException {
        int length = frames.readInt();
        if (length < 0 || length > STRING_BYTES_MAX) {
            throw unexpected("an invalid response");
        }
        byte[] bytes = new byte[length];
        frames.readFully(bytes);
        return new String(bytes, StandardCharsets.UTF_8).replaceAll("\\p{Cc}", " ");
    }

    private RuninkException failure(String problem, String remedy) {
        return SliceError.PYTHON.exception(
                "function '%s' of step '%s' failed: %s"
                        .formatted(input.step().function(), node, problem),
                remedy);
    }

    private RuninkException unexpected(String found) {
        return CommandOutput.unfit(node, found, "one result for each input row");
    }
}
