package io.runink.step.rows;

import io.runink.api.contract.DataType;
import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.cel.CelEvaluationException;
import io.runink.cel.CelExpression;
import io.runink.cel.Evaluation;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepArguments;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepOutput;
import io.runink.spi.step.StepPlugin;
import java.io.IOException;
import java.util.Map;
import org.apache.arrow.vector.VectorSchemaRoot;

/** The factory of the {@code filter} step, which keeps the rows that satisfy a condition. */
@StepPlugin(
        name = "filter",
        summary =
                "Keeps the rows for which a condition is true. The others are counted as filtered.",
        shape = StepShape.SAME,
        traits = {StepTrait.PASSES_ROWS, StepTrait.KEEPS_ROWS},
        parameters = "when=condition:required:the condition that a row must satisfy to be kept",
        positional = "when",
        sentences = {
            "only rows where {string} should be kept => when=$1",
            "only rows where {string} should go on => when=$1"
        })
public final class FilterSteps implements StepFactory {

    @Override
    public String name() {
        return "filter";
    }

    @Override
    public RowStep create(StepContext context) {
        CelExpression when =
                new Expressions(context.inputs().getFirst())
                        .compile("parameter 'when'", StepArguments.of(context).text("when"));
        if (when.type().kind() != DataType.Kind.BOOLEAN) {
            throw new IllegalArgumentException(
                    "parameter 'when' returns " + when.type() + ", expected true or false");
        }
        return new Filter(context.node() + ".when", when, new OutputBatches(context, 0));
    }

    private record Filter(String rule, CelExpression when, OutputBatches batches)
            implements StatelessStep {

        @Override
        public void accept(int input, VectorSchemaRoot rows, StepOutput output) throws IOException {
            Evaluation condition = when.over(rows::getVector);
            boolean[] marked = new boolean[rows.getRowCount()];
            boolean[] filtered = new boolean[marked.length];
            boolean whole = true;
            for (int row = 0; row < marked.length; row++) {
                try {
                    filtered[row] = !Boolean.TRUE.equals(condition.value(row));
                    marked[row] = filtered[row];
                } catch (CelEvaluationException e) {
                    marked[row] = true;
                    String expected = "a condition that can be evaluated: " + e.getMessage();
                    output.reject(input, rows, row, rule, "", expected);
                }
                whole &= !marked[row];
            }
            output.filtered(rows, filtered);

            batches.emit(rows, Map.of(), whole ? null : marked, output);
        }
    }
}
