package io.runink.step.rows;

import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepOutput;

/** A stateless step, which processes each batch immediately. */
@FunctionalInterface
interface StatelessStep extends RowStep {

    @Override
    default void end(int input, StepOutput output) {}

    @Override
    default void close() {}
}
