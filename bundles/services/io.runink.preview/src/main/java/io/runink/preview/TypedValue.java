package io.runink.preview;

import io.runink.api.contract.DataType;
import io.runink.spi.contract.Lexemes;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * A user's value in the canonical form that step functions see, so that different notations of a
 * number or date are equal.
 *
 * @param type the Java type of a record component
 * @param text the result of {@link String#valueOf(Object)}
 */
record TypedValue(String type, String text) {

    /** Returns a string value without surrounding white space. */
    static TypedValue text(String input) {
        return new TypedValue("String", input.strip());
    }

    /** Parses a scalar other than a string; empty for other types and for invalid input. */
    static Optional<TypedValue> read(DataType type, String input) {
        byte[] text = input.getBytes(StandardCharsets.UTF_8);
        Lexemes value = Lexemes.of(type);
        if (!value.read(text, 0, text.length)) {
            return Optional.empty();
        }
        return switch (type.kind()) {
            case BOOLEAN -> of("Boolean", value.number() == 1);
            case INT8, INT16, INT32, INT64 -> of("Long", value.number());
            case FLOAT32 -> of("Float", (float) value.real());
            case FLOAT64 -> of("Double", value.real());
            case DECIMAL ->
                    of(
                            "@Decimal(precision = %d, scale = %d) BigDecimal"
                                    .formatted(type.precision(), type.scale()),
                            new BigDecimal(value.wide(), type.scale()));
            case DATE -> of("LocalDate", LocalDate.ofEpochDay(value.number()));
            case TIME ->
                    of("LocalTime", LocalTime.MIDNIGHT.plus(value.number(), ChronoUnit.MICROS));
            case TIMESTAMP -> of("Instant", Instant.EPOCH.plus(value.number(), ChronoUnit.MICROS));
            case STRING, BYTES, STRUCT, LIST, MAP -> Optional.empty();
        };
    }

    private static Optional<TypedValue> of(String type, Object value) {
        return Optional.of(new TypedValue(type, String.valueOf(value)));
    }
}
