package io.runink.step.gather.aggregate;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.spill.ColumnReader;
import io.runink.spill.GroupTable;
import io.runink.spill.RowBytes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Computes the sum or average of integers or decimals. Sums use 192 bits, which 2⁶³ values of 38
 * digits cannot overflow, so only the final result needs a range check.
 */
final class DecimalSum implements Accumulator {

    /** Three words for the sum, least significant first, and one for the count. */
    static final int STATE_BYTES = 32;

    private static final int COUNT = 24;

    /** Any long has at most this many digits. */
    private static final int LONG_DIGITS = 19;

    private final int place;
    private final int column;
    private final int scale;
    private final Field output;
    private final boolean average;
    private final ColumnReader values = new ColumnReader();

    /**
     * Creates the accumulator.
     *
     * @param place the offset of its state
     * @param column the column to sum
     * @param scale the column's scale
     * @param output the output column
     * @param average whether to divide by the number of values
     */
    DecimalSum(int place, int column, int scale, Field output, boolean average) {
        this.place = place;
        this.column = column;
        this.scale = scale;
        this.output = output;
        this.average = average;
    }

    @Override
    public void bind(VectorSchemaRoot rows) {
        values.bind(rows.getVector(column));
    }

    @Override
    public int add(GroupTable groups, long[] found, int count, int row, long number) {
        for (int i = 0; i < count; i++) {
            if (!values.isNull(row + i)) {
                long high = values.high(row + i);
                add(groups, found[i], values.low(row + i), high, high >> 63);
                groups.increase(found[i], place + COUNT, 1);
            }
        }
        return count;
    }

    private void add(GroupTable groups, long group, long low, long middle, long high) {
        long sum = groups.increase(group, place, low);
        long carry = Long.compareUnsigned(sum, low) < 0 ? 1 : 0;

        if (middle == -carry && high == -carry) {
            // The usual case: the upper words add up to zero.
            return;
        }
        long own = groups.get(group, place + 8);
        long next = own + middle;
        long nextCarry = Long.compareUnsigned(next, middle) < 0 ? 1 : 0;
        next += carry;
        nextCarry += carry == 1 && next == 0 ? 1 : 0;
        groups.set(group, place + 8, next);
        groups.set(group, place + 16, groups.get(group, place + 16) + high + nextCarry);
    }

    @Override
    public void save(GroupTable groups, long group, RowBytes into) {
        for (int word = 0; word < STATE_BYTES; word += 8) {
            into.putLong(groups.get(group, place + word));
        }
    }

    @Override
    public int merge(GroupTable groups, long group, byte[] from, int offset) {
        add(
                groups,
                group,
                RowBytes.getLong(from, offset),
                RowBytes.getLong(from, offset + 8),
                RowBytes.getLong(from, offset + 16));
        long count = groups.get(group, place + COUNT) + RowBytes.getLong(from, offset + COUNT);
        groups.set(group, place + COUNT, count);
        return offset + STATE_BYTES;
    }

    @Override
    public void write(GroupTable groups, long group, FieldVector into, int row) {
        long count = groups.get(group, place + COUNT);
        if (count == 0) {
            return;
        }
        long low = groups.get(group, place);
        long middle = groups.get(group, place + 8);
        long high = groups.get(group, place + 16);
        boolean small = middle == low >> 63 && high == middle;
        if (small
                && !average
                && output.type().precision() >= LONG_DIGITS
                && into instanceof DecimalVector numbers) {
            numbers.setSafe(row, low);
            return;
        }
        BigInteger sum =
                small
                        ? BigInteger.valueOf(low)
                        : BigInteger.valueOf(high)
                                .shiftLeft(128)
                                .or(unsigned(middle).shiftLeft(64))
                                .or(unsigned(low));
        BigDecimal value = new BigDecimal(sum, scale);
        switch (into) {
            case BigIntVector numbers -> {
                if (sum.bitLength() > 63) {
                    throw tooLarge();
                }
                numbers.setSafe(row, sum.longValue());
            }
            case DecimalVector numbers -> {
                DataType type = output.type();
                BigDecimal result =
                        average
                                ? value.divide(
                                        BigDecimal.valueOf(count),
                                        type.scale(),
                                        RoundingMode.HALF_UP)
                                : value;
                if (result.precision() > type.precision()) {
                    throw tooLarge();
                }
                numbers.setSafe(row, result);
            }
            case Float8Vector numbers -> numbers.setSafe(row, mean(value, count));
            default ->
                    throw new IllegalArgumentException(
                            "unsupported type for a sum: " + into.getField());
        }
    }

    private static double mean(BigDecimal sum, long count) {
        return sum.divide(BigDecimal.valueOf(count), java.math.MathContext.DECIMAL128)
                .doubleValue();
    }

    private static BigInteger unsigned(long word) {
        BigInteger value = BigInteger.valueOf(word & Long.MAX_VALUE);
        return word < 0 ? value.setBit(63) : value;
    }

    private RuntimeException tooLarge() {
        return GatherError.SUM_TOO_LARGE.exception(
                "the value of column '"
                        + output.name()
                        + "' in a group is too large for "
                        + output.type(),
                "cast the summed column to a decimal with a smaller scale, or group by more"
                        + " columns");
    }
}
