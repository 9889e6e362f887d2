package io.runink.compliance.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class HeldKeyTest {

    @Test
    void keysOfTheFirstReleaseAreStillRead() {
        byte[] key = "{\"by\":\"ada\",\"key\":\"C1\"}".getBytes(StandardCharsets.UTF_8);

        assertThat(Json.read(key, HeldKey.class)).isEqualTo(new HeldKey("ada", "C1", "", "", ""));
    }

    /** Keys without a request are deleted, so other secrets must not be mistaken for keys. */
    @Test
    void otherSecretsWithTheSamePrefixAreNotKeys() {
        String key = HeldKey.name("0123456789ab");
        assertThat(HeldKey.is(key)).isTrue();
        assertThat(HeldKey.is(key + ".opened")).isTrue();
        assertThat(HeldKey.erasure(key + ".opened")).isEqualTo("0123456789ab");

        assertThat(HeldKey.is("erasure.mail")).isFalse();
        assertThat(HeldKey.is("erasure.0123456789ab.mail")).isFalse();
    }
}
