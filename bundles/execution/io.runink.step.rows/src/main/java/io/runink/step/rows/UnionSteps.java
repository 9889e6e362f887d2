package io.runink.step.rows;

import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;
import java.util.stream.IntStream;

/** The factory of the {@code union} step, which combines the rows of several inputs. */
@StepPlugin(
        name = "union",
        summary =
                "Combines the rows of all inputs. Columns are matched by name and must be the"
                        + " same in every input.",
        shape = StepShape.SAME,
        traits = {StepTrait.PASSES_ROWS, StepTrait.KEEPS_ROWS},
        inputsMin = 2,
        inputsMax = 0,
        sentences = "the rows of all sources should be brought together =>")
public final class UnionSteps implements StepFactory {

    @Override
    public String name() {
        return "union";
    }

    @Override
    public RowStep create(StepContext context) {
        OutputBatches[] batches =
                IntStream.range(0, context.inputs().size())
                        .mapToObj(input -> new OutputBatches(context, input))
                        .toArray(OutputBatches[]::new);
        return (StatelessStep) (input, rows, output) -> batches[input].emit(rows, output);
    }
}
