package io.runink.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Facts;
import io.runink.api.herd.Herd;
import io.runink.api.node.NodeResponder;
import io.runink.api.secret.SecretStore.MasterKeys;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.InMemoryLinks;
import io.runink.barn.state.testing.NodeBarn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterVaultsTest {

    private static final byte[] VALUE = {4, 2};
    private static final Principal OWNER = Principal.OWNER;

    @TempDir Path folder;

    private final InMemoryBarn barn = new InMemoryBarn();
    private final InMemoryLinks links = new InMemoryLinks();

    private record Responder(String topic, ClusterVaults vaults) implements NodeResponder {
        @Override
        public byte[] answer(byte[] question) {
            return vaults.answer(question);
        }
    }

    @BeforeEach
    void createHerds() {
        barn.replay(
                new BarnRecord.HerdPut(Herd.named("farm")),
                new BarnRecord.HerdPut(Herd.named("dairy")));
        Facts.update(barn, Facts.ENABLED, _ -> "true");
    }

    private MasterKeyFile keys(String node) {
        return new MasterKeyFile(folder.resolve(node + ".key"), true, true);
    }

    private ClusterVaults start(String node) {
        var vaults =
                new ClusterVaults(
                        new NodeBarn(barn, node), links.of(node), keys(node), new SecureRandom());
        links.start(node, List.of(new Responder(ClusterVaults.TOPIC, vaults)));
        return vaults;
    }

    private void copyKey(String node) throws IOException {
        Files.copy(
                keys("n1").file(),
                keys(node).file(),
                StandardCopyOption.COPY_ATTRIBUTES,
                StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void aWorkerWritesThroughAnyVoterWithTheKeyButReadsNothing() throws IOException {
        start("n1").put(OWNER, "farm", "door", new byte[] {1});
        start("n2");
        copyKey("n3");
        ClusterVaults third = start("n3");
        ClusterVaults worker = start("n4");
        links.stop("n1");

        assertThat(worker.put(OWNER, "farm", "door", VALUE)).isEqualTo(2);
        assertThat(worker.rotate(OWNER, "farm")).isEqualTo(1);

        assertThat(third.open("farm", "door")).hasValue(VALUE);
        assertThatThrownBy(() -> worker.open("farm", "door"))
                .hasMessageMatching("RNK-SECRET-010.*n1, n2, n3");
        assertThatThrownBy(() -> worker.openFor(OWNER, "farm", "door"))
                .hasMessageStartingWith("RNK-SECRET-010");
        assertThatThrownBy(() -> worker.put(OWNER, "farm", "BAD", VALUE))
                .hasMessageStartingWith("RNK-SECRET-006");
        assertThat(keys("n4").file()).doesNotExist();
        assertThat(keys("n2").file()).doesNotExist();
    }

    @Test
    void onlyAVoterCreatesAMasterKeyAndOnlyTheFirst() {
        ClusterVaults first = start("n1");
        assertThatThrownBy(() -> start("n4").put(OWNER, "farm", "door", VALUE))
                .hasMessageStartingWith("RNK-SECRET-010")
                .hasMessageContainingAll(
                        "no master key yet", "'runi secrets put' on one voting node (n1, n2, n3)");

        first.put(OWNER, "farm", "door", VALUE);
        links.stop("n1");

        assertThatThrownBy(() -> start("n2").put(OWNER, "dairy", "door", VALUE))
                .hasMessageMatching("RNK-SECRET-001.*copy the file.*");
        assertThat(folder.toFile().list()).containsExactly("n1.key");
    }

    @Test
    void aVoterWithAnotherKeyDoesNotUseIt() {
        ClusterVaults first = start("n1");
        first.put(OWNER, "farm", "door", VALUE);
        keys("n2").newest(new SecureRandom()).cipher().close();

        start("n2").put(OWNER, "dairy", "gate", VALUE);
        start("n2").rotate(OWNER, "farm");

        assertThat(first.open("dairy", "gate")).hasValue(VALUE);
        assertThat(first.open("farm", "door")).hasValue(VALUE);
    }

    @Test
    void missingAndDifferentKeysOfVotersAreReported() throws IOException {
        ClusterVaults first = start("n1");
        start("n2");
        start("n3");
        ClusterVaults worker = start("n4");
        assertThat(worker.masterKeys()).hasValue(new MasterKeys(true, "n1, n2, n3: none"));

        first.put(OWNER, "farm", "door", VALUE);
        keys("n2").newest(new SecureRandom()).cipher().close();
        String id = keys("n1").ids().getFirst();
        MasterKeys differing = worker.masterKeys().orElseThrow();
        assertThat(differing.good()).isFalse();
        assertThat(differing.finding())
                .contains(
                        "n1: " + id,
                        "n2: " + keys("n2").ids().getFirst(),
                        "n3: none",
                        "require " + id);

        copyKey("n2");
        copyKey("n4");
        links.stop("n3");
        assertThat(first.masterKeys())
                .hasValue(new MasterKeys(true, "n1, n2, worker n4: " + id + "; n3: no response"));
    }
}
