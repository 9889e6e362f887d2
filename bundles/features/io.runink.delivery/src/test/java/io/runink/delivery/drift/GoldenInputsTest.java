package io.runink.delivery.drift;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class GoldenInputsTest {

    @Test
    void everyCsvRecordGetsOneEmptyValue() {
        String extended =
                GoldenInputs.csv("id,a\r\n1,\"x\"\"\ny\"\r\n\r\n2,5\"\r\n3,6\"", "id", "b $");

        assertThat(extended).isEqualTo("id,a,\"b $\"\r\n1,\"x\"\"\ny\",\r\n\r\n2,5\",\r\n3,6\",");
        assertThat(GoldenInputs.csv(extended, "id", "b $")).isEqualTo(extended);
        assertThat(GoldenInputs.csv("id;a\n1;2\n", "id", "b")).isEqualTo("id;a\n1;2\n");
    }

    @Test
    void everyJsonLineGetsOneNull() {
        String extended = GoldenInputs.json("{\"a\":{}}\r\n{\"a\":1}", "b");

        assertThat(extended).isEqualTo("{\"a\":{},\"b\":null}\r\n{\"a\":1,\"b\":null}");
        assertThat(GoldenInputs.json(extended, "b")).isEqualTo(extended);
    }
}
