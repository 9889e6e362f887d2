package io.runink.step.rows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.subtle.AesSiv;
import com.google.crypto.tink.subtle.Hkdf;
import io.runink.spi.contract.Tokens;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares tokens with Tink's HKDF and AES-SIV. It is here because the SPI has no Tink. */
final class TokenCompatibilityTest {

    private static final byte[] FORMAT = "runink token 1".getBytes(UTF_8);

    @Test
    void tinkComputesTheSameTokens() throws GeneralSecurityException {
        Random random = new Random(5297);
        for (int keyLength = Tokens.KEY_BYTES_MIN; keyLength < 80; keyLength++) {
            byte[] key = new byte[keyLength];
            random.nextBytes(key);
            AesSiv tink = new AesSiv(Hkdf.computeHkdf("HMACSHA256", key, null, FORMAT, 64));
            Tokens tokens = new Tokens(key);
            // Random lengths also test the reuse of buffers after longer values.
            for (int i = 0; i < 200; i++) {
                byte[] buffer = new byte[3 + random.nextInt(i % 20 == 0 ? 5_000 : 70)];
                random.nextBytes(buffer);
                byte[] value = Arrays.copyOfRange(buffer, 2, buffer.length - 1);
                byte[] encrypted = tink.encryptDeterministically(value, FORMAT);
                byte[] expected =
                        ("tok_" + Base64.getUrlEncoder().withoutPadding().encodeToString(encrypted))
                                .getBytes(UTF_8);
                assertThat(tokens.of(buffer, 2, value.length)).isEqualTo(expected);
                assertThat(tokens.open(expected)).contains(value);
            }
        }
    }

    /** Tokens are stored in users' datasets, so these values must never change. */
    @Test
    void storedTokensCanBeDecrypted() {
        Tokens tokens = new Tokens("a key of sixteen bytes or more".getBytes(UTF_8));
        assertThat(tokens.open("tok_YZNvq8B0HtupnjWi2jyQ4A".getBytes(UTF_8)))
                .contains("".getBytes(UTF_8));
        assertThat(tokens.open("tok_CC1Ho9uoTU_BYEt3W_LcU1b_bA".getBytes(UTF_8)))
                .contains("ada".getBytes(UTF_8));
        assertThat(tokens.open("tok_4TWsho66yPjKzaPovuaOUIFfE_9Gce8t8LFiaT4NXJc".getBytes(UTF_8)))
                .contains("ada@example.org.".getBytes(UTF_8));
        assertThat(
                        tokens.open(
                                "tok_uPOYj_nanjcPu3Pykr41pmZb5rAX3f4i_xXPhO2ZI8zMpxFaatyZWw"
                                        .getBytes(UTF_8)))
                .contains("ada.lovelace@example.org".getBytes(UTF_8));
    }
}
