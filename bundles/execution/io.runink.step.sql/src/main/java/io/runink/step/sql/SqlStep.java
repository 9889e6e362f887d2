package io.runink.step.sql;

import io.runink.api.error.RuninkException;
import io.runink.duckdb.Query;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepOutput;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Loads or streams its inputs, and emits the query's result after the last input ends. A result row
 * may derive from any number of input rows, so input and output are counted independently.
 */
final class SqlStep implements RowStep {

    /**
     * Two of DuckDB's row groups. A smaller table is cheap to load, and gives the planner
     * statistics.
     */
    private static final int LOADED_ROWS = 2 * 122_880;

    private final long[] counts;
    private final Query query;
    private final StepContext context;
    private int open;
    private boolean streamTried;

    /** The origin assigned to all result rows, which is that of the first input row. */
    private long line;

    private int source;
    private boolean known;

    SqlStep(Query query, StepContext context) {
        this.query = query;
        this.context = context;
        this.open = context.inputs().size();
        this.counts = new long[open];
    }

    @Override
    public void accept(int input, VectorSchemaRoot rows, StepOutput output) {
        try (rows) {
            int count = rows.getRowCount();
            if (!known && count > 0) {
                line = StepRows.lines(rows).get(0);
                source = StepRows.sources(rows).get(0);
                known = true;
            }
            query.append(input, rows.getFieldVectors(), count);
            counts[input] += count;
            // The planner assumes that a stream is the largest input.
            if (!streamTried
                    && open == 1
                    && counts[input] > LOADED_ROWS
                    && 2 * counts[input] > LongStream.of(counts).sum()) {
                streamTried = true;
                query.stream(input, context.output().fields());
            }
        } catch (RuninkException e) {
            throw QueryErrors.in(context, e);
        }
    }

    @Override
    public void end(int input, StepOutput output) throws IOException {
        open--;
        if (open > 0) {
            return;
        }
        try {
            query.finish(
                    context.output().fields(),
                    context.allocator(),
                    (columns, rows) -> output.emit(batch(columns, rows)));
        } catch (RuninkException e) {
            throw QueryErrors.in(context, e);
        }
    }

    private VectorSchemaRoot batch(List<FieldVector> columns, int rows) {
        return ResultBatch.of(columns, rows, _ -> line, _ -> source, context.allocator());
    }

    @Override
    public void close() {
        query.close();
    }
}
