package io.runink.step.gather;

import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepArguments;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;
import io.runink.step.gather.join.JoinKind;
import io.runink.step.gather.join.JoinStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The factory of the {@code join} step, which joins two inputs. */
@StepPlugin(
        name = "join",
        summary =
                "Joins each row of the first input with every row of the second that has an equal"
                        + " key. Output follows the order of the first input, then of the second;"
                        + " in a full join, unmatched rows of the second input come last. A key"
                        + " that contains null matches nothing. Input rows that contribute to no"
                        + " output row are counted as filtered. Either input may be larger than"
                        + " memory.",
        shape = StepShape.JOIN,
        traits = StepTrait.COLUMNS_BY_SHAPE,
        inputsMin = 2,
        inputsMax = 2,
        parameters = {
            "on=texts:required:the join columns: 'a', or 'a = b' if the column is named b in the"
                    + " second input",
            "kind=text:optional:'inner' (the default) for matches only; 'left' for all rows of"
                    + " the first input; 'full' for all rows of both; 'anti' for rows of the"
                    + " first that have no match"
        },
        positional = "on",
        sentences = {
            "rows should be joined on {word} => on=$1",
            "rows should be joined on {string} => on=$1",
            "rows without a match by {word} should be kept => on=$1, kind=anti"
        },
        spills = true)
public final class JoinSteps implements StepFactory {

    @Override
    public String name() {
        return "join";
    }

    @Override
    public RowStep create(StepContext context) {
        StepArguments arguments = StepArguments.of(context);
        String kind = arguments.oneOf("kind", "inner", "left", "full", "anti");
        List<String> first = new ArrayList<>();
        List<String> second = new ArrayList<>();
        for (String entry : arguments.required("on")) {
            String[] sides = entry.split("=", -1);
            if (sides.length > 2) {
                throw new IllegalArgumentException(
                        "parameter 'on' has '" + entry + "', expected 'a' or 'a = b'");
            }
            first.add(sides[0].strip());
            second.add(sides[sides.length - 1].strip());
        }
        return new JoinStep(
                context, JoinKind.valueOf(kind.toUpperCase(Locale.ROOT)), first, second);
    }
}
