package io.runink.step.rows;

import io.runink.api.contract.Field;
import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The factory of the {@code default} step, which replaces nulls. */
@StepPlugin(
        name = "default",
        summary =
                "Replaces null values in a column with a literal, or with an"
                        + " expression if the value starts with an equals sign.",
        shape = StepShape.SAME,
        traits = {StepTrait.FILLS_ABSENT, StepTrait.KEEPS_ROWS},
        parameters = {
            "*=text:optional:the value that replaces null in the column named by the key",
            "set=texts:optional:alternative form for column names that are reserved keys of the"
                    + " tag: column = value"
        },
        sentences = {
            "{word} should default to {string} if missing => set=$1 = $2",
            "{word} should default to {string} => set=$1 = $2",
            "a missing {word} should become {string} => set=$1 = $2"
        })
public final class DefaultSteps implements StepFactory {

    @Override
    public String name() {
        return "default";
    }

    @Override
    public RowStep create(StepContext context) {
        Expressions expressions = new Expressions(context.inputs().getFirst());
        List<DefaultStep.Column> columns = new ArrayList<>();
        for (Map.Entry<String, String> it : ColumnArguments.of(context).entrySet()) {
            Field field =
                    context.inputs()
                            .getFirst()
                            .field(it.getKey())
                            .orElseThrow(() ->
                                    new IllegalArgumentException(
                                            ColumnArguments.shown(it)
                                                    + ": the input has no such column"));
            DefaultStep.Column column = column(field, it, expressions);
            if (context.output().field(it.getKey()).isPresent()) {
                columns.add(column);
            }
        }
        return new DefaultStep(context, columns);
    }

    private static DefaultStep.Column column(
            Field field, Map.Entry<String, String> given, Expressions expressions) {
        String text = given.getValue();
        if (text.startsWith("=")) {
            return new DefaultStep.Column(
                    field,
                    null,
                    expressions.compile(field.name(), text.substring(1).strip(), field.type()));
        }
        Object value =
                Literals.read(field.type(), text)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        ColumnArguments.shown(given)
                                                + " is not a valid "
                                                + field.type()));
        return new DefaultStep.Column(field, value, null);
    }
}
