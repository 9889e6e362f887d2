package io.runink.synth.value;

import io.runink.api.contract.DataType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

/**
 * Maps the values of an ordered type to integers, called ticks: tick {@code n} is {@code n} steps
 * from zero. The step is one for integers, the last digit for decimals, a day for dates, and a
 * microsecond for times. For floating-point numbers it is a power of two, so every tick is exact in
 * binary and compares identically with a bound however a check performs the comparison.
 */
public final class NumberLine {

    private static final BigInteger MICROS = BigInteger.valueOf(1_000_000);
    private static final BigInteger FIRST_TIMESTAMP = micros(Instant.parse("0001-01-01T00:00:00Z"));
    private static final BigInteger LAST_TIMESTAMP =
            micros(Instant.parse("9999-12-31T23:59:59.999999Z"));

    /** The characters of all ordered types except floating-point numbers. */
    private static final Pattern EXACT = Pattern.compile("[-+:.0-9TZ]{1,40}");

    /** The smallest floating-point step is 2^-100, because smaller steps are unreadable. */
    private static final int POWER_MAX = 100;

    private final DataType type;
    private final int power;

    private NumberLine(DataType type, int power) {
        this.type = type;
        this.power = power;
    }

    public static boolean isOrdered(DataType type) {
        return switch (type.kind()) {
            case STRING, BOOLEAN, BYTES, STRUCT, LIST, MAP -> false;
            default -> true;
        };
    }

    public static NumberLine of(DataType type) {
        return new NumberLine(
                type,
                switch (type.kind()) {
                    case FLOAT32 -> 6;
                    case FLOAT64 -> 10;
                    default -> 0;
                });
    }

    /** Returns a number line whose step puts at least 1,000 ticks in the interval. */
    public NumberLine fitting(BigDecimal low, BigDecimal high) {
        if (!floating()) {
            return this;
        }
        BigDecimal magnitude = low.abs().max(high.abs());
        int fine = power;
        while (new NumberLine(type, fine).outside(magnitude) && fine > -POWER_MAX) {
            fine--;
        }
        while (fine < POWER_MAX
                && new NumberLine(type, fine)
                                .steps(high.subtract(low))
                                .compareTo(BigDecimal.valueOf(1000))
                        < 0
                && !new NumberLine(type, fine + 1).outside(magnitude)) {
            fine++;
        }
        return new NumberLine(type, fine);
    }

    private boolean outside(BigDecimal magnitude) {
        return steps(magnitude).compareTo(new BigDecimal(lastTick())) > 0;
    }

    public boolean floating() {
        return type.kind() == DataType.Kind.FLOAT32 || type.kind() == DataType.Kind.FLOAT64;
    }

    /** Whether the type is a 32-bit float. */
    public boolean single() {
        return type.kind() == DataType.Kind.FLOAT32;
    }

    /** Returns the scale of a decimal type, or 0 for other types. */
    public int scale() {
        return type.scale();
    }

    /** Returns the tick of the type's maximum value. */
    public BigInteger lastTick() {
        return switch (type.kind()) {
            case INT8 -> BigInteger.valueOf(Byte.MAX_VALUE);
            case INT16 -> BigInteger.valueOf(Short.MAX_VALUE);
            case INT32 -> BigInteger.valueOf(Integer.MAX_VALUE);
            case INT64 -> BigInteger.valueOf(Long.MAX_VALUE);
            // Stay within the 24-bit and 53-bit significands.
            case FLOAT32 -> BigInteger.TWO.pow(23);
            case FLOAT64 -> BigInteger.TWO.pow(52);
            case DECIMAL -> BigInteger.TEN.pow(type.precision()).subtract(BigInteger.ONE);
            case DATE -> BigInteger.valueOf(LocalDate.of(9999, 12, 31).toEpochDay());
            case TIME -> BigInteger.valueOf(86_400_000_000L - 1);
            case TIMESTAMP -> LAST_TIMESTAMP;
            case STRING, BOOLEAN, BYTES, STRUCT, LIST, MAP ->
                    throw new IllegalStateException(type.toString());
        };
    }

    /** Returns the tick of the type's minimum value. */
    public BigInteger firstTick() {
        return switch (type.kind()) {
            case INT8, INT16, INT32, INT64 -> lastTick().negate().subtract(BigInteger.ONE);
            case FLOAT32, FLOAT64, DECIMAL -> lastTick().negate();
            case DATE -> BigInteger.valueOf(LocalDate.of(1, 1, 1).toEpochDay());
            case TIME -> BigInteger.ZERO;
            case TIMESTAMP -> FIRST_TIMESTAMP;
            case STRING, BOOLEAN, BYTES, STRUCT, LIST, MAP ->
                    throw new IllegalStateException(type.toString());
        };
    }

    /**
     * Returns the minimum to generate if no rule sets one: the type's own minimum for fixed-size
     * numbers, and a realistic value for other types.
     */
    public BigDecimal usualMin() {
        return switch (type.kind()) {
            case FLOAT32 -> BigDecimal.valueOf(-(1L << 17));
            case FLOAT64 -> BigDecimal.valueOf(-(1L << 40));
            case DATE -> BigDecimal.valueOf(LocalDate.of(1900, 1, 1).toEpochDay());
            case TIMESTAMP -> BigDecimal.ZERO;
            default -> value(firstTick());
        };
    }

    /** Returns the maximum to generate if no rule sets one. */
    public BigDecimal usualMax() {
        return switch (type.kind()) {
            case FLOAT32, FLOAT64 -> usualMin().negate();
            case DATE -> BigDecimal.valueOf(LocalDate.of(2100, 12, 31).toEpochDay());
            case TIMESTAMP -> new BigDecimal(micros(Instant.parse("2100-01-01T00:00:00Z")));
            default -> value(lastTick());
        };
    }

    /**
     * Returns a value's position, which {@link #floor} or {@link #ceiling} converts to a tick.
     *
     * @throws IllegalArgumentException if the string cannot be parsed for this kind of type
     */
    public BigDecimal number(String text) {
        try {
            return switch (type.kind()) {
                case DATE -> BigDecimal.valueOf(LocalDate.parse(text).toEpochDay());
                case TIME ->
                        BigDecimal.valueOf(LocalTime.parse(text).toNanoOfDay()).movePointLeft(3);
                case TIMESTAMP -> new BigDecimal(micros(Instant.parse(text)));
                default -> new BigDecimal(text);
            };
        } catch (DateTimeException | NumberFormatException e) {
            throw new IllegalArgumentException("'" + text + "' is not a valid " + type, e);
        }
    }

    /** Whether a string is a valid value of the type. */
    boolean contains(String text) {
        try {
            if (!type.kind().name().startsWith("FLOAT") && !EXACT.matcher(text).matches()) {
                return false;
            }
            BigDecimal number = number(text);
            if (floating()) {
                return true;
            }
            BigDecimal tick = steps(number).stripTrailingZeros();
            return tick.scale() <= 0
                    && tick.toBigIntegerExact().compareTo(firstTick()) >= 0
                    && tick.toBigIntegerExact().compareTo(lastTick()) <= 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns the shortest decimal that parses to the same value of the type. */
    public BigDecimal written(String text) {
        return switch (type.kind()) {
            case FLOAT32 -> new BigDecimal(Float.toString(Float.parseFloat(text)));
            case FLOAT64 -> new BigDecimal(Double.toString(Double.parseDouble(text)));
            default -> number(text);
        };
    }

    /** Returns the last tick at or before a value. */
    public BigInteger floor(BigDecimal number) {
        return steps(number).setScale(0, RoundingMode.FLOOR).toBigIntegerExact();
    }

    /** Returns the first tick at or after a value. */
    public BigInteger ceiling(BigDecimal number) {
        return steps(number).setScale(0, RoundingMode.CEILING).toBigIntegerExact();
    }

    /** Returns the value at a tick. */
    public BigDecimal value(BigInteger tick) {
        if (floating()) {
            return new BigDecimal(tick).multiply(twoTo(-power)).stripTrailingZeros();
        }
        return new BigDecimal(tick, type.scale());
    }

    /** Formats the value at a tick. */
    public String text(BigInteger tick) {
        return switch (type.kind()) {
            case DATE, TIME, TIMESTAMP -> text(tick.longValueExact());
            default -> value(tick).toPlainString();
        };
    }

    /** Formats the value at a tick that fits in a long. */
    public String text(long tick) {
        return switch (type.kind()) {
            case INT8, INT16, INT32, INT64 -> Long.toString(tick);
            case DECIMAL -> BigDecimal.valueOf(tick, type.scale()).toPlainString();
            case DATE -> LocalDate.ofEpochDay(tick).toString();
            case TIME -> time(tick);
            case TIMESTAMP -> Instant.EPOCH.plus(tick, ChronoUnit.MICROS).toString();
            default -> value(BigInteger.valueOf(tick)).toPlainString();
        };
    }

    /** Formats a time with seconds, which {@code LocalTime} omits when they are zero. */
    private static String time(long micros) {
        String text = LocalTime.ofNanoOfDay(micros * 1000).toString();
        return text.length() == "00:00".length() ? text + ":00" : text;
    }

    private BigDecimal steps(BigDecimal number) {
        return floating() ? number.multiply(twoTo(power)) : number.movePointRight(type.scale());
    }

    private static BigDecimal twoTo(int exponent) {
        BigDecimal two = BigDecimal.TWO.pow(Math.abs(exponent));
        // A power of two has a finite decimal reciprocal: 5^n / 10^n.
        return exponent >= 0
                ? two
                : new BigDecimal(BigInteger.valueOf(5).pow(-exponent), -exponent);
    }

    private static BigInteger micros(Instant instant) {
        return BigInteger.valueOf(instant.getEpochSecond())
                .multiply(MICROS)
                .add(BigInteger.valueOf(instant.getNano() / 1000));
    }

    /** Whether real values cluster near zero, as amounts do and dates do not. */
    public boolean clustersAtZero() {
        return !temporal();
    }

    /** Whether the type is a date, time or timestamp. */
    public boolean temporal() {
        return switch (type.kind()) {
            case DATE, TIME, TIMESTAMP -> true;
            default -> false;
        };
    }
}
