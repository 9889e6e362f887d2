package io.runink.slice.step;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.slice.batch.RowSchema;
import io.runink.slice.batch.TextRows;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.deadletter.Violation;
import io.runink.slice.json.JsonRow;
import io.runink.slice.routing.NodeOutput;
import io.runink.spi.contract.TextColumn;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Decodes the JSON object in a column into a text row. */
public final class DecodeWork implements Work {

    private final int column;
    private final List<Violation> broken;
    private final JsonRow row;
    private final TextRows rows;
    private final Rejector rejector;
    private final BufferAllocator allocator;
    private final TextColumn text = new TextColumn();

    public DecodeWork(
            Contract input,
            String column,
            Contract output,
            Rejector rejector,
            BufferAllocator allocator) {
        this.column = input.fields().stream().map(f -> f.name()).toList().indexOf(column);
        this.broken = List.of(Violation.of(column + ".json-of", column, "a JSON object"));
        this.rows = new TextRows(RowSchema.text(output));
        this.rejector = rejector;
        this.allocator = allocator;
        this.row = new JsonRow(output.fields().stream().map(Field::name).toList());
    }

    @Override
    public Form form() {
        return Form.TEXT;
    }

    @Override
    public void apply(VectorSchemaRoot batch, NodeOutput output) throws IOException {
        try (batch) {
            int count = batch.getRowCount();
            text.load((VarCharVector) batch.getVector(column), count);
            BigIntVector lines = StepRows.lines(batch);
            IntVector sources = StepRows.sources(batch);
            for (int at = 0; at < count; at++) {
                rows.begin(lines.get(at), sources.get(at));
                if (!text.absent(at)
                        && row.read(text.bytes(), text.start(at), text.length(at), rows)) {
                    rows.end();
                } else {
                    rejector.reject(batch, at, broken);
                    if (rejector.full()) {
                        rejector.flush();
                    }
                }
            }
        }
        text.release();
        // Release the input first, so that a huge row is in memory twice, not three times.
        output.emit(rows.take(allocator));
    }
}
