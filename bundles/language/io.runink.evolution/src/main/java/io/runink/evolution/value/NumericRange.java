package io.runink.evolution.value;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Rule;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A numeric range with an optional step. Dates, times and timestamps are represented as numbers by
 * {@link Numerals}.
 *
 * @param low the lower limit; null if unlimited
 * @param high the upper limit; null if unlimited
 * @param step the number that all values are multiples of; null if there is none
 */
record NumericRange(@Nullable Bound low, @Nullable Bound high, @Nullable BigDecimal step) {

    /** The magnitude at which a {@code float} rounds to infinity: 2^128 - 2^103. */
    private static final BigDecimal FLOAT_END =
            new BigDecimal(BigInteger.TWO.pow(128).subtract(BigInteger.TWO.pow(103)));

    /** The magnitude at which a {@code double} rounds to infinity: 2^1024 - 2^970. */
    private static final BigDecimal DOUBLE_END =
            new BigDecimal(BigInteger.TWO.pow(1024).subtract(BigInteger.TWO.pow(970)));

    static final NumericRange ALL = new NumericRange(null, null, null);

    /** One end of a span. */
    record Bound(BigDecimal value, boolean inclusive) {

        static Bound to(BigDecimal value) {
            return new Bound(value, true);
        }

        static Bound before(BigDecimal value) {
            return new Bound(value, false);
        }
    }

    static NumericRange of(Bound low, Bound high) {
        return new NumericRange(low, high, null);
    }

    /** Returns the span of a type's values. */
    static NumericRange of(DataType type) {
        return switch (type.kind()) {
            case INT8 -> whole(7);
            case INT16 -> whole(15);
            case INT32 -> whole(31);
            case INT64 -> whole(63);
            case FLOAT32 -> of(Bound.before(FLOAT_END.negate()), Bound.before(FLOAT_END));
            case FLOAT64 -> of(Bound.before(DOUBLE_END.negate()), Bound.before(DOUBLE_END));
            case DECIMAL -> {
                BigDecimal end = BigDecimal.TEN.pow(type.precision() - type.scale());
                yield new NumericRange(
                        Bound.before(end.negate()),
                        Bound.before(end),
                        BigDecimal.ONE.movePointLeft(type.scale()));
            }
            case DATE -> text(type, "0000-01-01", "9999-12-31");
            case TIME -> text(type, "00:00:00", "23:59:59.999999");
            case TIMESTAMP -> text(type, "0000-01-01T00:00:00Z", "9999-12-31T23:59:59.999999Z");
            default -> ALL;
        };
    }

    private static NumericRange whole(int bits) {
        BigDecimal end = new BigDecimal(BigInteger.TWO.pow(bits));
        return new NumericRange(Bound.to(end.negate()), Bound.before(end), BigDecimal.ONE);
    }

    private static NumericRange text(DataType type, String first, String last) {
        return new NumericRange(
                Bound.to(Numerals.read(type, first).orElseThrow()),
                Bound.to(Numerals.read(type, last).orElseThrow()),
                BigDecimal.ONE);
    }

    /** Returns the values that a rule accepts, or empty if it is not a numeric rule. */
    static Optional<NumericRange> of(Rule rule, DataType type) {
        return switch (rule.kind()) {
            case "range" ->
                    Optional.of(
                            switch (rule.name()) {
                                case "greater-than" ->
                                        new NumericRange(
                                                bound(rule, "value", type, false), null, null);
                                case "at-least" ->
                                        new NumericRange(
                                                bound(rule, "value", type, true), null, null);
                                case "less-than" ->
                                        new NumericRange(
                                                null, bound(rule, "value", type, false), null);
                                case "at-most" ->
                                        new NumericRange(
                                                null, bound(rule, "value", type, true), null);
                                default ->
                                        of(
                                                bound(rule, "from", type, true),
                                                bound(rule, "to", type, true));
                            });
            case "multiple-of" ->
                    Optional.of(new NumericRange(null, null, new BigDecimal(rule.value("value"))));
            default -> Optional.empty();
        };
    }

    private static Bound bound(Rule rule, String name, DataType type, boolean inclusive) {
        String text = rule.value(name);
        return new Bound(
                type.kind().numeric()
                        ? new BigDecimal(text)
                        : Numerals.read(type, text).orElseThrow(),
                inclusive);
    }

    /** Returns the intersection. */
    NumericRange and(NumericRange other) {
        return new NumericRange(
                tighter(low, other.low, true),
                tighter(high, other.high, false),
                step(step, other.step));
    }

    private static @Nullable Bound tighter(
            @Nullable Bound one, @Nullable Bound other, boolean lower) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        int order = one.value().compareTo(other.value());
        if (order == 0) {
            return one.inclusive() ? other : one;
        }
        return order > 0 == lower ? one : other;
    }

    /** Returns the least common multiple of two steps. */
    static @Nullable BigDecimal step(@Nullable BigDecimal one, @Nullable BigDecimal other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        int scale = Math.max(0, Math.max(one.scale(), other.scale()));
        BigInteger first = one.setScale(scale).unscaledValue();
        BigInteger second = other.setScale(scale).unscaledValue();
        return new BigDecimal(first.multiply(second).divide(first.gcd(second)), scale);
    }

    boolean contains(BigDecimal value) {
        return (low == null || order(value, low) > 0)
                && (high == null || order(high.value(), new Bound(value, high.inclusive())) > 0)
                && (step == null || value.remainder(step).signum() == 0);
    }

    /** Returns a positive number if a value satisfies a lower limit. */
    private static int order(BigDecimal value, Bound bound) {
        int order = value.compareTo(bound.value());
        return order == 0 && bound.inclusive() ? 1 : order;
    }

    /** Returns whether this range contains another, ignoring steps. */
    boolean spans(NumericRange other) {
        return (low == null || Bounds.same(tighter(low, other.low, true), other.low))
                && (high == null || Bounds.same(tighter(high, other.high, false), other.high));
    }

    /** Compares limits numerically, so that 1.0 equals 1. */
    private static final class Bounds {
        static boolean same(@Nullable Bound one, @Nullable Bound other) {
            return one != null
                    && other != null
                    && one.inclusive() == other.inclusive()
                    && one.value().compareTo(other.value()) == 0;
        }
    }
}
