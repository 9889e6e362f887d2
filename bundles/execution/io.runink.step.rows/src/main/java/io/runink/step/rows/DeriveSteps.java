package io.runink.step.rows;

import io.runink.api.contract.Field;
import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.cel.CelExpression;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** The factory of the {@code derive} step, which computes columns. */
@StepPlugin(
        name = "derive",
        summary =
                "Adds or replaces columns with values computed from the row. An unknown result is"
                        + " null.",
        shape = StepShape.DERIVE,
        traits = {StepTrait.COLUMNS_BY_SHAPE, StepTrait.KEEPS_ROWS},
        parameters = {
            "*=expression:optional:the value of the column named by the key",
            "set=texts:optional:alternative form for column names that are reserved keys of the"
                    + " tag: column = expression"
        },
        sentences = {
            "{word} should be computed as {string} => set=$1 = $2",
            "compute {word} as {string} => set=$1 = $2"
        })
public final class DeriveSteps implements StepFactory {

    @Override
    public String name() {
        return "derive";
    }

    @Override
    public RowStep create(StepContext context) {
        SortedMap<String, String> columns = ColumnArguments.of(context);
        Expressions expressions = new Expressions(context.inputs().getFirst());
        List<DeriveStep.Column> made = new ArrayList<>();
        columns.forEach((name, text) -> {
            Field field = context.output().field(name).orElse(null);
            if (field == null) {
                // The output omits this column, but still report its errors.
                expressions.compile("column '" + name + "'", text);
            } else {
                CelExpression value = expressions.compile(name, text, field.type());
                made.add(new DeriveStep.Column(field, value));
            }
        });
        return new DeriveStep(context, made);
    }
}
