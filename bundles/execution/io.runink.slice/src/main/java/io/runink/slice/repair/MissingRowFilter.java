package io.runink.slice.repair;

import io.runink.api.slice.Repairs;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.Stage;
import io.runink.spi.step.KeptRows;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.util.List;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Passes only the rows that an appending sink is missing, while a replay reads all rows to rebuild
 * another output. The other rows count as filtered at the sink.
 *
 * @param missing the positions of the rows, by source
 * @param nodes the names of the DAG's nodes, in DAG order
 */
public record MissingRowFilter(
        Repairs.Rows missing, List<String> nodes, Stage sink, Counters counters, KeptRows kept)
        implements Stage {

    @Override
    public void accept(VectorSchemaRoot batch) throws IOException {
        IntVector sources = StepRows.sources(batch);
        BigIntVector lines = StepRows.lines(batch);
        boolean[] present = new boolean[batch.getRowCount()];
        VectorSchemaRoot rest;
        try (batch) {
            for (int row = 0; row < present.length; row++) {
                present[row] = !missing.has(nodes.get(sources.get(row)), lines.get(row));
            }
            counters.filtered(batch, present);
            rest = kept.keep(batch.getSchema(), batch.getFieldVectors(), present);
        }
        counters.received(present.length - rest.getRowCount());
        if (rest.getRowCount() == 0) {
            rest.close();
        } else {
            sink.accept(rest);
        }
    }

    @Override
    public void end() throws IOException {
        sink.end();
    }
}
