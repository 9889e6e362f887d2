package io.runink.slice.step;

import io.runink.slice.routing.NodeOutput;
import java.io.IOException;
import org.apache.arrow.vector.VectorSchemaRoot;

/** A node's transformation of batches, excluding contract enforcement. */
public interface Work {

    /** How a batch represents its values. */
    enum Form {
        /** The rows are not validated yet. In each batch, a column is either text or typed. */
        TEXT,
        /** Every column has its declared type. */
        TYPED
    }

    /** Returns the form of the output. */
    Form form();

    /** Takes ownership of a batch and emits the result to the output. */
    void apply(VectorSchemaRoot batch, NodeOutput output) throws IOException;
}
