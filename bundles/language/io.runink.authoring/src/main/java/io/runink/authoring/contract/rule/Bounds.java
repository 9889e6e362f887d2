package io.runink.authoring.contract.rule;

import io.runink.api.contract.DataType;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Optional;

/** Parses range limits according to the column type, and compares them. */
final class Bounds {

    private Bounds() {}

    /** Parses a limit into a comparable value, or returns empty if it is invalid for the type. */
    static Optional<Comparable<?>> parse(String text, DataType type) {
        try {
            return switch (type.kind()) {
                case INT8 -> Optional.of(BigDecimal.valueOf(Byte.parseByte(text)));
                case INT16 -> Optional.of(BigDecimal.valueOf(Short.parseShort(text)));
                case INT32 -> Optional.of(BigDecimal.valueOf(Integer.parseInt(text)));
                case INT64 -> Optional.of(BigDecimal.valueOf(Long.parseLong(text)));
                case FLOAT32, FLOAT64, DECIMAL -> Optional.of(decimal(text));
                case DATE -> Optional.of(LocalDate.parse(text));
                case TIME -> Optional.of(LocalTime.parse(text));
                case TIMESTAMP -> Optional.of(Instant.parse(text));
                default -> Optional.empty();
            };
        } catch (NumberFormatException | DateTimeException e) {
            return Optional.empty();
        }
    }

    /**
     * Limits length and exponent, because comparing with {@code 1e999999999} would exhaust memory.
     */
    private static BigDecimal decimal(String text) {
        BigDecimal value = new BigDecimal(text.length() > 100 ? "" : text);
        if (Math.abs((long) value.scale()) > 400) {
            throw new NumberFormatException(text);
        }
        return value;
    }

    /** Returns an example limit for the type. */
    static String example(DataType type) {
        return switch (type.kind()) {
            case DATE -> "2026-01-31";
            case TIME -> "09:30:00";
            case TIMESTAMP -> "2026-01-31T09:30:00Z";
            case FLOAT32, FLOAT64, DECIMAL -> "0.5";
            default -> "0";
        };
    }

    /** Compares two values that {@link #parse} returned for the same type. */
    static int compare(Comparable<?> left, Comparable<?> right) {
        return switch (left) {
            case BigDecimal number -> number.compareTo((BigDecimal) right);
            case LocalDate date -> date.compareTo((LocalDate) right);
            case LocalTime time -> time.compareTo((LocalTime) right);
            default -> ((Instant) left).compareTo((Instant) right);
        };
    }
}
