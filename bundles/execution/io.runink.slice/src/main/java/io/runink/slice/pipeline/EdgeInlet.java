package io.runink.slice.pipeline;

import io.runink.api.dag.Edge;
import io.runink.slice.batch.BatchTransfer;
import io.runink.slice.error.Failures;
import io.runink.slice.error.SliceError;
import io.runink.spi.exchange.EdgeReader;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** The consuming end of an edge from another slice. */
public final class EdgeInlet implements Inlet {

    private final Edge edge;
    private final Schema schema;
    private final EdgeReader reader;

    private final Set<Integer> sources;
    private final BufferAllocator allocator;

    /** Null once the edge is being read, so that the buffers of finished steps can be freed. */
    private @Nullable Stage pending;

    public EdgeInlet(
            Edge edge,
            Schema schema,
            EdgeReader reader,
            Stage target,
            Set<Integer> sources,
            BufferAllocator allocator) {
        this.edge = edge;
        this.schema = schema;
        this.reader = reader;
        this.pending = target;
        this.sources = sources;
        this.allocator = allocator;
    }

    @Override
    public Set<Integer> sources() {
        return sources;
    }

    @Override
    public void run() throws IOException {
        Stage target = Objects.requireNonNull(pending, "the edge was already read");
        pending = null;
        try (reader) {
            if (!rows().getSchema().equals(schema)) {
                throw SliceError.EDGE_UNFIT.exception(
                        "the columns on the edge from '"
                                + edge.from()
                                + "' to '"
                                + edge.to()
                                + "' do not match its contract",
                        "report this error and attach the slice's log");
            }
            while (next()) {
                target.accept(BatchTransfer.moved(reader.rows(), allocator));
            }
        }
        target.end();
    }

    private VectorSchemaRoot rows() {
        try {
            return reader.rows();
        } catch (IOException e) {
            throw Failures.edge(edge.from(), edge.to(), e);
        }
    }

    private boolean next() {
        try {
            return reader.next();
        } catch (IOException e) {
            throw Failures.edge(edge.from(), edge.to(), e);
        }
    }
}
