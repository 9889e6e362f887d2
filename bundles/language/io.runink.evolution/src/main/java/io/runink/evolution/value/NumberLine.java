package io.runink.evolution.value;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Rule;
import io.runink.evolution.value.NumericRange.Bound;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The valid numbers of a field, modeled as multiples of a step between two limits so that searches
 * reduce to arithmetic. Floats use a step of one millionth.
 */
final class NumberLine {

    private static final BigDecimal MILLIONTH = BigDecimal.ONE.movePointLeft(6);

    private final NumericRange span;
    private final BigDecimal step;
    private final boolean dense;
    private final @Nullable BigInteger least;
    private final @Nullable BigInteger most;
    private final BigDecimal usual;

    private NumberLine(DataType type, NumericRange span) {
        this.span = span;
        this.dense = type.kind() == DataType.Kind.FLOAT32 || type.kind() == DataType.Kind.FLOAT64;
        this.step = span.step() == null ? MILLIONTH : span.step();
        this.least = span.low() == null ? null : above(span.low());
        this.most = span.high() == null ? null : below(span.high());
        this.usual = Numerals.usual(type);
    }

    static NumberLine of(ContractField place) {
        NumericRange span = NumericRange.of(place.type());
        for (Rule rule : place.rules()) {
            span = span.and(NumericRange.of(rule, place.type()).orElse(NumericRange.ALL));
        }
        return new NumberLine(place.type(), span);
    }

    /** Returns a field's valid numbers, restricted to an additional span. */
    static NumberLine of(ContractField place, NumericRange more) {
        return new NumberLine(place.type(), of(place).span.and(more));
    }

    /** Returns the first multiple that satisfies a lower limit. */
    private BigInteger above(Bound bound) {
        BigInteger first = whole(bound.value(), RoundingMode.CEILING);
        return !bound.inclusive() && times(first).compareTo(bound.value()) == 0
                ? first.add(BigInteger.ONE)
                : first;
    }

    /** Returns the last multiple that satisfies an upper limit. */
    private BigInteger below(Bound bound) {
        BigInteger last = whole(bound.value(), RoundingMode.FLOOR);
        return !bound.inclusive() && times(last).compareTo(bound.value()) == 0
                ? last.subtract(BigInteger.ONE)
                : last;
    }

    private BigInteger whole(BigDecimal value, RoundingMode rounding) {
        return value.divide(step, 0, rounding).toBigInteger();
    }

    private BigDecimal times(BigInteger multiple) {
        return step.multiply(new BigDecimal(multiple));
    }

    private boolean has(BigInteger multiple) {
        return (least == null || multiple.compareTo(least) >= 0)
                && (most == null || multiple.compareTo(most) <= 0);
    }

    /** Clamps a multiple to the limits. */
    private BigInteger nearest(BigInteger multiple) {
        BigInteger up = least == null ? multiple : multiple.max(least);
        return most == null ? up : up.min(most);
    }

    /** Returns sample numbers: typical values first, then the extremes. */
    List<BigDecimal> some(int count) {
        BigInteger middle = nearest(whole(usual, RoundingMode.CEILING));
        Set<BigInteger> chosen = new LinkedHashSet<>();
        chosen.add(middle);
        chosen.add(middle.add(BigInteger.ONE));
        chosen.add(least == null ? middle : least);
        chosen.add(most == null ? middle : most);
        chosen.add(BigInteger.ZERO);
        for (int i = 2; i <= count; i++) {
            chosen.add(middle.add(BigInteger.valueOf(i)));
            chosen.add(middle.subtract(BigInteger.valueOf(i - 1L)));
        }
        return chosen.stream().filter(this::has).limit(count).map(this::times).toList();
    }

    /** Returns a valid number outside another span, or empty if none is found. */
    Optional<BigDecimal> beyond(NumericRange other) {
        List<BigInteger> chosen = new ArrayList<>();
        if (other.low() != null) {
            chosen.add(below(new Bound(other.low().value(), !other.low().inclusive())));
        }
        if (other.high() != null) {
            chosen.add(above(new Bound(other.high().value(), !other.high().inclusive())));
        }
        if (other.step() != null) {
            // Of two adjacent numbers, one is not a multiple of the other step, unless all are.
            BigInteger near = nearest(whole(usual, RoundingMode.CEILING));
            chosen.add(near);
            chosen.add(near.add(BigInteger.ONE));
            chosen.add(near.subtract(BigInteger.ONE));
        }
        return chosen.stream()
                .map(this::nearest)
                .filter(this::has)
                .map(this::times)
                .filter(it -> !other.contains(it))
                .findFirst();
    }

    /** Returns whether another span provably contains all valid numbers. */
    boolean within(NumericRange other) {
        if (beyond(other).isPresent()) {
            return false;
        }
        if (!dense) {
            return true;
        }
        boolean multiples =
                other.step() == null
                        || (span.step() != null
                                && span.step().remainder(other.step()).signum() == 0);
        return multiples && other.spans(span);
    }
}
