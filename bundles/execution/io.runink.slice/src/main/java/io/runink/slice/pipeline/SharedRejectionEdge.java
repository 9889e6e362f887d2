package io.runink.slice.pipeline;

import java.io.IOException;
import org.apache.arrow.vector.VectorSchemaRoot;

/** The single edge for the rejections of all nodes in a slice. It ends when the last node ends. */
public final class SharedRejectionEdge implements Stage {

    private final Stage edge;
    private int nodes;

    public SharedRejectionEdge(Stage edge) {
        this.edge = edge;
    }

    /** Registers a node. Call before the first row. */
    public void join() {
        nodes++;
    }

    @Override
    public synchronized void accept(VectorSchemaRoot batch) throws IOException {
        edge.accept(batch);
    }

    @Override
    public synchronized void end() throws IOException {
        nodes--;
        if (nodes == 0) {
            edge.end();
        }
    }
}
