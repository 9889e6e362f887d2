package io.runink.step.sql;

import io.runink.api.contract.Field;
import io.runink.api.error.RuninkException;
import io.runink.duckdb.PreparedQuery;
import io.runink.duckdb.Query;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepOutput;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Runs a query that only projects and filters over one part of its input at a time. Each result row
 * has the origin of its input row, and the other rows are reported as filtered.
 */
final class RowWiseStep implements RowStep {

    /** Each part is planned again, which costs about as much as processing 20,000 rows. */
    private static final int PART_ROWS = 65_536;

    private static final long PART_BYTES = 4L << 20;

    private final Query query;
    private final StepContext context;
    private final List<Field> wanted;

    /** The origins of the rows in the table. */
    private long[] lines = new long[0];

    private int[] sources = new int[0];
    private int rows;
    private long bytes;

    RowWiseStep(Query query, StepContext context) {
        this.query = query;
        this.context = context;
        this.wanted = new ArrayList<>(context.output().fields());
        wanted.add(Query.POSITION);
    }

    @Override
    public boolean keepsRows() {
        return true;
    }

    @Override
    public void accept(int input, VectorSchemaRoot batch, StepOutput output) throws IOException {
        try (batch) {
            int count = batch.getRowCount();
            bytes += query.append(input, batch.getFieldVectors(), count);
            if (rows + count > lines.length) {
                lines = Arrays.copyOf(lines, 2 * (rows + count));
                sources = Arrays.copyOf(sources, lines.length);
            }
            BigIntVector batchLines = StepRows.lines(batch);
            IntVector batchSources = StepRows.sources(batch);
            for (int row = 0; row < count; row++) {
                lines[rows + row] = batchLines.get(row);
                sources[rows + row] = batchSources.get(row);
            }
            rows += count;
        } catch (RuninkException e) {
            throw QueryErrors.in(context, e);
        }
        if (rows >= PART_ROWS || bytes >= PART_BYTES) {
            run(output);
            query.clear();
        }
    }

    @Override
    public void end(int input, StepOutput output) throws IOException {
        run(output);
    }

    private void run(StepOutput output) throws IOException {
        boolean[] filtered = new boolean[rows];
        Arrays.fill(filtered, true);
        try (PreparedQuery selection = query.selectNumbered()) {
            selection.run(
                    wanted,
                    context.allocator(),
                    (columns, count) -> {
                        int[] positions = new int[count];
                        try (BigIntVector column = (BigIntVector) columns.getLast()) {
                            for (int row = 0; row < count; row++) {
                                positions[row] = (int) column.get(row);
                                filtered[positions[row]] = false;
                            }
                        }
                        List<FieldVector> result = columns.subList(0, columns.size() - 1);
                        output.emit(batch(result, count, row -> positions[row]));
                    });
        } catch (RuninkException e) {
            throw QueryErrors.in(context, e);
        }
        try (VectorSchemaRoot origins = batch(List.of(), rows, row -> row)) {
            output.filtered(origins, filtered);
        }
        rows = 0;
        bytes = 0;
    }

    private VectorSchemaRoot batch(
            List<FieldVector> columns, int count, IntUnaryOperator position) {
        return ResultBatch.of(
                columns,
                count,
                row -> lines[position.applyAsInt(row)],
                row -> sources[position.applyAsInt(row)],
                context.allocator());
    }

    @Override
    public void close() {
        query.close();
    }
}
