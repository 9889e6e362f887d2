package io.runink.slice.sink;

import io.runink.spi.connector.TwoPhaseWriter;
import java.io.IOException;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Rejects the rows that a sink's external system cannot store. */
public interface UnstorableRows extends TwoPhaseWriter.Refusals {

    /**
     * Rejects the rows that the system refused since the last batch.
     *
     * @return true for each rejected row, or an empty array if there are none
     */
    boolean[] reject(VectorSchemaRoot batch) throws IOException;

    /** Signals that one of the sink's upstreams has no more rows. */
    void end() throws IOException;
}
