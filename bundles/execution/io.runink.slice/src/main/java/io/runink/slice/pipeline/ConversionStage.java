package io.runink.slice.pipeline;

import java.io.IOException;
import java.util.function.UnaryOperator;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Changes the columns of batches for another stage.
 *
 * @param conversion the function that takes ownership of a batch and returns the changed one
 */
public record ConversionStage(UnaryOperator<VectorSchemaRoot> conversion, Stage target)
        implements Stage {

    @Override
    public void accept(VectorSchemaRoot batch) throws IOException {
        target.accept(conversion.apply(batch));
    }

    @Override
    public void end() throws IOException {
        target.end();
    }
}
