package io.runink.barn.decisionlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.Barn;
import io.runink.api.barn.Fact;
import io.runink.api.barn.Facts;
import io.runink.api.log.DecisionLog;
import io.runink.barn.decisionlog.LogNodes.Node;
import io.runink.ledger.Checkpoint;
import io.runink.ledger.Dsse;
import io.runink.ledger.VerifyingKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SharedDecisionLogTest {

    /** More than two files, and more than one response per file. */
    private static final List<String> LEAVES =
            IntStream.range(0, 9000).mapToObj(it -> it + "x".repeat(200)).toList();

    private static final byte[] MESSAGE = {1, 2, 3};

    @TempDir Path root;

    private LogNodes nodes;

    @BeforeEach
    void start() {
        nodes = new LogNodes(root);
    }

    /** Starts a node that received a snapshot after some entries, and applied the rest. */
    private Node joined(String name, int had, int covered) throws IOException {
        Node node = nodes.start(name);
        node.files.append(LEAVES.subList(0, had));
        node.files.restart(covered);
        node.files.append(LEAVES.subList(covered, LEAVES.size()));
        node.files.close();
        return node;
    }

    private static List<String> read(Node node) throws IOException {
        List<String> read = new ArrayList<>();
        node.log.read(node.log.size(), (_, it) -> read.add(new String(it, StandardCharsets.UTF_8)));
        return read;
    }

    private static DecisionLog.Signature signed(Node node) {
        DecisionLog.Signature signature = node.log.signature("t", MESSAGE);
        VerifyingKey key = VerifyingKey.parse(signature.key());
        assertThat(Dsse.signed(key, "t", MESSAGE, signature.bytes())).isTrue();
        return signature;
    }

    @Test
    void aLateNodeFetchesEntriesInTheBackgroundAndOutlivesTheOthers() throws IOException {
        nodes.enable().decided(LEAVES);
        joined("n1", 5000, 8500);
        joined("n2", 0, 4000);
        Node late = joined("n4", 10, 8700);

        late.log.maintainEntries();
        nodes.stop("n1", "n2");

        assertThat(read(late)).isEqualTo(LEAVES);
    }

    @Test
    void entriesThatDoNotMatchTheRootAreNeverInstalled() throws IOException {
        nodes.enable().decided(LEAVES);
        Path file = joined("n1", 9000, 9000).files.file(0);
        Files.writeString(file, Files.readString(file).replaceFirst("x", "y"));
        Node late = joined("n3", 0, 100);

        assertThatThrownBy(() -> read(late)).hasMessageMatching("RNK-BARN-017.*root hash.*");
        assertThat(late.folder).isDirectoryNotContaining("glob:**/000000000000.*");

        joined("n2", 9000, 9000);
        assertThat(read(late)).isEqualTo(LEAVES);
    }

    @Test
    void entriesThatNoNodeHasAreReported() throws IOException {
        nodes.enable().decided(LEAVES);
        joined("n1", 50, 100);
        Node late = joined("n2", 0, 100);

        assertThatThrownBy(() -> read(late)).hasMessageMatching("RNK-BARN-017.*decision '50'.*");
    }

    @Test
    void anExistingKeyBecomesTheClustersAndFormerKeysRemainValid() throws IOException {
        Node first = nodes.start("n1", "a");
        Node second = nodes.start("n2", "a");
        Node worker = nodes.start("n4");
        List<String> former =
                List.of(signed(first).key(), signed(second).key(), signed(worker).key());
        assertThat(former).doesNotHaveDuplicates();
        assertThat(nodes.barn.image().governance().facts()).isEmpty();

        nodes.enable().maintain("n1", "n2", "n4");
        nodes.stop("n1");

        assertThat(signed(worker))
                .usingRecursiveComparison()
                .isEqualTo(signed(second))
                .isEqualTo(signed(first));
        assertThat(worker.log.head()).isEqualTo(second.log.head());
        assertThat(
                        Checkpoint.verified(
                                worker.log.head().checkpoint(),
                                VerifyingKey.parse(former.getFirst())))
                .isPresent();
        assertThat(nodes.start("n3").log.keys()).containsExactlyInAnyOrderElementsOf(former);
        assertThat(worker.folder).isDirectoryNotContaining("glob:**.key");
        assertThat(second.folder.resolve("cluster.key")).doesNotExist();
    }

    @Test
    void theMasterKeyAloneRecoversTheKey() throws IOException {
        String key = signed(nodes.enable().start("n1", "a")).key();
        nodes.stop("n1");

        assertThat(signed(nodes.start("n2", "new", "a")).key()).isEqualTo(key);
        nodes.stop("n2");
        assertThat(signed(nodes.start("n3", "new")).key()).as("after a rotation").isEqualTo(key);
    }

    @Test
    void votersWithoutTheMasterKeyShareTheKeyToo() throws IOException {
        String key = signed(nodes.enable().start("n1")).key();
        nodes.start("n2");
        nodes.start("n3", "other");
        nodes.maintain("n2", "n3");
        nodes.stop("n1", "n2", "n3");

        assertThat(signed(nodes.start("n2")).key()).isEqualTo(key);
        nodes.stop("n2");
        assertThat(signed(nodes.start("n3", "other")).key()).isEqualTo(key);
    }

    @Test
    void aVoterThatCannotObtainTheKeySignsWithAnAcceptedOneUntilItCan() throws IOException {
        String key = signed(nodes.enable().start("n1", "a")).key();
        nodes.stop("n1");
        Node keyless = nodes.start("n2");

        String own = signed(keyless).key();

        assertThat(nodes.start("n3", "a").log.keys()).containsExactlyInAnyOrder(key, own);
        assertThat(signed(keyless).key()).isEqualTo(key);
    }

    @Test
    void aKeyThatWasLostUnsealedIsReplaced() throws IOException {
        String lost = signed(nodes.enable().start("n1")).key();
        Files.delete(root.resolve("n1/signing.key"));
        Files.delete(root.resolve("n1/cluster.key"));
        Node first = nodes.start("n1");
        nodes.start("n3");

        String key = signed(nodes.start("n2")).key();

        assertThat(signed(first).key()).isEqualTo(key).isNotEqualTo(lost);
        assertThat(first.log.keys()).contains(lost);
    }

    @Test
    void aWorkerNeverReceivesThePrivateKey() throws IOException {
        byte[] key = signed(nodes.enable().start("n1", "a")).key().getBytes(StandardCharsets.UTF_8);
        Node worker = nodes.start("n4");

        assertThatThrownBy(() -> worker.ask("n1", ClusterKey.TOPIC, key).join())
                .hasMessageContaining("only voting nodes");
        assertThatThrownBy(worker.log::standaloneKeys).hasMessageContaining("n1, n2, n3");
        assertThatThrownBy(() -> worker.log.sign("t", new byte[1 << 20]))
                .hasMessageMatching("RNK-BARN-018.*1 MiB.*");
        nodes.stop("n1");
        assertThatThrownBy(worker.log::head).hasMessageStartingWith("RNK-BARN-018");
    }

    @Test
    void aWorkerMayRecordItsFormerKeyButNotReplaceOrRemoveAny() throws IOException {
        signed(nodes.enable().start("n1", "a"));

        assertThat(Facts.under("signing/", nodes.barn.image()))
                .hasSize(3)
                .allSatisfy((key, value) -> {
                    assertThat(
                                    SharedDecisionLog.permitsWorker(
                                            new Fact("signing/" + key, null, value)))
                            .isEqualTo(key.startsWith("accepted/"));
                    assertThat(
                                    SharedDecisionLog.permitsWorker(
                                            new Fact("signing/" + key, value, null)))
                            .isFalse();
                });
    }

    @Test
    void aRestoredHomeSignsWithTheClustersKeyAndAcceptsTheFormerOnes() throws IOException {
        String key = signed(nodes.start("n1", "a")).key();
        Node second = nodes.start("n2", "a");
        String former = signed(second).key();
        nodes.enable().maintain("n1", "n2");
        LogNodes restored = new LogNodes(root.resolve("restored"));
        Node alone = restored.start("n1");

        for (var file : second.log.standaloneKeys().entrySet()) {
            Files.write(alone.folder.resolve(file.getKey()), file.getValue());
        }

        assertThat(signed(alone).key()).isEqualTo(key);
        assertThat(alone.log.keys()).containsExactlyInAnyOrder(key, former);
        restored.enable().maintain("n1");
        assertThat(Facts.under("signing/accepted/", restored.barn.image()))
                .containsOnlyKeys(key, former);
    }

    @Test
    void aRotatedKeySignsOnAllNodesAndTheFormerOneOnlyVerifies() throws IOException {
        Node first = nodes.enable().start("n1", "a");
        List<Node> all =
                List.of(first, nodes.start("n2", "b"), nodes.start("n3"), nodes.start("n4"));
        String former = signed(first).key();
        nodes.maintain("n1", "n2", "n3");
        assertThatThrownBy(all.get(2).log::rotate).hasMessageContaining("no master key");
        assertThatThrownBy(all.get(3).log::rotate).hasMessageContaining("voting node");

        all.get(1).log.rotate();
        nodes.maintain("n1", "n2", "n3");

        String current = signed(all.get(1)).key();
        for (Node node : all) {
            assertThat(signed(node).key()).isEqualTo(current);
            assertThat(node.log.keys()).containsExactlyInAnyOrder(former, current);
        }
        assertThat(first.folder.resolve("signing.key")).doesNotExist();
        nodes.stop("n2", "n3");
        assertThat(signed(nodes.start("n1", "a")).key()).isEqualTo(current);
    }

    @Test
    void aNodeThatCannotObtainTheNewKeyDoesNotUseTheFormerOne() throws IOException {
        Node first = nodes.enable().start("n1", "a");
        String former = signed(first).key();
        nodes.start("n2", "b").log.rotate();
        nodes.stop("n2");
        assertThat(signed(first).key()).isNotEqualTo(former).isIn(first.log.keys());
    }

    @Test
    void aStandaloneHomeRetainsAllFormerPublicKeys() throws IOException {
        Node home = nodes.start(Barn.ALONE);
        List<String> used = new ArrayList<>();
        used.add(signed(home).key());
        for (int i = 0; i < 3; i++) {
            home.log.rotate();
            used.add(signed(home).key());
        }
        assertThat(nodes.start(Barn.ALONE).log.keys()).containsExactlyInAnyOrderElementsOf(used);
    }
}
