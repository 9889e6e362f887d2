package io.runink.barn.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.node.ClusterStorage.NodeCopies;
import io.runink.api.node.ClusterStorage.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterReplicaTest {

    private static final String ROWS = "quarantine/r1.jsonl";

    private Replicas nodes;

    @BeforeEach
    void start(@TempDir Path root) {
        nodes = new Replicas(root);
        // A file that is written before a node's first scan is imported in the background.
        Replicas.NODES.forEach(it -> assertThat(nodes.start(it).sync()).isEmpty());
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void aPublishedFileSurvivesTheLossOfItsNode() {
        String large = "x".repeat(3_000_000);
        nodes.stop("n3");
        nodes.publish("n4", ROWS, large);
        nodes.stop("n4");
        nodes.stop("n1");

        assertThat(nodes.start("n3").sync()).isEmpty();
        assertThat(nodes.file("n3", ROWS)).hasContent(large);
    }

    @Test
    void aFileIsNotListedWithoutAMajority() {
        nodes.stop("n2");
        nodes.stop("n3");

        assertThatThrownBy(() -> nodes.publish("n1", ROWS, "a"))
                .hasMessageContaining("RNK-BARN-059");
        assertThat(nodes.on("n4").sync()).isEmpty();
        assertThat(nodes.file("n4", ROWS)).doesNotExist();
    }

    @Test
    void aReturningNodeDropsErasedRowsBeforeItServes() throws IOException {
        nodes.publish("n1", ROWS, "alice\nbob\n");
        nodes.publish("n1", "rows/r1.rows", "index");
        assertThat(nodes.on("n1").confirm()).isEmpty();
        nodes.stop("n3");

        nodes.on("n2")
                .change(List.of(nodes.file("n2", ROWS)), () -> nodes.write("n2", ROWS, "bob\n"));
        Files.delete(nodes.file("n2", "rows/r1.rows"));
        nodes.on("n2").publish(List.of(nodes.file("n2", "rows/r1.rows")));

        assertThat(nodes.on("n2").confirm()).containsExactly("n3");
        assertThat(nodes.start("n3").sync()).isEmpty();
        assertThat(nodes.file("n3", ROWS)).hasContent("bob\n");
        assertThat(nodes.file("n3", "rows/r1.rows")).doesNotExist();
    }

    @Test
    void ofTwoConcurrentChangesOneIsRejectedAndReverted() throws IOException {
        nodes.publish("n1", ROWS, "a");

        assertThatThrownBy(() ->
                        nodes.on("n1")
                                .change(
                                        List.of(nodes.file("n1", ROWS)),
                                        () -> {
                                            nodes.on("n2")
                                                    .change(
                                                            List.of(nodes.file("n2", ROWS)),
                                                            () -> nodes.write("n2", ROWS, "n2"));
                                            return nodes.write("n1", ROWS, "from n1");
                                        }))
                .hasMessageContaining("RNK-BARN-058");
        assertThat(nodes.contents("n1", "quarantine")).doesNotContainValue("from n1");
        assertThat(nodes.on("n1").sync()).isEmpty();
        assertThat(nodes.file("n1", ROWS)).hasContent("n2");
    }

    @Test
    void theRowsOfACrashedAttemptAreNotImportedIfTheNextAttemptHadNone() throws Exception {
        assertThat(nodes.on("n4").sync()).isEmpty();
        nodes.stop("n4");
        nodes.write("n4", ROWS, "crashed attempt");

        // The Barn does not check the token of an unnamed run.
        nodes.on("n1").publish(List.of(nodes.file("n1", ROWS)), "", 7);

        assertThat(nodes.start("n4").sync()).isEmpty();
        Replicas.eventually(() -> Files.notExists(nodes.file("n4", ROWS)));
        assertThat(nodes.on("n1").sync()).isEmpty();
        assertThat(nodes.file("n1", ROWS)).doesNotExist();
    }

    @Test
    void aFencedAttemptPublishesNothing() {
        Path rows = nodes.write("n1", ROWS, "old attempt");

        assertThatThrownBy(() -> nodes.on("n1").publish(List.of(rows), "r1", 7))
                .hasMessageContaining("RNK-BARN-008");
    }

    @Test
    void aFileThatNoNodeProvidesIsReportedAndCannotBeChanged() {
        nodes.stop("n4");
        nodes.publish("n1", ROWS, "a");
        Replicas.VOTERS.forEach(nodes::stop);

        assertThat(nodes.start("n4").sync()).containsExactly(ROWS);
        assertThatThrownBy(() -> nodes.on("n4").change(List.of(nodes.file("n4", ROWS)), () -> 1))
                .hasMessageContaining("RNK-BARN-060");
    }

    @Test
    void aConfirmationRemovesTheBlobsOfFailedPublications() throws Exception {
        Path rows = nodes.write("n4", ROWS, "alice");
        assertThatThrownBy(() -> nodes.on("n4").publish(List.of(rows), "r1", 7))
                .hasMessageContaining("RNK-BARN-008");
        assertThat(nodes.contents("n4", "replica")).containsValue("alice");

        assertThat(nodes.on("n2").confirm()).isEmpty();

        for (String node : Replicas.NODES) {
            assertThat(nodes.contents(node, "")).doesNotContainValue("alice");
        }
    }

    @Test
    void aPartitionedNodeDoesNotDelayCopies() {
        nodes.stop("n4");
        nodes.publish("n2", ROWS, "a");
        assertThat(nodes.on("n3").sync()).isEmpty();
        nodes.partitioned.add("n1");

        assertThat(nodes.start("n4").sync()).isEmpty();
    }

    @Test
    void aChangeMayPublishItsOwnFiles() {
        nodes.on("n1")
                .change(
                        List.of(nodes.file("n1", "quarantine")),
                        () -> {
                            nodes.publish("n1", ROWS, "a");
                            return ROWS;
                        });

        assertThat(nodes.on("n2").sync()).isEmpty();
        assertThat(nodes.file("n2", ROWS)).hasContent("a");
    }

    @Test
    void theLastUseOfADagReachesEveryNode() throws IOException {
        Path dag = nodes.write("n1", "dags/d.jar", "code");
        FileTime used = FileTime.fromMillis(dag.toFile().lastModified());
        Files.setLastModifiedTime(dag, FileTime.fromMillis(1000));
        nodes.on("n1").publish(List.of(dag));
        Files.setLastModifiedTime(dag, used);
        nodes.on("n1").publish(List.of(dag));

        assertThat(nodes.on("n4").sync()).isEmpty();
        assertThat(Files.getLastModifiedTime(nodes.file("n4", "dags/d.jar"))).isEqualTo(used);
    }

    @Test
    void aNodeWithTheLastCopyCannotBeRemovedAndALostFileCanBeForgotten() throws IOException {
        nodes.publish("n1", ROWS, "a");
        assertThat(nodes.on("n1").confirm()).isEmpty();
        nodes.on("n1").requireCopiesWithout("n3");
        nodes.wipe("n1");
        nodes.wipe("n2");

        assertThat(nodes.on("n3").copies().underReplicated()).isOne();
        assertThatThrownBy(() -> nodes.on("n3").requireCopiesWithout("n3"))
                .hasMessageContaining("RNK-BARN-061");
        nodes.on("n3").requireCopiesWithout("n1");

        nodes.wipe("n3");
        nodes.wipe("n4");
        Replicas.VOTERS.forEach(nodes::start);
        assertThat(nodes.on("n1").copies().unavailable()).isOne();
        assertThat(nodes.on("n1").copies().nodes())
                .extracting(NodeCopies::state)
                .containsExactly("copying", "copying", "copying", "silent");
        assertThat(nodes.on("n1").lost(false)).containsExactly(ROWS);
        assertThatThrownBy(() -> nodes.on("n1").lost(true)).hasMessageContaining("RNK-BARN-062");

        nodes.start("n4");
        assertThat(nodes.on("n1").lost(true)).containsExactly(ROWS);
        assertThat(nodes.on("n2").sync()).isEmpty();
    }

    @Test
    void anObjectStoreReplacesTheMajorityAndIsErased() throws Exception {
        nodes.publish("n1", "lineage/old.jsonl", "old");
        assertThatThrownBy(() -> nodes.on("n2").useStore(store("s3://127.0.0.1")))
                .hasMessageContaining("RNK-BARN-063");
        nodes.on("n2").useStore(store("s3://127.0.0.1/lake"));
        Replicas.eventually(() -> nodes.store.objects.containsValue("old"));
        List.of("n1", "n2", "n3").forEach(nodes::stop);

        nodes.publish("n4", ROWS, "alice bob");
        nodes.wipe("n4");
        assertThat(nodes.start("n1").sync()).isEmpty();
        assertThat(nodes.file("n1", ROWS)).hasContent("alice bob");
        assertThat(nodes.on("n1").copies().underReplicated()).isZero();
        assertThatThrownBy(() -> nodes.on("n1").leaveStore()).hasMessageContaining("RNK-BARN-061");

        nodes.on("n1")
                .change(List.of(nodes.file("n1", ROWS)), () -> nodes.write("n1", ROWS, "bob"));
        assertThat(nodes.on("n1").confirm()).containsExactly("n2", "n3", "n4");
        assertThat(nodes.store.objects.values()).containsExactlyInAnyOrder("old", "bob");

        assertThat(nodes.start("n2").sync()).isEmpty();
        nodes.on("n1").leaveStore();
        assertThat(nodes.store.objects).isEmpty();
    }

    @Test
    void theVotingNodesStandInForAnObjectStoreThatIsDown() {
        nodes.on("n1").useStore(store("s3://127.0.0.1/lake"));
        nodes.store.down = true;

        nodes.publish("n4", ROWS, "a");

        assertThat(nodes.on("n2").confirm()).containsExactly("object store");
        assertThat(nodes.file("n2", ROWS)).hasContent("a");
    }

    private static ObjectStore store(String uri) {
        return new ObjectStore(uri, "", new TreeMap<>());
    }
}
