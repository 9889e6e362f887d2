package io.runink.synth.generator;

import io.runink.synth.value.NumberLine;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** Generates values of an ordered type between two ticks, inclusive. */
final class RangeGenerator implements ValueGenerator {

    /** Ticks below this magnitude can be added and subtracted as longs. */
    private static final BigInteger NEAR = BigInteger.TWO.pow(61);

    private final NumberLine numberLine;
    private final BigInteger low;
    private final BigInteger high;
    private final boolean near;
    private final long nearLow;
    private final long nearHigh;
    private final BigInteger first;
    private final long size;

    RangeGenerator(NumberLine numberLine, BigInteger low, BigInteger high) {
        this.numberLine = numberLine;
        this.low = low;
        this.high = high;
        this.near = low.abs().compareTo(NEAR) < 0 && high.abs().compareTo(NEAR) < 0;
        this.nearLow = near ? low.longValueExact() : 0;
        this.nearHigh = near ? high.longValueExact() : 0;
        BigInteger all = high.subtract(low).add(BigInteger.ONE);
        this.size = all.min(BigInteger.valueOf(SIZE_MAX)).longValueExact();
        boolean spansZero = low.signum() < 0 && high.signum() > 0;
        BigInteger start = spansZero && !near ? low.max(NEAR.negate()) : low;
        this.first = start.min(high.subtract(BigInteger.valueOf(size - 1)));
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public String at(long index) {
        return near
                ? numberLine.text(nearLow + index)
                : numberLine.text(first.add(BigInteger.valueOf(index)));
    }

    @Override
    public String draw(SplittableRandom random) {
        return near ? numberLine.text(drawNear(random)) : numberLine.text(drawFar(random));
    }

    private long drawNear(SplittableRandom random) {
        if (numberLine.clustersAtZero() && random.nextInt(4) != 0) {
            long offset = random.nextLong(1L << random.nextInt(61));
            long tick = anchor(offset, random.nextBoolean());
            if (tick >= nearLow && tick <= nearHigh) {
                return tick;
            }
        }
        return random.nextLong(nearLow, nearHigh + 1);
    }

    private long anchor(long offset, boolean negative) {
        if (nearLow > 0) {
            return nearLow + offset;
        }
        if (nearHigh < 0) {
            return nearHigh - offset;
        }
        return negative ? -offset : offset;
    }

    private BigInteger drawFar(SplittableRandom random) {
        BigInteger all = high.subtract(low).add(BigInteger.ONE);
        int bits = random.nextInt(all.bitLength() + 1);
        BigInteger offset = new BigInteger(bits, Random.from(random));
        BigInteger tick;
        if (low.signum() > 0) {
            tick = low.add(offset);
        } else if (high.signum() < 0) {
            tick = high.subtract(offset);
        } else {
            tick = random.nextBoolean() ? offset.negate() : offset;
        }
        boolean inside = tick.compareTo(low) >= 0 && tick.compareTo(high) <= 0;
        return inside ? tick : low.add(offset.mod(all));
    }

    @Override
    public List<String> edgeCases() {
        List<String> edgeCases = new ArrayList<>();
        edgeCases.add(numberLine.text(low));
        edgeCases.add(numberLine.text(high));
        if (low.signum() < 0 && high.signum() > 0) {
            edgeCases.add(numberLine.text(BigInteger.ZERO));
        }
        return edgeCases;
    }
}
