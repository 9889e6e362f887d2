package io.runink.slice.pipeline;

import java.io.IOException;
import org.apache.arrow.vector.VectorSchemaRoot;

/** A consumer of batches: a node, the end of an edge, or a fan-out to several stages. */
public interface Stage {

    /** Processes a batch. The stage takes ownership and must close it. */
    void accept(VectorSchemaRoot batch) throws IOException;

    /** Signals that one upstream has no more batches. Each upstream calls this once. */
    void end() throws IOException;
}
