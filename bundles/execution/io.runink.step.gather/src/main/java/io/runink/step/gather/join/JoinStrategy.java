package io.runink.step.gather.join;

import io.runink.spi.step.StepOutput;
import java.io.IOException;

/** An algorithm that matches rows of the first input against the complete second input. */
interface JoinStrategy extends AutoCloseable {

    /** Processes a block of the first input. */
    void first(byte[] block, int offset, int length, StepOutput output) throws IOException;

    /** Signals the end of the first input. */
    void end(StepOutput output) throws IOException;

    @Override
    void close();
}
