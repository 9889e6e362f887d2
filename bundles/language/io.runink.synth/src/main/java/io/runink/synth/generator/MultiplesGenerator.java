package io.runink.synth.generator;

import io.runink.synth.value.NumberLine;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Generates integer multiples of a number within bounds. */
public final class MultiplesGenerator implements ValueGenerator {

    private final BigDecimal step;
    private final int scale;
    private final BigInteger first;
    private final long size;
    private final List<BigInteger> edges;

    private MultiplesGenerator(
            BigDecimal step, int scale, BigInteger first, long size, List<BigInteger> edges) {
        this.step = step;
        this.scale = scale;
        this.first = first;
        this.size = size;
        this.edges = edges;
    }

    /**
     * Returns a generator of the multiples of a step, or empty if there are none.
     *
     * @param numberLine the type's number line, whose ticks are the representable values
     * @param low the minimum value
     * @param high the maximum value
     */
    static Optional<ValueGenerator> of(
            NumberLine numberLine, BigDecimal step, BigDecimal low, BigDecimal high) {
        BigDecimal stride = numberLine.floating() ? step : writable(step, numberLine.scale());
        BigDecimal least = low;
        BigDecimal most = high;
        if (numberLine.floating()) {
            // Limit the digits, so that the decimal form survives a round trip through a float.
            BigDecimal digits = BigDecimal.TEN.pow(numberLine.single() ? 6 : 15);
            BigDecimal end = digits.multiply(stride.ulp()).subtract(stride.ulp());
            least = least.max(end.negate());
            most = most.min(end);
        }
        BigInteger from = floor(least.negate(), stride).negate();
        BigInteger to = floor(most, stride);
        if (from.compareTo(to) > 0) {
            return Optional.empty();
        }
        BigInteger limit = BigInteger.valueOf(SIZE_MAX);
        BigInteger all = to.subtract(from).add(BigInteger.ONE);
        BigInteger start = from;
        if (all.compareTo(limit) > 0 && from.signum() < 0) {
            start = from.max(limit.shiftRight(1).negate());
        }
        long size = to.subtract(start).add(BigInteger.ONE).min(limit).longValueExact();
        List<BigInteger> edges = new ArrayList<>(List.of(from, to));
        if (from.signum() < 0 && to.signum() > 0) {
            edges.add(BigInteger.ZERO);
        }
        int scale = numberLine.floating() ? Math.max(0, stride.scale()) : numberLine.scale();
        return Optional.of(new MultiplesGenerator(stride, scale, start, size, edges));
    }

    /** Returns the smallest multiple of a step that is representable at the given scale. */
    public static BigDecimal writable(BigDecimal step, int scale) {
        BigDecimal ticks = step.movePointRight(scale).stripTrailingZeros();
        if (ticks.scale() <= 0) {
            return step;
        }
        BigInteger one = BigInteger.TEN.pow(ticks.scale());
        BigInteger common = one.gcd(ticks.unscaledValue());
        return new BigDecimal(ticks.unscaledValue().divide(common), scale);
    }

    private static BigInteger floor(BigDecimal number, BigDecimal stride) {
        BigDecimal[] parts = number.divideAndRemainder(stride);
        BigInteger whole = parts[0].toBigInteger();
        return parts[1].signum() < 0 ? whole.subtract(BigInteger.ONE) : whole;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public String at(long index) {
        return text(first.add(BigInteger.valueOf(index)));
    }

    @Override
    public String draw(SplittableRandom random) {
        if (random.nextInt(4) == 0) {
            return at(random.nextLong(size));
        }
        // Prefer small multiples, which are more common.
        int bits = 64 - Long.numberOfLeadingZeros(size);
        return at(Math.floorMod(nearest() + random.nextLong(1L << random.nextInt(bits)), size));
    }

    private long nearest() {
        return first.signum() < 0 && first.negate().bitLength() < 62
                ? Math.min(size - 1, first.negate().longValueExact())
                : 0;
    }

    @Override
    public List<String> edgeCases() {
        return edges.stream().map(this::text).toList();
    }

    private String text(BigInteger times) {
        BigDecimal value = step.multiply(new BigDecimal(times));
        return value.setScale(scale).toPlainString();
    }
}
