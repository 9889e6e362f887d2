package io.runink.step.rows;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepArguments;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;

/** The factory of the {@code flatten} step, which emits one row per list element. */
@StepPlugin(
        name = "flatten",
        summary =
                "Emits one row for each element of a list. The members of a struct become columns.",
        shape = StepShape.FLATTEN,
        traits = StepTrait.COLUMNS_BY_SHAPE,
        parameters = {
            "column=column:required:the list",
            "keep-empty=flag:optional:whether to keep a row without elements, with null values"
        },
        positional = "column",
        sentences = {
            "each element of {word} should become a row => column=$1",
            "{word} should be flattened => column=$1"
        })
public final class FlattenSteps implements StepFactory {

    @Override
    public String name() {
        return "flatten";
    }

    @Override
    public RowStep create(StepContext context) {
        StepArguments arguments = StepArguments.of(context);
        String name = arguments.text("column");
        Field list =
                context.inputs()
                        .getFirst()
                        .field(name)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "parameter 'column': the input has no column '"
                                                + name
                                                + "'"));
        DataType element = list.type().element();
        if (list.type().kind() != DataType.Kind.LIST || element == null) {
            throw new IllegalArgumentException(
                    "parameter 'column': '" + name + "' is " + list.type() + ", expected a list");
        }
        return new FlattenStep(
                context, name, new JsonElements(name, element), arguments.flag("keep-empty"));
    }
}
