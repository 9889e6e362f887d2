package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.PutDataKey;
import io.runink.api.barn.BarnCommand.PutSecret;
import io.runink.api.barn.BarnCommand.RemoveSecret;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Governance;
import io.runink.api.error.Problem;
import io.runink.api.secret.DataKey;
import io.runink.api.secret.SealedSecret;
import io.runink.api.secret.Vault;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import io.runink.barn.state.testing.Samples;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class VaultsTest {

    private BarnImage image = BarnImage.EMPTY;

    @BeforeEach
    void registerTheHerd() {
        accept(Samples.herd("farm"));
    }

    @Test
    void aHerdThatIsUnknownHasNoVault() {
        assertRefused(key("dairy", 1), BarnError.UNKNOWN_HERD);
        assertRefused(secret("dairy", "a", 1, 1), BarnError.UNKNOWN_HERD);
        assertRefused(new RemoveSecret("dairy", "a"), BarnError.UNKNOWN_SECRET);
    }

    @Test
    void aValueFollowsTheOneBefore() {
        accept(key("farm", 1));
        assertRefused(secret("farm", "a", 2, 1), BarnError.VAULT_CHANGED);
        accept(secret("farm", "a", 1, 1));
        assertRefused(secret("farm", "a", 1, 1), BarnError.VAULT_CHANGED);
        accept(secret("farm", "a", 2, 1));

        assertThat(vault().secrets().get("a")).isEqualTo(new SealedSecret(2, 1, "sealed"));
        accept(new RemoveSecret("farm", "a"));
        assertThat(vault().secrets()).isEmpty();
        assertRefused(new RemoveSecret("farm", "a"), BarnError.UNKNOWN_SECRET);
    }

    @Test
    void aKeyStaysWhileASecretNeedsIt() {
        accept(key("farm", 1));
        accept(secret("farm", "a", 1, 1));
        accept(secret("farm", "b", 1, 1));
        assertRefused(key("farm", 1), BarnError.VAULT_CHANGED);
        accept(key("farm", 2));
        assertRefused(secret("farm", "c", 1, 1), BarnError.VAULT_CHANGED);
        accept(secret("farm", "a", 1, 2));
        assertThat(vault().keys()).containsOnlyKeys(1, 2);

        accept(new RemoveSecret("farm", "b"));

        assertThat(vault().keys()).containsOnlyKeys(2);
    }

    @Test
    void aVaultIsBounded() {
        accept(key("farm", 1));
        SortedMap<String, SealedSecret> secrets = new TreeMap<>();
        for (int i = 0; i < Vaults.SECRETS_MAX; i++) {
            secrets.put("s" + i, new SealedSecret(1, 1, "sealed"));
        }
        SortedMap<String, Vault> vaults = new TreeMap<>();
        vaults.put("farm", new Vault(vault().keys(), secrets));
        image = Replay.governed(image, image.revision(), new Governance(vaults, new TreeMap<>()));

        assertRefused(secret("farm", "one-more", 1, 1), BarnError.VAULT_FULL);
        accept(secret("farm", "s0", 2, 1));
    }

    private static BarnCommand key(String herd, int number) {
        return new PutDataKey(herd, number, new DataKey("m", "wrapped" + number));
    }

    private static BarnCommand secret(String herd, String name, int version, int key) {
        return new PutSecret(herd, name, new SealedSecret(version, key, "sealed"));
    }

    private Vault vault() {
        return image.governance().vault("farm");
    }

    private void accept(BarnCommand command) {
        Decision decision = Decider.decide(command, image);
        assertThat(decision.refusal()).isNull();
        for (BarnRecord record : decision.records()) {
            image = Replay.replay(image, image.revision() + 1, record);
        }
    }

    private void assertRefused(BarnCommand command, BarnError error) {
        Decision decision = Decider.decide(command, image);
        assertThat(decision.refusal())
                .isNotNull()
                .extracting(Problem::code)
                .isEqualTo(error.code());
        assertThat(decision.records()).isEmpty();
    }
}
