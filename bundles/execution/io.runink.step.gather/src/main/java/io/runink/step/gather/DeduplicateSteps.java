package io.runink.step.gather;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepArguments;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;
import io.runink.spill.KeyPart;
import io.runink.step.gather.rows.Columns;
import java.util.List;

/** The factory of the {@code deduplicate} step, which keeps one row per key. */
@StepPlugin(
        name = "deduplicate",
        summary =
                "Keeps one row from each group of rows with equal values in the 'by'"
                        + " columns, in input order. The others are counted as filtered. All"
                        + " nulls are equal, all NaNs are equal, and -0.0 equals 0.0. Spills to"
                        + " disk if the keys exceed memory.",
        shape = StepShape.SAME,
        traits = {StepTrait.PASSES_ROWS, StepTrait.KEEPS_ROWS},
        parameters = {
            "by=columns:optional:the columns to compare; defaults to all columns",
            "keep=text:optional:the row to keep: 'first' (the default) or 'last'",
            "order=column:optional:the column that determines first and last, instead of input"
                    + " order; a row with a value is preferred to one with null"
        },
        positional = "by",
        sentences = {
            "duplicate rows should be removed => keep=first",
            "duplicates by {word} should be removed => by=$1",
            "only the latest row of each {word} by {word} should be kept => by=$1, keep=last,"
                    + " order=$2"
        },
        spills = true)
public final class DeduplicateSteps implements StepFactory {

    @Override
    public String name() {
        return "deduplicate";
    }

    @Override
    public RowStep create(StepContext context) {
        StepArguments arguments = StepArguments.of(context);
        Contract input = context.inputs().getFirst();
        List<String> by = arguments.texts("by");
        if (by.isEmpty()) {
            by = input.fields().stream().map(Field::name).toList();
        }
        List<KeyPart> key = by.stream().map(it -> new KeyPart(Columns.place(input, it))).toList();
        boolean last = arguments.oneOf("keep", "first", "last").equals("last");
        String order = arguments.text("order", "");
        if (order.isEmpty() && !last) {
            return new HashDeduplicateStep(context, key);
        }
        // The row to keep sorts first within its key.
        List<KeyPart> rank =
                order.isEmpty()
                        ? List.of()
                        : List.of(new KeyPart(Columns.place(input, order), last, false));
        return new SortDeduplicateStep(context, key, rank, last);
    }
}
