package io.runink.slice.warmup;

import io.runink.spi.connector.Connector;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SinkWriter;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.arrow.vector.VectorSchemaRoot;

/** A stub for slices without a connector: a source of fixed rows, and a sink that discards. */
final class StubConnector implements Connector {

    static final String SCHEME = "rehearsal";

    private final List<byte[]> rows;

    /**
     * Creates the stub.
     *
     * @param rows the value of each row's only column
     */
    StubConnector(List<String> rows) {
        this.rows = rows.stream().map(row -> row.getBytes(StandardCharsets.UTF_8)).toList();
    }

    @Override
    public String scheme() {
        return SCHEME;
    }

    @Override
    public SourceReader source(SourceContext context) {
        return new SourceReader() {
            private int next;

            @Override
            public int batchRows() {
                return rows.size();
            }

            @Override
            public boolean read(RowBatch batch) {
                while (next < rows.size() && !batch.full()) {
                    byte[] row = rows.get(next++);
                    batch.begin(next);
                    batch.set(0, row, 0, row.length);
                    batch.end();
                }
                return next < rows.size();
            }

            @Override
            public long bytesRead() {
                return 0;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public SinkWriter sink(SinkContext context) {
        return new SinkWriter() {
            @Override
            public void write(VectorSchemaRoot batch) {}

            @Override
            public void prepare(long epoch) {}

            @Override
            public void close() {}
        };
    }
}
