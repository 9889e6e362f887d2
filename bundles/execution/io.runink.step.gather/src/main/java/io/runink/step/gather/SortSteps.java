package io.runink.step.gather;

import io.runink.api.contract.Contract;
import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepArguments;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;
import io.runink.spill.KeyPart;
import io.runink.step.gather.rows.Columns;
import java.util.ArrayList;
import java.util.List;

/** The factory of the {@code sort} step. */
@StepPlugin(
        name = "sort",
        summary =
                "Sorts rows by the specified columns; rows that compare equal remain in input"
                        + " order. Strings are ordered by code point, NaN is greater than any"
                        + " other number, and -0.0 equals 0.0. Spills to disk if the rows exceed"
                        + " memory.",
        shape = StepShape.SAME,
        traits = {StepTrait.PASSES_ROWS, StepTrait.SORTS, StepTrait.KEEPS_ROWS},
        parameters = {
            "by=texts:required:the sort columns, most significant first; 'price desc' for"
                    + " descending",
            "nulls=text:optional:the position of nulls: 'last' (the default) or 'first'"
        },
        positional = "by",
        sentences = {
            "rows should be sorted by {word} => by=$1",
            "rows should be sorted by {string} => by=$1"
        },
        spills = true)
public final class SortSteps implements StepFactory {

    @Override
    public String name() {
        return "sort";
    }

    @Override
    public RowStep create(StepContext context) {
        StepArguments arguments = StepArguments.of(context);
        Contract input = context.inputs().getFirst();
        boolean nullsFirst = arguments.oneOf("nulls", "last", "first").equals("first");
        List<KeyPart> parts = new ArrayList<>();
        for (String entry : arguments.required("by")) {
            String[] words = entry.strip().split("\\s+", -1);
            boolean descending = words.length == 2 && words[1].equals("desc");
            if (words.length > 2 || (words.length == 2 && !descending && !words[1].equals("asc"))) {
                throw new IllegalArgumentException(
                        "parameter 'by' has '"
                                + entry
                                + "', expected a column, 'column asc' or 'column desc'");
            }
            parts.add(new KeyPart(Columns.place(input, words[0]), descending, nullsFirst));
        }
        return new SortStep(context, parts);
    }
}
