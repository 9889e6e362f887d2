package io.runink.evolution.value;

import io.runink.api.contract.DataType;
import io.runink.spi.contract.Lexemes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Optional;

/** Converts numbers, dates, times and timestamps between text and a common numeric form. */
final class Numerals {

    private static final long MICROS = 1_000_000L;

    private Numerals() {}

    static boolean ofType(DataType type) {
        return switch (type.kind()) {
            case INT8, INT16, INT32, INT64, FLOAT32, FLOAT64, DECIMAL, DATE, TIME, TIMESTAMP ->
                    true;
            case STRING, BOOLEAN, BYTES, STRUCT, LIST, MAP -> false;
        };
    }

    /**
     * Parses a value as a number: days for dates, and microseconds for times and timestamps.
     * Returns empty if the text is invalid for the type.
     */
    static Optional<BigDecimal> read(DataType type, String text) {
        Lexemes lexemes = Lexemes.of(type);
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (!ofType(type) || !lexemes.read(bytes, 0, bytes.length)) {
            return Optional.empty();
        }
        return Optional.of(
                switch (type.kind()) {
                    case FLOAT32, FLOAT64 -> new BigDecimal(text.strip());
                    case DECIMAL -> new BigDecimal(lexemes.wide(), type.scale());
                    default -> BigDecimal.valueOf(lexemes.number());
                });
    }

    /** Formats a number as the simplest text for its type. */
    static String write(DataType type, BigDecimal number) {
        BigInteger whole = number.toBigInteger();
        return switch (type.kind()) {
            case DATE -> LocalDate.ofEpochDay(whole.longValueExact()).toString();
            case TIME -> time(LocalTime.ofNanoOfDay(whole.longValueExact() * 1000));
            case TIMESTAMP ->
                    Instant.ofEpochSecond(
                                    Math.floorDiv(whole.longValueExact(), MICROS),
                                    Math.floorMod(whole.longValueExact(), MICROS) * 1000)
                            .toString();
            default -> number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
        };
    }

    private static String time(LocalTime time) {
        return time.getSecond() == 0 && time.getNano() == 0 ? time + ":00" : time.toString();
    }

    /** Returns a typical value for examples. */
    static BigDecimal usual(DataType type) {
        return switch (type.kind()) {
            case DATE -> read(type, "2026-01-31").orElseThrow();
            case TIME -> read(type, "09:30:00").orElseThrow();
            case TIMESTAMP -> read(type, "2026-01-31T09:30:00Z").orElseThrow();
            default -> BigDecimal.ONE;
        };
    }
}
