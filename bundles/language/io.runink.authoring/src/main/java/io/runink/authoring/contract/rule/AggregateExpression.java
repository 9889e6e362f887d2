package io.runink.authoring.contract.rule;

import io.runink.api.contract.DataType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An aggregate function over a column, such as {@code sum(amount)}.
 *
 * @param function the function name
 * @param column the column to aggregate
 */
record AggregateExpression(String function, String column) {

    /** The supported functions, for error messages. */
    static final String WORDS = "sum, avg, min, max, count, count-distinct";

    private static final Pattern TEXT =
            Pattern.compile(
                    "\\s*(sum|avg|min|max|count|count-distinct)\\s*\\(\\s*(\\w+)\\s*\\)\\s*");

    private static final Set<DataType.Kind> ORDERED =
            Set.of(DataType.Kind.DATE, DataType.Kind.TIME, DataType.Kind.TIMESTAMP);

    /** The widest numeric type, because an aggregate can exceed the range of its column. */
    private static final DataType ANY_NUMBER = DataType.decimal(38, 0);

    /** Parses an aggregate expression, or returns empty if it is invalid. */
    static Optional<AggregateExpression> parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        return matcher.matches()
                ? Optional.of(new AggregateExpression(matcher.group(1), matcher.group(2)))
                : Optional.empty();
    }

    /** Validates the function and its limits against the column type. */
    Optional<ParameterValidator.Fault> fault(DataType type, Map<String, List<String>> parameters) {
        boolean counts = function.startsWith("count");
        boolean number = type.kind().numeric();
        boolean extreme = function.equals("min") || function.equals("max");
        if (!counts && !number && !(extreme && ORDERED.contains(type.kind()))) {
            return Optional.of(
                    new ParameterValidator.Fault(
                            "'"
                                    + function
                                    + "' cannot be computed for '"
                                    + column
                                    + "' of type "
                                    + type,
                            "specify a column of numbers" + (extreme ? ", dates or times" : "")));
        }
        DataType bounds = counts || number ? ANY_NUMBER : type;
        String min = parameters.getOrDefault("min", List.of("")).getFirst();
        String max = parameters.getOrDefault("max", List.of("")).getFirst();
        if (min.isEmpty() && max.isEmpty()) {
            return Optional.of(
                    new ParameterValidator.Fault(
                            "no limit is specified", "specify min, max or both"));
        }
        for (String bound : List.of(min, max)) {
            if (!bound.isEmpty() && Bounds.parse(bound, bounds).isEmpty()) {
                return Optional.of(
                        new ParameterValidator.Fault(
                                "'" + bound + "' is not a valid limit for this aggregate",
                                "use a value such as \"" + Bounds.example(bounds) + "\""));
            }
        }
        return min.isEmpty() || max.isEmpty()
                ? Optional.empty()
                : ParameterValidator.between(min, max, bounds);
    }
}
