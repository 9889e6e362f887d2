package io.runink.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.barn.BarnRecord;
import io.runink.api.herd.Herd;
import io.runink.api.secret.SealedSecret;
import io.runink.api.secret.SecretProvider;
import io.runink.api.secret.Vault;
import io.runink.barn.state.testing.InMemoryBarn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EnvelopeVaultsTest {

    @TempDir Path folder;

    private final InMemoryBarn barn = new InMemoryBarn();
    private MasterKeyFile masters = new MasterKeyFile(Path.of("unset"), true, true);
    private EnvelopeVaults vaults = vaults(masters);

    @BeforeEach
    void chooseAFile() {
        masters = new MasterKeyFile(folder.resolve("config/runink/master.key"), true, true);
        vaults = vaults(masters);
        barn.replay(
                new BarnRecord.HerdPut(Herd.named("farm")),
                new BarnRecord.HerdPut(Herd.named("dairy")));
    }

    private EnvelopeVaults vaults(MasterKeyFile keys) {
        return new EnvelopeVaults(barn, keys, new SecureRandom());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void opensTheNewestValueAndOnlySealedTextIsSubmitted() {
        assertThat(vaults.put(Principal.OWNER, "farm", "door", bytes("first-canary"))).isEqualTo(1);
        assertThat(vaults.put(Principal.OWNER, "farm", "door", bytes("other-canary"))).isEqualTo(2);

        assertThat(vaults.open("farm", "door")).hasValue(bytes("other-canary"));
        assertThat(vaults.open("farm", "gate")).isEmpty();
        assertThat(vaults.open("dairy", "door")).isEmpty();
        assertThat(barn.submitted().toString()).doesNotContain("canary");
    }

    @Test
    void whatIsOpenedForAPersonIsCountedFirst() {
        vaults.put(Principal.OWNER, "farm", "people", bytes("the key"));

        assertThat(vaults.openFor(Principal.OWNER, "farm", "people")).isEqualTo(bytes("the key"));
        vaults.openFor(Principal.OWNER, "farm", "people");

        Vault vault = barn.image().governance().vault("farm");
        assertThat(vault.secrets().get("people.opened"))
                .extracting(SealedSecret::version)
                .isEqualTo(2);
        assertThatThrownBy(() -> vaults.openFor(Principal.OWNER, "farm", "door"))
                .hasMessageContaining("RNK-SECRET-009");
        assertThat(vault.secrets()).doesNotContainKey("door.opened");
    }

    @Test
    void theSameValueIsNeverSealedAlike() {
        vaults.put(Principal.OWNER, "farm", "a", bytes("same"));
        vaults.put(Principal.OWNER, "farm", "b", bytes("same"));

        Vault vault = barn.image().governance().vault("farm");
        assertThat(vault.secrets().values().stream().map(it -> it.sealed()).distinct()).hasSize(2);
    }

    @Test
    void whatOneHerdSealedOpensInNoOther() {
        vaults.put(Principal.OWNER, "farm", "door", bytes("value"));
        // Simulate tampering with the store.
        Vault farm = barn.image().governance().vault("farm");
        farm.keys()
                .forEach((number, key) ->
                        barn.replay(new BarnRecord.DataKeyPut("dairy", number, key)));
        farm.secrets()
                .forEach((name, secret) ->
                        barn.replay(new BarnRecord.SecretPut("dairy", name, secret)));

        assertThatThrownBy(() -> vaults.open("dairy", "door"))
                .hasMessageStartingWith("RNK-SECRET-005");
    }

    @Test
    void anotherMasterKeyRefusesInOneSentence() throws IOException {
        vaults.put(Principal.OWNER, "farm", "door", bytes("value"));
        EnvelopeVaults other = vaults(keys(folder.resolve("other"), key(7)));

        assertThatThrownBy(() -> other.open("farm", "door"))
                .hasMessageStartingWith("RNK-SECRET-004")
                .hasMessageNotContaining("\n");
        Files.delete(masters.file());
        assertThatThrownBy(() -> vaults.open("farm", "door"))
                .hasMessageStartingWith("RNK-SECRET-001")
                .hasMessageNotContaining("\n");
    }

    @Test
    void rotationMovesEverySecretToTheNewestMasterKeyWhileReadersAreServed() throws Exception {
        Path file = folder.resolve("keys");
        EnvelopeVaults rotated = vaults(keys(file, key(1)));
        List<String> names = IntStream.range(0, 50).mapToObj(it -> "s" + it).toList();
        names.forEach(it -> rotated.put(Principal.OWNER, "farm", it, bytes("value of " + it)));
        keys(file, key(2), key(1));

        try (ExecutorService readers = Executors.newFixedThreadPool(2)) {
            Future<?> reading =
                    readers.submit(() -> {
                        for (int round = 0; round < 20; round++) {
                            for (String name : names) {
                                assertThat(rotated.open("farm", name))
                                        .hasValue(bytes("value of " + name));
                            }
                        }
                    });
            assertThat(rotated.rotate(Principal.OWNER, "farm")).isEqualTo(50);
            reading.get();
        }
        keys(file, key(2));

        assertThat(rotated.open("farm", "s7")).hasValue(bytes("value of s7"));
        assertThat(barn.image().governance().vault("farm").secrets().get("s7"))
                .satisfies(it -> assertThat(it.version()).isEqualTo(1))
                .satisfies(it -> assertThat(it.key()).isEqualTo(2));
        assertThat(rotated.rotate(Principal.OWNER, "dairy")).isZero();
    }

    @Test
    void writersAtTheSameTimeLoseNoVersion() throws Exception {
        try (ExecutorService writers = Executors.newFixedThreadPool(4)) {
            List<Future<Integer>> versions =
                    IntStream.range(0, 12)
                            .mapToObj(it ->
                                    writers.submit(() ->
                                            vaults.put(
                                                    Principal.OWNER, "farm", "door", bytes("v"))))
                            .toList();
            List<Integer> found = new java.util.ArrayList<>();
            for (Future<Integer> version : versions) {
                found.add(version.get());
            }
            assertThat(found)
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.rangeClosed(1, 12).boxed().toList());
        }
    }

    @Test
    void refusesNamesAndValuesOutOfBounds() {
        for (String name : List.of("", "Door", ".a", "a/b", "a b", "a".repeat(64))) {
            assertThatThrownBy(() -> vaults.put(Principal.OWNER, "farm", name, bytes("v")))
                    .hasMessageStartingWith("RNK-SECRET-006");
        }
        for (int size : List.of(0, SecretProvider.VALUE_BYTES_MAX + 1)) {
            assertThatThrownBy(() -> vaults.put(Principal.OWNER, "farm", "door", new byte[size]))
                    .hasMessageStartingWith("RNK-SECRET-007");
        }
        assertThat(barn.submitted()).isEmpty();
    }

    private static String key(int fill) {
        byte[] key = new byte[AeadCipher.KEY_BYTES];
        java.util.Arrays.fill(key, (byte) fill);
        return java.util.Base64.getEncoder().encodeToString(key);
    }

    private static MasterKeyFile keys(Path file, String... lines) throws IOException {
        Files.write(file, List.of(lines));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return new MasterKeyFile(file, false, true);
    }
}
