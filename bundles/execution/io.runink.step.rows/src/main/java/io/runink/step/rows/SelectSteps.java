package io.runink.step.rows;

import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;

/** The factory of the {@code select} step, which keeps a subset of the columns. */
@StepPlugin(
        name = "select",
        summary = "Keeps the listed columns and drops the others.",
        shape = StepShape.SELECT,
        traits = {StepTrait.COLUMNS_BY_SHAPE, StepTrait.KEEPS_ROWS},
        parameters = "columns=columns:required:the columns to keep, in output order",
        positional = "columns",
        sentences = {
            "only {string} should be kept => columns=$1",
            "only the columns {string} should be kept => columns=$1"
        })
public final class SelectSteps implements StepFactory {

    @Override
    public String name() {
        return "select";
    }

    @Override
    public RowStep create(StepContext context) {
        OutputBatches batches = new OutputBatches(context, 0);
        return (StatelessStep) (input, rows, output) -> batches.emit(rows, output);
    }
}
