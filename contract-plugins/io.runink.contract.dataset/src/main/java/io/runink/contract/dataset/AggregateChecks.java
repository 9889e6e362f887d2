package io.runink.contract.dataset;

import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.spi.contract.Check;
import io.runink.spi.contract.CheckFactory;
import io.runink.spi.contract.CheckPlugin;
import io.runink.spi.contract.CheckResources;
import java.util.List;
import java.util.Locale;

/** The {@code aggregate} check: an aggregate over a column is within limits. */
@CheckPlugin(
        kind = AggregateChecks.KIND,
        category = RuleClass.DATASET,
        annotations = "io.runink.api.Aggregate",
        summary =
                "The exact sum, average, minimum, maximum or count of a column's values is within"
                        + " limits. If there are no values to compute it from, the rule passes.")
public final class AggregateChecks implements CheckFactory {

    static final String KIND = "aggregate";

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Check create(Rule rule, List<Field> fields, CheckResources resources) {
        String function = text(rule, "function");
        Field field = fields.getFirst();
        boolean counts = function.startsWith("count");
        Bounds bounds = Bounds.of(field.type(), counts, text(rule, "min"), text(rule, "max"));
        Accumulator accumulator =
                switch (function.toLowerCase(Locale.ROOT)) {
                    case "sum" -> new SumAccumulator(field.type(), false);
                    case "avg" -> new SumAccumulator(field.type(), true);
                    case "min" -> new MinMaxAccumulator(field.type(), false);
                    case "max" -> new MinMaxAccumulator(field.type(), true);
                    case "count" -> new CountAccumulator();
                    case "count-distinct" -> new DistinctCountAccumulator(resources);
                    default ->
                            throw new IllegalArgumentException(
                                    "'" + function + "' is not an aggregate function");
                };
        return new AggregateCheck(rule.columns().getFirst(), function, accumulator, bounds);
    }

    static String text(Rule rule, String parameter) {
        List<String> values = rule.parameters().getOrDefault(parameter, List.of());
        return values.isEmpty() ? "" : values.getFirst();
    }
}
