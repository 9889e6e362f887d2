package io.runink.slice.deadletter;

import io.runink.api.origin.RowPosition;
import io.runink.slice.batch.BatchTransfer;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.RowIdentities;
import io.runink.slice.pipeline.Stage;
import io.runink.slice.sink.Sink;
import io.runink.spi.connector.SinkWriter;
import io.runink.spi.contract.TypedColumns;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.FieldType;
import org.jspecify.annotations.Nullable;

/**
 * Writes rejected rows with the columns run, source, file (only if a source has several files),
 * line, step, record and violations.
 */
public final class DlqStage implements Stage {

    private static final Field RUN = TypedColumns.textField("run");
    private static final Field SOURCE = TypedColumns.textField("source");
    private static final Field FILE = TypedColumns.textField("file");
    private static final Field LINE = Field.nullable("line", new ArrowType.Int(64, true));
    private static final Field STEP = TypedColumns.textField("step");
    private static final Field RECORD = json("record");
    private static final Field VIOLATIONS = json("violations");

    private final byte[] run;
    private final List<String> nodes;
    private final Map<String, List<String>> files;
    private final @Nullable Sink sink;
    private final Counters counters;
    private final BufferAllocator allocator;

    /**
     * Creates the stage.
     *
     * @param nodes the names of the DAG's nodes, in DAG order
     * @param files the file names of each source that has several files
     * @param sink the destination, or null if rejected rows are only counted
     */
    public DlqStage(
            String run,
            List<String> nodes,
            Map<String, List<String>> files,
            @Nullable Sink sink,
            Counters counters,
            BufferAllocator allocator) {
        this.run = run.getBytes(StandardCharsets.UTF_8);
        this.nodes = List.copyOf(nodes);
        this.files = Map.copyOf(files);
        this.sink = sink;
        this.counters = counters;
        this.allocator = allocator;
    }

    private static Field json(String name) {
        return new Field(
                name,
                new FieldType(
                        true,
                        ArrowType.Utf8.INSTANCE,
                        null,
                        Map.of(SinkWriter.CONTENT, SinkWriter.JSON)),
                null);
    }

    @Override
    public void accept(VectorSchemaRoot batch) throws IOException {
        int rows = batch.getRowCount();
        counters.received(rows);
        long identities = RowIdentities.sum(batch);
        if (sink == null) {
            counters.filtered(rows, identities);
            batch.close();
            return;
        }
        counters.enter();
        try (batch) {
            sink.write(columns(batch), rows);
        } finally {
            counters.leave();
        }
        counters.emitted(rows, identities);
    }

    private List<FieldVector> columns(VectorSchemaRoot batch) {
        int rows = batch.getRowCount();
        IntVector sources = StepRows.sources(batch);
        VarCharVector runs = (VarCharVector) RUN.createVector(allocator);
        VarCharVector names = (VarCharVector) SOURCE.createVector(allocator);
        runs.allocateNew(rows);
        names.allocateNew(rows);
        for (int row = 0; row < rows; row++) {
            runs.setSafe(row, run);
            names.setSafe(row, source(sources.get(row)).getBytes(StandardCharsets.UTF_8));
        }
        runs.setValueCount(rows);
        names.setValueCount(rows);
        List<FieldVector> columns = new ArrayList<>(List.of(runs, names));
        if (files.isEmpty()) {
            columns.add(BatchTransfer.moved(StepRows.lines(batch), LINE, allocator));
        } else {
            columns.addAll(places(batch, rows));
        }
        columns.add(BatchTransfer.moved(batch.getVector(0), STEP, allocator));
        columns.add(BatchTransfer.moved(batch.getVector(1), RECORD, allocator));
        columns.add(BatchTransfer.moved(batch.getVector(2), VIOLATIONS, allocator));
        return columns;
    }

    private String source(int index) {
        if (index < 0 || index >= nodes.size()) {
            throw new IllegalStateException("source " + index + " of " + nodes.size());
        }
        return nodes.get(index);
    }

    /** Builds new file and line columns, because memory shared by another slice is read-only. */
    private List<FieldVector> places(VectorSchemaRoot batch, int rows) {
        IntVector sources = StepRows.sources(batch);
        BigIntVector places = StepRows.lines(batch);
        VarCharVector paths = (VarCharVector) FILE.createVector(allocator);
        BigIntVector lines = (BigIntVector) LINE.createVector(allocator);
        paths.allocateNew(rows);
        lines.allocateNew(rows);
        for (int row = 0; row < rows; row++) {
            long place = places.get(row);
            List<String> several = files.get(source(sources.get(row)));
            if (several == null) {
                lines.set(row, place);
                continue;
            }
            if (RowPosition.file(place) < several.size()) {
                String file = several.get(RowPosition.file(place));
                paths.setSafe(row, file.getBytes(StandardCharsets.UTF_8));
            }
            lines.set(row, RowPosition.line(place));
        }
        paths.setValueCount(rows);
        lines.setValueCount(rows);
        return List.of(paths, lines);
    }

    @Override
    public void end() throws IOException {
        // The output is finished later, by prepare, after the slice has processed all rows.
        if (sink != null) {
            sink.begin(
                    files.isEmpty()
                            ? List.of(RUN, SOURCE, LINE, STEP, RECORD, VIOLATIONS)
                            : List.of(RUN, SOURCE, FILE, LINE, STEP, RECORD, VIOLATIONS),
                    allocator);
        }
    }
}
