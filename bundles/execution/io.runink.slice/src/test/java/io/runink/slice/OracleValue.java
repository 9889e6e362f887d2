package io.runink.slice;

import io.runink.api.contract.DataType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses strings independently of the platform, with regular expressions and {@code java.time}.
 * Numbers become {@link BigDecimal}, floats {@link Double}, timestamps microseconds as {@link
 * BigInteger}, and bytes Base64.
 */
final class OracleValue {

    private static final Pattern BLANKS =
            Pattern.compile("^[ \\t\\r\\n\u00a0\u2007\u202f]+|[ \\t\\r\\n\u00a0\u2007\u202f]+$");
    private static final Pattern NUMBER =
            Pattern.compile("-?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([eE][+-]?[0-9]+)?");
    private static final Pattern DATE =
            Pattern.compile(
                    "([0-9]{4})-([0-9]{2})-([0-9]{2})"
                            + "([ Tt]00:00(:00(\\.0+)?)?( ?(Z|z|UTC|[+-]00(:?00)?))?)?");
    private static final Pattern TIME =
            Pattern.compile("([0-9]{2}):([0-9]{2})(?::([0-9]{2})(?:\\.([0-9]+))?)?");
    private static final Pattern STAMP =
            Pattern.compile("(.{10})[Tt ](.+?) ?(Z|z|UTC|([+-])([0-9]{2})(?::?([0-9]{2}))?)");
    private static final BigInteger SECOND = BigInteger.valueOf(1_000_000);
    private static final BigInteger DAY = SECOND.multiply(BigInteger.valueOf(86_400));

    private OracleValue() {}

    /** Returns the value; empty if the string is not valid for the type. */
    static Optional<Object> of(DataType type, String came) {
        String text = type.kind() == DataType.Kind.STRING ? came : stripped(came);
        if (text.isEmpty() && !came.isEmpty()) {
            return Optional.empty();
        }
        try {
            return switch (type.kind()) {
                case STRING -> Optional.of(text);
                case BOOLEAN ->
                        text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")
                                ? Optional.of(text.toLowerCase(Locale.ROOT))
                                : Optional.empty();
                case INT8 -> whole(text, 8);
                case INT16 -> whole(text, 16);
                case INT32 -> whole(text, 32);
                case INT64 -> whole(text, 64);
                case FLOAT32 -> real(text, true);
                case FLOAT64 -> real(text, false);
                case DECIMAL -> decimal(text, type);
                case DATE -> date(text).map(it -> BigInteger.valueOf(it.toEpochDay()));
                case TIME -> time(text).map(it -> it);
                case TIMESTAMP -> stamp(text);
                case BYTES -> bytes(text);
                case STRUCT, LIST, MAP -> throw new IllegalArgumentException(type.toString());
            };
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Removes surrounding whitespace. */
    static String stripped(String text) {
        return BLANKS.matcher(text).replaceAll("");
    }

    private static Optional<Object> whole(String text, int bits) {
        return decimal(text, DataType.decimal(38, 0))
                .filter(it -> ((BigDecimal) it).toBigIntegerExact().bitLength() < bits);
    }

    private static Optional<Object> real(String text, boolean single) {
        if (!NUMBER.matcher(text).matches()) {
            return Optional.empty();
        }
        double value = single ? Float.parseFloat(text) : Double.parseDouble(text);
        return Double.isInfinite(value) ? Optional.empty() : Optional.of(value);
    }

    private static Optional<Object> decimal(String text, DataType type) {
        if (!NUMBER.matcher(text).matches()) {
            return Optional.empty();
        }
        BigDecimal value = new BigDecimal(text).stripTrailingZeros();
        return value.signum() != 0
                        && (value.scale() > type.scale()
                                || value.precision() - value.scale()
                                        > type.precision() - type.scale())
                ? Optional.empty()
                : Optional.of(value);
    }

    private static Optional<LocalDate> date(String text) {
        Matcher matcher = DATE.matcher(text);
        return matcher.matches()
                ? Optional.of(
                        LocalDate.of(
                                Integer.parseInt(matcher.group(1)),
                                Integer.parseInt(matcher.group(2)),
                                Integer.parseInt(matcher.group(3))))
                : Optional.empty();
    }

    private static Optional<BigInteger> time(String text) {
        Matcher matcher = TIME.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String fraction = matcher.group(4) == null ? "" : matcher.group(4);
        BigDecimal micros = new BigDecimal("0." + fraction + "0").movePointRight(6);
        if (micros.stripTrailingZeros().scale() > 0) {
            return Optional.empty();
        }
        LocalTime time =
                LocalTime.of(
                        Integer.parseInt(matcher.group(1)),
                        Integer.parseInt(matcher.group(2)),
                        matcher.group(3) == null ? 0 : Integer.parseInt(matcher.group(3)));
        return Optional.of(
                BigInteger.valueOf(time.toSecondOfDay())
                        .multiply(SECOND)
                        .add(micros.toBigInteger()));
    }

    private static Optional<Object> stamp(String text) {
        Matcher matcher = STAMP.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        Optional<LocalDate> date = date(matcher.group(1));
        Optional<BigInteger> time = time(matcher.group(2));
        if (date.isEmpty() || time.isEmpty()) {
            return Optional.empty();
        }
        BigInteger micros =
                BigInteger.valueOf(date.get().toEpochDay()).multiply(DAY).add(time.get());
        if (matcher.group(4) != null) {
            int hours = Integer.parseInt(matcher.group(5));
            int minutes = matcher.group(6) == null ? 0 : Integer.parseInt(matcher.group(6));
            int offset = hours * 60 + minutes;
            if (minutes > 59 || offset > 18 * 60) {
                return Optional.empty();
            }
            BigInteger shift = SECOND.multiply(BigInteger.valueOf(60L * offset));
            micros = matcher.group(4).equals("-") ? micros.add(shift) : micros.subtract(shift);
        }
        BigInteger first = BigInteger.valueOf(LocalDate.of(0, 1, 1).toEpochDay()).multiply(DAY);
        BigInteger end = BigInteger.valueOf(LocalDate.of(10_000, 1, 1).toEpochDay()).multiply(DAY);
        return micros.compareTo(first) < 0 || micros.compareTo(end) >= 0
                ? Optional.empty()
                : Optional.of(micros);
    }

    private static Optional<Object> bytes(String text) {
        if (text.length() % 4 != 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    Base64.getEncoder().encodeToString(Base64.getDecoder().decode(text)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Compares two values of one type. */
    static int compare(Object one, Object other) {
        return switch (one) {
            case BigDecimal number -> number.compareTo((BigDecimal) other);
            case BigInteger number -> number.compareTo((BigInteger) other);
            // Positive and negative zero are equal.
            case Double number -> Double.compare(number + 0.0, (Double) other + 0.0);
            default -> one.toString().compareTo(other.toString());
        };
    }

    /** Returns a key that is equal for equal values. */
    static Object key(Object value) {
        return switch (value) {
            case BigDecimal number -> number.stripTrailingZeros();
            case Double number -> number + 0.0;
            default -> value;
        };
    }
}
