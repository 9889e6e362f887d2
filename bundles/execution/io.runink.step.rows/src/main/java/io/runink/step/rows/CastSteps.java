package io.runink.step.rows;

import io.runink.api.contract.DataType;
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

/** The factory of the {@code cast} step, which changes column types. */
@StepPlugin(
        name = "cast",
        summary =
                "Converts columns to other types. A row is rejected if the new type cannot"
                        + " represent its value exactly.",
        shape = StepShape.CAST,
        traits = {StepTrait.COLUMNS_BY_SHAPE, StepTrait.KEEPS_ROWS},
        parameters = {
            "*=column-type:optional:the new type of the column named by the key",
            "set=texts:optional:alternative form for column names that are reserved keys of the"
                    + " tag: column = type"
        },
        sentences = {
            "{word} should be cast to {word} => set=$1 = $2",
            "{word} should be read as {word} => set=$1 = $2"
        })
public final class CastSteps implements StepFactory {

    @Override
    public String name() {
        return "cast";
    }

    @Override
    public RowStep create(StepContext context) {
        List<CastStep.Column> columns = new ArrayList<>();
        for (Map.Entry<String, String> it : ColumnArguments.of(context).entrySet()) {
            Field from =
                    context.inputs()
                            .getFirst()
                            .field(it.getKey())
                            .orElseThrow(() ->
                                    new IllegalArgumentException(
                                            ColumnArguments.shown(it)
                                                    + ": the input has no such column"));
            DataType type = type(it);
            if (!from.type().castableTo(type)) {
                throw new IllegalArgumentException(
                        ColumnArguments.shown(it)
                                + ": cannot cast "
                                + from.type()
                                + " to "
                                + type
                                + "; compute it with 'derive'");
            }
            Field to = context.output().field(it.getKey()).orElse(null);
            if (to != null && !to.type().equals(type)) {
                throw new IllegalArgumentException(
                        ColumnArguments.shown(it) + ": its type in the output is " + to.type());
            }
            if (to != null && !from.type().equals(type)) {
                columns.add(new CastStep.Column(from.name(), from.type(), type));
            }
        }
        return new CastStep(context, columns);
    }

    private static DataType type(Map.Entry<String, String> column) {
        try {
            return DataType.parse(column.getValue());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(ColumnArguments.shown(column) + ": unknown type", e);
        }
    }
}
