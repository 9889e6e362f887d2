package io.runink.slice.step;

import io.runink.slice.routing.NodeOutput;
import java.io.IOException;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * The work of a validation step: passes batches through for the output to validate.
 *
 * @param form the form of both input and output
 */
public record ValidateWork(Form form) implements Work {

    @Override
    public void apply(VectorSchemaRoot batch, NodeOutput output) throws IOException {
        output.emit(batch);
    }
}
