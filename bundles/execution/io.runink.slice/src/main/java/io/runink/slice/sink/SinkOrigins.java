package io.runink.slice.sink;

import io.runink.api.dag.Node;
import io.runink.api.origin.OriginChunks;
import io.runink.api.origin.OriginEncoder;
import io.runink.slice.host.Grant;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Records the origins of the rows that a slice's sinks write, if the agent requests them. */
public final class SinkOrigins {

    private final @Nullable OriginChunks chunks;

    /**
     * Creates the recorder.
     *
     * @param grant the destination, or null to record nothing
     */
    public SinkOrigins(@Nullable Grant grant) throws IOException {
        this.chunks = grant == null ? null : new OriginChunks(grant.output());
    }

    /** Returns whether a sink runs only to trace the origins of its rows. */
    public static boolean traced(Node node) {
        return node instanceof Node.Sink sink && sink.options().containsKey(OriginChunks.TRACED);
    }

    /**
     * Returns the recorder for one sink.
     *
     * @param sink the sink's index among the DAG's nodes
     */
    public Of of(int sink) {
        return chunks == null
                ? new Of(null, null)
                : new Of(chunks.encoder(sink), chunks.encoder(OriginChunks.parts(sink)));
    }

    /** The origins of one sink's rows. */
    public static final class Of {

        private final @Nullable OriginEncoder encoder;

        /** Records the output file of each row, if there are several. */
        private final @Nullable OriginEncoder files;

        private Of(@Nullable OriginEncoder encoder, @Nullable OriginEncoder files) {
            this.encoder = encoder;
            this.files = files;
        }

        /**
         * Records the rows of a batch.
         *
         * @param refused true for each row that was not written; empty if all were written
         * @param parts the file number of each row; empty if there is only one file
         */
        void add(VectorSchemaRoot batch, boolean[] refused, int[] parts) {
            if (encoder == null || files == null) {
                return;
            }
            ArrowBuf sources = StepRows.sources(batch).getDataBuffer();
            ArrowBuf lines = StepRows.lines(batch).getDataBuffer();
            int rows = batch.getRowCount();
            for (int row = 0; row < rows; row++) {
                if (refused.length > 0 && refused[row]) {
                    continue;
                }
                encoder.add(
                        sources.getInt((long) row * IntVector.TYPE_WIDTH),
                        lines.getLong((long) row * BigIntVector.TYPE_WIDTH));
                if (parts.length > 0) {
                    files.add(0, parts[row]);
                }
            }
        }

        /** Finishes the record after the last row. */
        void end() {
            if (encoder != null && files != null) {
                encoder.finish();
                files.finish();
            }
        }
    }
}
