package io.runink.step.gather;

import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepArguments;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;
import io.runink.step.gather.aggregate.AggregateStep;

/** The factory of the {@code aggregate} step. */
@StepPlugin(
        name = "aggregate",
        summary =
                "Emits one row for each group of rows with equal values in the 'by'"
                        + " columns and, with @window, in the same window. For grouping, all"
                        + " nulls are equal, all NaNs are equal, and -0.0 equals 0.0. Functions:"
                        + " count() counts rows; count(x) and count_distinct(x) count values;"
                        + " sum(x) is exact, and a sum of floats is rounded only once; avg(x) of"
                        + " integers and decimals is exact to the output's scale, with halves"
                        + " rounded away from zero; min(x) and max(x) treat NaN as greater than"
                        + " any other number; first(x) and last(x) use input order. All"
                        + " functions except count() ignore nulls; if all values are null,"
                        + " counts are 0 and the others are null. Output is sorted by 'by',"
                        + " nulls last, then by window. Spills to disk if the groups exceed"
                        + " memory.",
        shape = StepShape.AGGREGATE,
        traits = StepTrait.COLUMNS_BY_SHAPE,
        parameters = {
            "by=columns:optional:the columns to group by; if omitted, all rows form one group,"
                    + " even if the input is empty",
            "*=aggregate:optional:the value of the column named by the key",
            "set=texts:optional:alternative form for column names that are reserved keys of the"
                    + " tag: column = function(x)",
            "window.kind=text:optional:from @window: tumbling, sliding or session",
            "window.time=column:optional:from @window: the timestamp that assigns a row to a"
                    + " window; a row without one is rejected",
            "window.size=number:optional:from @window: the length of a window in milliseconds;"
                    + " windows are aligned to 1970-01-01T00:00:00Z",
            "window.slide=number:optional:from @window: milliseconds from one window to the next",
            "window.gap=number:optional:from @window: the maximum gap between rows of a session,"
                    + " in milliseconds",
            "window.watermark=number:optional:from @window: how many milliseconds a row's time"
                    + " may lag behind the latest time seen; if omitted, no row is late",
            "window.late=text:optional:from @window: the action for a late row, whose windows are"
                    + " all closed: 'quarantine' (the default), 'filter' or 'include'"
        },
        sentences = {
            "rows should be counted by {word} as {word} => by=$1, set=$2 = count()",
            "{word} should be summed by {word} as {word} => by=$2, set=$3 = sum($1)"
        },
        spills = true)
public final class AggregateSteps implements StepFactory {

    @Override
    public String name() {
        return "aggregate";
    }

    @Override
    public RowStep create(StepContext context) {
        return new AggregateStep(context, StepArguments.of(context));
    }
}
