package io.runink.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class NumberFormatterTest {

    private final NumberFormatter numbers = new NumberFormatter(StandardCharsets.UTF_8);

    @Test
    void groupsDigitsByThree() {
        assertThat(numbers.count(0)).isEqualTo("0");
        assertThat(numbers.count(999)).isEqualTo("999");
        assertThat(numbers.count(1000)).isEqualTo("1\u202f000");
        assertThat(numbers.count(-1234567)).isEqualTo("-1\u202f234\u202f567");
        assertThat(new NumberFormatter(StandardCharsets.US_ASCII).count(1000)).isEqualTo("1000");
        assertThat(numbers.count(1, "row") + numbers.count(2, "row")).isEqualTo("1 row2 rows");
    }

    @Test
    void choosesUnits() {
        assertThat(numbers.bytes(1023)).isEqualTo("1023 B");
        assertThat(numbers.bytes(1536)).isEqualTo("1.5 KiB");
        assertThat(numbers.bytes(256L << 20)).isEqualTo("256 MiB");
        assertThat(numbers.bytes(5L << 50)).isEqualTo("5120 TiB");
        assertThat(numbers.millis(999)).isEqualTo("999 ms");
        assertThat(numbers.millis(1234)).isEqualTo("1.23 s");
        assertThat(numbers.millis(125_000)).isEqualTo("2 min 5 s");
    }
}
