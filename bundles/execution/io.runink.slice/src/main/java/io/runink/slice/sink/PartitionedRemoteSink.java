package io.runink.slice.sink;

import io.runink.api.slice.SliceMessage.Written;
import io.runink.slice.error.Failures;
import io.runink.slice.pipeline.QualityReport;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Writes files in partition directories of a storage, with one connector writer per file. */
public final class PartitionedRemoteSink extends ParallelSink {

    /**
     * Each upload buffers a few MiB, and the prepared state of all files must be a short string.
     */
    private static final PartitionedRows.Limits LIMITS = new PartitionedRows.Limits(16, 200);

    private final Connector connector;
    private final SinkContext context;
    private final PartitionedRows rows;
    private final List<PreparedParts.Part> prepared = new ArrayList<>();
    private final QualityReport report;
    private boolean reviewed;
    private String load = "";

    /** Empty unless this is the sink of a task. */
    private String attempt = "";

    public PartitionedRemoteSink(
            String node,
            Connector connector,
            SinkContext context,
            List<String> columns,
            QualityReport report) {
        super(node, context.uri());
        this.report = report;
        this.connector = connector;
        this.context = context;
        this.rows = new PartitionedRows(node, columns, LIMITS, this::begin);
    }

    @Override
    public String share() throws IOException {
        try (TwoPhaseWriter writer = connector.writer(context)) {
            return parallel(writer).share();
        }
    }

    @Override
    public void join(String load, String attempt) {
        this.load = load;
        this.attempt = attempt;
    }

    /** Prepares one manifest for all partitions, unless there are no rows. */
    @Override
    public void adopt(List<String> parts) throws IOException {
        List<String> files =
                parts.stream()
                        .flatMap(it -> PreparedParts.parse(it).stream())
                        .map(PreparedParts.Part::prepared)
                        .toList();
        if (!files.isEmpty()) {
            try (TwoPhaseWriter writer = connector.writer(context)) {
                parallel(writer).adopt(files);
                prepared.add(new PreparedParts.Part("", 1, writer.prepare()));
            }
        }
    }

    private TwoPhaseWriter writer(String folder, int number) {
        if (attempt.isEmpty()) {
            return connector.writer(PreparedParts.context(context, folder, number));
        }
        TwoPhaseWriter writer = connector.writer(context);
        parallel(writer).join(load, folder + attempt + String.format(Locale.ROOT, "%03d", number));
        return writer;
    }

    private PartitionedRows.Part begin(String folder, int number) {
        TwoPhaseWriter writer = writer(folder, number);
        return new PartitionedRows.Part() {
            @Override
            public void write(VectorSchemaRoot some) throws IOException {
                writer.write(some);
            }

            @Override
            public void end() throws IOException {
                prepared.add(new PreparedParts.Part(folder, number, writer.prepare()));
                // The files of a sink have the same problems, and finding them takes requests.
                if (!reviewed) {
                    writer.warnings().forEach(report::warn);
                    reviewed = true;
                }
                writer.close();
            }

            @Override
            public void drop() throws IOException {
                writer.close();
            }
        };
    }

    @Override
    void write(VectorSchemaRoot batch) throws IOException {
        try {
            rows.write(batch);
        } catch (IOException e) {
            throw Failures.remoteOutput(uri(), e);
        }
    }

    @Override
    public Written prepare(long count) {
        try {
            rows.end();
        } catch (IOException e) {
            throw Failures.remoteOutput(uri(), e);
        }
        return new Written(node(), count, 0, "", false, PreparedParts.text(prepared));
    }

    @Override
    public void commit(long token) {
        new PreparedSink(connector, context)
                .commit(PreparedParts.text(prepared), token, commitWarnings);
    }

    /** Frees the connections of a task. A slice is stopped, and the agent aborts in a new one. */
    @Override
    public void abort() {
        try {
            if (!attempt.isEmpty()) {
                rows.drop();
            }
        } catch (IOException e) {
            Failures.log("a task's sink cannot be closed", e);
        }
    }

    @Override
    public void leave() {}
}
