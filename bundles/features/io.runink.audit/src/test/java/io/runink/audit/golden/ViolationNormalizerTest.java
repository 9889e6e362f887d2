package io.runink.audit.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.json.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ViolationNormalizerTest {

    private static GoldenRow row(String rule, String field, String expected, String actual) {
        String violation =
                "{\"rule\":\"%s\",\"field\":\"%s\",\"expected\":\"%s\",\"actual\":\"%s\"}"
                        .formatted(rule, field, expected, actual);
        return ViolationNormalizer.remove(
                new GoldenRow(
                        Json.members(
                                "{\"record\":{\"expected\":\"x\",\"z\":1},\"violations\":[%s,%s]}"
                                        .formatted(violation, violation))));
    }

    @Test
    void matchesTheWordingOfAnEarlierRelease() {
        assertThat(row("key", "a+b", "a, b that no earlier row has together", "1, 2"))
                .isEqualTo(row("key", "a+b", "a unique combination of a, b", "1, 2"));
        assertThat(row("lei.format", "lei", "an LEI with right check digits", "X"))
                .isEqualTo(row("lei.format", "lei", "an LEI with valid check digits", "X"));
    }

    @Test
    void ignoresTheDescriptionOfAMalformedRow() {
        assertThat(row("row.encoding", "", "UTF-8", "bytes that are no UTF-8"))
                .isEqualTo(row("row.encoding", "", "valid UTF-8", "invalid bytes"));
    }

    @Test
    void stillComparesRuleFieldAndValue() {
        assertThat(row("a.type", "a", "text", "1"))
                .isNotEqualTo(row("a.enum", "a", "text", "1"))
                .isNotEqualTo(row("a.type", "b", "text", "1"))
                .isNotEqualTo(row("a.type", "a", "text", "2"));
    }

    @Test
    void removesOnlyTheWordingIfStringsContainEscapes() {
        String value = "\\\"expected\\\":\\\"v\\\",";
        String rest = "{\"actual\":\"" + value + "\",\"field\":\"a\",\"rule\":\"r\"}";
        assertThat(row("r", "a", "\\\"\\\\".repeat(20_000), value).cells())
                .isEqualTo(
                        Map.of(
                                "record",
                                "{\"expected\":\"x\",\"z\":1}",
                                "violations",
                                "[" + rest + "," + rest + "]"));
    }
}
