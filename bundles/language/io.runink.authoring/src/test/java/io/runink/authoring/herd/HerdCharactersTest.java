package io.runink.authoring.herd;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class HerdCharactersTest {

    @Test
    void aNoBreakSpaceIsNamed() {
        assertThat(HerdParser.parse("a.herd", "id\u00A0= \"a\"\n").toString()).contains("U+00A0");
        assertThat(HerdParser.parse("a.herd", "id = \"a\"\nweight = \"3\u00A0\"\n").toString())
                .contains("U+00A0");
    }
}
