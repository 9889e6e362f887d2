package io.runink.preview;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import io.runink.service.preview.RowSearch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** User input is compared by value, and appears in Java source only as a string literal. */
final class TypedValueTest {

    @ParameterizedTest
    @CsvSource({
        "INT32, 1042, Long, 1042",
        "INT64, 1042.0, Long, 1042",
        "BOOLEAN, TRUE, Boolean, true",
        "FLOAT64, .5, Double, 0.5",
        "DATE, 2026-12-21, LocalDate, 2026-12-21",
        "TIME, 09:30, LocalTime, 09:30",
        "TIMESTAMP, 2026-12-21 09:30:00+01, Instant, 2026-12-21T08:30:00Z",
    })
    void notationsOfAValueAreEqual(DataType.Kind kind, String typed, String type, String text) {
        assertThat(TypedValue.read(DataType.of(kind), typed)).contains(new TypedValue(type, text));
    }

    @Test
    void aDecimalHasTheScaleOfItsColumn() {
        assertThat(TypedValue.read(DataType.decimal(9, 2), "12.5"))
                .contains(new TypedValue("@Decimal(precision = 9, scale = 2) BigDecimal", "12.50"));
    }

    @ParameterizedTest
    @CsvSource({"DATE, 21.12.2026", "INT32, x", "STRING, 1042"})
    void anInvalidValueIsNotParsed(DataType.Kind kind, String typed) {
        assertThat(TypedValue.read(DataType.of(kind), typed)).isEmpty();
    }

    @Test
    void aNameStaysWithinItsLiteral() {
        assertThat(RowSearch.literal("a\"b\\u0022\n%s\u0000ä"))
                .isEqualTo("\"a\\\"b\\\\u0022\\012%s\\000ä\"");
    }
}
