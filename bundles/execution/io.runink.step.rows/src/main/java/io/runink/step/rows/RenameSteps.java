package io.runink.step.rows;

import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;
import java.util.Set;

/** The factory of the {@code rename} step, which renames columns. */
@StepPlugin(
        name = "rename",
        summary = "Renames columns and leaves the others unchanged.",
        shape = StepShape.RENAME,
        traits = {StepTrait.COLUMNS_BY_SHAPE, StepTrait.KEEPS_ROWS},
        parameters = {
            "*=column:optional:the input column to rename; the key is its new name",
            "set=texts:optional:alternative form for column names that are reserved keys of the"
                    + " tag: new = old"
        },
        sentences = {
            "{word} should be renamed to {word} => set=$2 = $1",
            "{word} should be called {word} => set=$2 = $1"
        })
public final class RenameSteps implements StepFactory {

    @Override
    public String name() {
        return "rename";
    }

    @Override
    public RowStep create(StepContext context) {
        OutputBatches batches =
                new OutputBatches(context, 0, ColumnArguments.of(context), Set.of());
        return (StatelessStep) (input, rows, output) -> batches.emit(rows, output);
    }
}
