package io.runink.evolution.value;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Rule;
import io.runink.evolution.value.NumericRange.Bound;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Evaluates aggregate and freshness rules for a single value. */
public final class Aggregates {

    /** The functions whose result for a single row is that row's value. */
    private static final Set<String> OF_ONE = Set.of("sum", "avg", "min", "max");

    private Aggregates() {}

    /** Returns whether one rule implies another. */
    public static boolean implies(DataType type, Rule own, Rule rule) {
        return text(own, "function").equals(text(rule, "function"))
                && span(rule, type).spans(span(own, type));
    }

    /**
     * Finds a valid value that violates a rule when it is the dataset's only value.
     *
     * @param own a rule that the dataset must satisfy; null if there is none
     */
    public static Optional<String> refused(ContractField place, Rule rule, @Nullable Rule own) {
        if (!OF_ONE.contains(text(rule, "function")) || !Numerals.ofType(place.type())) {
            return Optional.empty();
        }
        NumericRange kept =
                own != null && OF_ONE.contains(text(own, "function"))
                        ? span(own, place.type())
                        : NumericRange.ALL;
        return NumberLine.of(place, kept)
                .beyond(span(rule, place.type()))
                .map(it -> Numerals.write(place.type(), it));
    }

    private static NumericRange span(Rule rule, DataType type) {
        // A count is an integer regardless of the column type.
        DataType of =
                text(rule, "function").startsWith("count")
                        ? DataType.of(DataType.Kind.INT64)
                        : type;
        return new NumericRange(bound(text(rule, "min"), of), bound(text(rule, "max"), of), null);
    }

    private static @Nullable Bound bound(String text, DataType type) {
        if (text.isEmpty()) {
            return null;
        }
        return Bound.to(
                type.kind().numeric()
                        ? new BigDecimal(text)
                        : Numerals.read(type, text).orElseThrow());
    }

    /** Returns the maximum age of a dataset. */
    public static Duration within(Rule rule) {
        return Duration.parse(text(rule, "within"));
    }

    /** Returns the reference time for the age, or an empty string for the current time. */
    public static String asOf(Rule rule) {
        return text(rule, "asOf");
    }

    private static String text(Rule rule, String parameter) {
        List<String> values = rule.parameters().getOrDefault(parameter, List.of());
        return values.isEmpty() ? "" : values.getFirst();
    }
}
