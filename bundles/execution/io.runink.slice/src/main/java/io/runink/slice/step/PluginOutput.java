package io.runink.slice.step;

import io.runink.api.contract.Contract;
import io.runink.api.error.RuninkException;
import io.runink.slice.batch.TextRows;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.deadletter.Violation;
import io.runink.slice.error.SliceError;
import io.runink.slice.routing.NodeOutput;
import io.runink.spi.contract.ValueRanges;
import io.runink.spi.step.StepOutput;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.util.List;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** Receives a plugin step's output and verifies that it matches the step's contract. */
final class PluginOutput implements StepOutput {

    private final String node;
    private final Schema schema;
    private final List<Schema> inputs;
    private final List<Rejector> rejectors;
    private final int sources;
    private final NodeOutput nodeOutput;

    /** The failure of a downstream node, saved because the step may catch or wrap it. */
    private @Nullable Exception failure;

    /**
     * Creates the output.
     *
     * @param rejectors the rejectors of the inputs, in order
     * @param sources the number of nodes in the DAG, which limits a row's source index
     */
    PluginOutput(
            String node,
            Contract contract,
            List<Contract> inputs,
            List<Rejector> rejectors,
            int sources,
            NodeOutput nodeOutput) {
        this.node = node;
        this.schema = StepRows.schema(contract);
        this.inputs = inputs.stream().map(StepRows::schema).toList();
        this.rejectors = List.copyOf(rejectors);
        this.sources = sources;
        this.nodeOutput = nodeOutput;
    }

    @Override
    public void emit(VectorSchemaRoot rows) throws IOException {
        try {
            verify(rows);
            int count = rows.getRowCount();
            if (count <= TextRows.BATCH_ROWS_MAX) {
                pass(rows);
                return;
            }
            try (rows) {
                for (int from = 0; from < count; from += TextRows.BATCH_ROWS_MAX) {
                    pass(rows.slice(from, Math.min(TextRows.BATCH_ROWS_MAX, count - from)));
                }
            }
        } catch (IOException | RuntimeException e) {
            failure = e;
            throw e;
        }
    }

    private void pass(VectorSchemaRoot rows) throws IOException {
        if (rows.getRowCount() == 0) {
            rows.close();
        } else {
            nodeOutput.emit(rows);
        }
    }

    private void verify(VectorSchemaRoot rows) {
        if (!rows.getSchema().equals(schema)) {
            throw unfit("emitted different columns", "those of its contract");
        }
        int count = rows.getRowCount();
        if (rows.getFieldVectors().stream().anyMatch(it -> it.getValueCount() != count)) {
            throw unfit("emitted a column of the wrong length", count + " values");
        }
        BigIntVector lines = StepRows.lines(rows);
        IntVector origins = StepRows.sources(rows);
        if (lines.getNullCount() > 0 || origins.getNullCount() > 0) {
            withoutOrigin();
        }
        ValueRanges.outside(origins, count, 0, sources - 1L, _ -> withoutOrigin());
    }

    private void withoutOrigin() {
        throw unfit("emitted a row without an origin", "a line and a source for each row");
    }

    private RuninkException unfit(String found, String expected) {
        return SliceError.STEP_UNFIT.exception(
                "step '" + node + "' " + found + ", expected " + expected,
                "update the plugin, or report this to its author");
    }

    @Override
    public void filtered(long rows) {
        if (rows < 0) {
            throw new IllegalArgumentException("invalid number of filtered rows: " + rows);
        }
        nodeOutput.counters().filtered(rows);
    }

    @Override
    public void filtered(VectorSchemaRoot batch, int row) {
        nodeOutput.counters().filtered(batch, row);
    }

    @Override
    public void filtered(VectorSchemaRoot batch, boolean[] marked) {
        nodeOutput.counters().filtered(batch, marked);
    }

    @Override
    public void reject(
            int input, VectorSchemaRoot batch, int row, String rule, String column, String expected)
            throws IOException {
        try {
            Schema of = inputs.get(input);
            if (!batch.getSchema().equals(of)) {
                throw unfit("rejected a row with different columns", "those of its input");
            }
            Rejector rejector = rejectors.get(input);
            rejector.reject(batch, row, List.of(Violation.of(rule, column, expected)));
            if (rejector.full()) {
                rejector.flush();
            }
        } catch (IOException | RuntimeException e) {
            failure = e;
            throw e;
        }
    }

    /** Rethrows the failure of a downstream node, if there was one. */
    void rethrow() throws IOException {
        switch (failure) {
            case IOException e -> throw e;
            case RuntimeException e -> throw e;
            case null, default -> {}
        }
    }
}
