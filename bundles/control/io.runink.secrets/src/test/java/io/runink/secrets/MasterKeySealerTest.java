package io.runink.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.secret.Sealer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MasterKeySealerTest {

    private static final byte[] TOKEN = "token-canary".getBytes(StandardCharsets.UTF_8);

    @TempDir Path folder;

    private Sealer sealer(String file) {
        return new MasterKeySealer(
                new MasterKeyFile(folder.resolve(file), true, true), new SecureRandom());
    }

    @Test
    void everyNodeWithTheKeyOpensWhatOneSealed() {
        String sealed = sealer("a.key").seal("session/1", TOKEN);

        assertThat(sealed).doesNotContain("canary");
        assertThat(sealer("a.key").unseal("session/1", sealed)).isEqualTo(TOKEN);
    }

    @Test
    void nothingOpensElsewhereOrWithAnotherKey() {
        String sealed = sealer("a.key").seal("session/1", TOKEN);
        sealer("b.key").seal("session/1", TOKEN);

        assertThatThrownBy(() -> sealer("a.key").unseal("session/2", sealed))
                .hasMessageStartingWith("RNK-SECRET-008");
        assertThatThrownBy(() -> sealer("b.key").unseal("session/1", sealed))
                .hasMessageStartingWith("RNK-SECRET-008");
        assertThatThrownBy(() -> sealer("a.key").unseal("session/1", ""))
                .hasMessageStartingWith("RNK-SECRET-008");
    }
}
