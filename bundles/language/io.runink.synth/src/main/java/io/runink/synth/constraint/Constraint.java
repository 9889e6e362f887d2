package io.runink.synth.constraint;

import io.runink.api.contract.Rule;
import io.runink.synth.regex.Regex;
import io.runink.synth.value.NumberLine;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A rule's constraint on a single value. Presence and uniqueness are handled elsewhere. */
public sealed interface Constraint {

    /** Returns the rule that defines this constraint. */
    Rule rule();

    /** Whether a value satisfies this constraint. The value must be of the column's type. */
    boolean holds(String text);

    /** Returns the ranges in a list of constraints, one for each bound. */
    static List<Range> ranges(List<Constraint> constraints) {
        List<Range> ranges = new ArrayList<>();
        for (Constraint constraint : constraints) {
            if (constraint instanceof Range range) {
                ranges.add(range);
            } else if (constraint instanceof Between between) {
                ranges.add(between.lower());
                ranges.add(between.upper());
            }
        }
        return ranges;
    }

    /**
     * An upper or lower bound.
     *
     * @param rule the rule
     * @param numberLine the number line of the column's type
     * @param bound the value of the bound
     * @param upper whether this is an upper bound
     * @param inclusive whether the bound itself satisfies the rule
     */
    record Range(
            Rule rule, NumberLine numberLine, BigDecimal bound, boolean upper, boolean inclusive)
            implements Constraint {
        @Override
        public boolean holds(String text) {
            BigDecimal number = numberLine.number(text);
            // A float close to the bound may equal it once both are rounded to binary.
            return holds(number.compareTo(bound))
                    && (!numberLine.floating()
                            || holds(Double.compare(number.doubleValue(), bound.doubleValue())));
        }

        private boolean holds(int order) {
            return order == 0 ? inclusive : upper == order < 0;
        }
    }

    /**
     * An inclusive interval.
     *
     * @param rule the rule
     * @param lower the lower bound
     * @param upper the upper bound
     */
    record Between(Rule rule, Range lower, Range upper) implements Constraint {
        @Override
        public boolean holds(String text) {
            return lower.holds(text) && upper.holds(text);
        }
    }

    /**
     * Requires the value's decimal representation to be an integer multiple of a step.
     *
     * @param rule the rule
     * @param numberLine the number line of the column's type
     * @param step the positive step
     */
    record MultipleOf(Rule rule, NumberLine numberLine, BigDecimal step) implements Constraint {
        @Override
        public boolean holds(String text) {
            return numberLine.written(text).remainder(step).signum() == 0;
        }
    }

    /**
     * Limits on the number of characters.
     *
     * @param rule the rule
     * @param min the minimum length
     * @param max the maximum length
     */
    record Length(Rule rule, int min, int max) implements Constraint {
        @Override
        public boolean holds(String text) {
            int length = text.codePointCount(0, text.length());
            return min <= length && length <= max;
        }
    }

    /**
     * A standard format.
     *
     * @param rule the rule
     * @param form the format
     */
    record Formatted(Rule rule, StandardFormat form) implements Constraint {
        @Override
        public boolean holds(String text) {
            return form.holds(text);
        }
    }

    /**
     * A list of allowed values.
     *
     * @param rule the rule
     * @param values the allowed values
     */
    record OneOf(Rule rule, List<String> values) implements Constraint {
        public OneOf {
            values = List.copyOf(values);
        }

        @Override
        public boolean holds(String text) {
            return values.contains(text);
        }
    }

    /**
     * A regular expression.
     *
     * @param rule the rule
     * @param expression the expression as parsed for the generator
     * @param judge the expression as compiled by the JDK, for an independent check
     */
    record Matching(Rule rule, Regex expression, Pattern judge) implements Constraint {
        @Override
        public boolean holds(String text) {
            return judge.matcher(text).matches();
        }
    }
}
