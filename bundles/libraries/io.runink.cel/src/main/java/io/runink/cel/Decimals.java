package io.runink.cel;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Result types and arithmetic for exact decimals with at most 38 digits. */
final class Decimals {

    /** Maximum precision. */
    static final int DIGITS_MAX = 38;

    /** The scale of a quotient, if its integer digits leave enough precision. */
    private static final int QUOTIENT_SCALE = 18;

    /** Minimum scale of a quotient. */
    private static final int QUOTIENT_SCALE_MIN = 6;

    /** The decimal type that fits every int64. */
    static final Type.Decimal OF_INT = new Type.Decimal(19, 0);

    private Decimals() {}

    /** Returns the smallest type that fits a literal, or null if none does. */
    static Type.@org.jspecify.annotations.Nullable Decimal typeOf(BigDecimal literal) {
        // Check this first, because the digits of 1e999999999 would not fit in memory.
        if (literal.scale() > DIGITS_MAX
                || (long) literal.precision() - literal.scale() > DIGITS_MAX) {
            return null;
        }
        int scale = Math.max(0, literal.scale());
        int whole = Math.max(0, literal.precision() - literal.scale());
        int precision = Math.max(1, whole + scale);
        return precision > DIGITS_MAX ? null : new Type.Decimal(precision, scale);
    }

    /** Returns the type of a sum, a difference or a choice between two values. */
    static Type.Decimal union(Type.Decimal left, Type.Decimal right, int carry) {
        int scale = Math.max(left.scale(), right.scale());
        int whole = Math.max(left.whole(), right.whole()) + carry;
        return new Type.Decimal(Math.min(DIGITS_MAX, Math.max(1, whole + scale)), scale);
    }

    static Type.Decimal product(Type.Decimal left, Type.Decimal right) {
        int scale = left.scale() + right.scale();
        int whole = left.whole() + right.whole();
        if (whole + scale > DIGITS_MAX) {
            // Reduce the scale to fit the integer digits, but not below either factor's scale.
            scale = Math.max(DIGITS_MAX - whole, Math.max(left.scale(), right.scale()));
        }
        return new Type.Decimal(Math.min(DIGITS_MAX, whole + scale), scale);
    }

    static Type.Decimal quotient(Type.Decimal left, Type.Decimal right) {
        int whole = left.whole() + right.scale();
        int scale = Math.min(QUOTIENT_SCALE, DIGITS_MAX - whole);
        scale = Math.max(scale, Math.max(QUOTIENT_SCALE_MIN, left.scale()));
        return new Type.Decimal(Math.min(DIGITS_MAX, whole + scale), scale);
    }

    /**
     * Rounds a value half up to the type's scale.
     *
     * @throws CelEvaluationException if the result has too many digits
     */
    static BigDecimal fit(BigDecimal value, Type.Decimal type) {
        if (value.scale() == type.scale() && value.precision() <= DIGITS_MAX) {
            return value;
        }
        // Check the magnitude first, because expanding 1e999999999 would exhaust memory.
        long whole = (long) value.precision() - value.scale();
        if (value.signum() == 0 || whole < -type.scale()) {
            return BigDecimal.ZERO.setScale(type.scale());
        }
        if (whole > DIGITS_MAX) {
            throw new CelEvaluationException("the number has more than 38 digits");
        }
        BigDecimal scaled = value.setScale(type.scale(), RoundingMode.HALF_UP);
        if (scaled.precision() > DIGITS_MAX) {
            throw new CelEvaluationException("the number has more than 38 digits");
        }
        return scaled;
    }

    /**
     * Converts a value to the type's scale without rounding.
     *
     * @throws CelEvaluationException if it has more integer or fractional digits than the type
     *     allows
     */
    static BigDecimal exact(BigDecimal value, Type.Decimal type) {
        BigDecimal bare = value.signum() == 0 ? BigDecimal.ZERO : value.stripTrailingZeros();
        if (bare.scale() > type.scale() || bare.precision() - bare.scale() > type.whole()) {
            throw new CelEvaluationException("the number does not fit " + type);
        }
        return bare.setScale(type.scale());
    }

    static BigDecimal divide(BigDecimal left, BigDecimal right, Type.Decimal type) {
        if (right.signum() == 0) {
            throw new CelEvaluationException("division by zero");
        }
        return fit(left.divide(right, type.scale(), RoundingMode.HALF_UP), type);
    }
}
