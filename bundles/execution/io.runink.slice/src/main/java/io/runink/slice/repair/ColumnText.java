package io.runink.slice.repair;

import io.runink.api.contract.DataType;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Converts between a source's text and the values that expressions use. */
final class ColumnText {

    private ColumnText() {}

    /**
     * Parses a value; returns null if it is invalid for the type, as it may be in a rejected row.
     */
    static @Nullable Object value(DataType type, @Nullable String text) {
        if (text == null) {
            return null;
        }
        try {
            return switch (type.kind()) {
                case STRING -> text;
                case BOOLEAN -> bool(text.strip());
                case INT8, INT16, INT32, INT64 -> Long.valueOf(text.strip());
                case FLOAT32, FLOAT64 -> Double.valueOf(text.strip());
                case DECIMAL -> new BigDecimal(text.strip());
                case DATE -> LocalDate.parse(text.strip());
                case TIME -> LocalTime.parse(text.strip());
                case TIMESTAMP -> OffsetDateTime.parse(text.strip().replace(' ', 'T')).toInstant();
                case BYTES -> Base64.getDecoder().decode(text.strip());
                case LIST, MAP, STRUCT -> text;
            };
        } catch (IllegalArgumentException | DateTimeException e) {
            return null;
        }
    }

    private static @Nullable Boolean bool(String text) {
        return text.equalsIgnoreCase("true")
                ? Boolean.TRUE
                : text.equalsIgnoreCase("false") ? Boolean.FALSE : null;
    }

    /** Formats the result of an expression. */
    static @Nullable String text(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case BigDecimal number -> number.toPlainString();
            case byte[] bytes -> Base64.getEncoder().encodeToString(bytes);
            default -> value.toString();
        };
    }
}
