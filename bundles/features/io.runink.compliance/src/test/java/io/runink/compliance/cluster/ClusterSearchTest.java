package io.runink.compliance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.lineage.DatasetName;
import io.runink.api.node.NodeLink;
import io.runink.json.Json;
import io.runink.service.provenance.Erasure.Left;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterSearchTest implements ClusterSearch.LocalRuns {

    private static final String RUN = "20260101-060000-abcde";

    @TempDir Path root;
    private final ClusterSearch.Gaps gaps = new ClusterSearch.Gaps();
    private final Map<String, String> unsearched = gaps.nodes();

    private interface Node {
        byte[] respond(byte[] request) throws IOException;
    }

    private record Link(Node other) implements NodeLink {
        @Override
        public boolean leads() {
            return true;
        }

        @Override
        public Optional<String> leader() {
            return Optional.of("n1");
        }

        @Override
        public List<String> others() {
            return List.of("n2");
        }

        @Override
        public CompletableFuture<byte[]> ask(String node, String topic, byte[] question) {
            try {
                return CompletableFuture.completedFuture(other.respond(question));
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
    }

    @Override
    public boolean recorded(String run) {
        return run.equals(RUN);
    }

    @Override
    public boolean included(String run) {
        return recorded(run);
    }

    @Override
    public void fetch(String run) {
        // No transfer succeeds.
    }

    @Override
    public List<String> repairs(String run) {
        return List.of("fix");
    }

    private ClusterSearch nodes(Node other) {
        return new ClusterSearch(new Link(other), root.resolve("n1"), gaps);
    }

    private void synchronize() throws IOException {
        nodes(new ErasureResponder(root.resolve("n2"))::answer).synchronize(this);
    }

    private Path write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    /** An empty ID represents an erased row. */
    private Path queue(String node, String... ids) throws IOException {
        StringBuilder rows = new StringBuilder();
        for (String id : ids) {
            Map<String, String> values = id.isEmpty() ? Map.of() : Map.of("id", id);
            rows.append(Json.text(Map.of("record", values, "violations", List.of()))).append('\n');
        }
        return write(node + "/quarantine/" + RUN + ".jsonl", rows.toString());
    }

    @Test
    void aRowErasedOnEitherNodeIsErasedOnBoth() throws IOException {
        Path own = queue("n1", "", "bob", "eve");
        Path other = queue("n2", "ada", "", "eve");
        Path corrections = write("n2/quarantine/fix.repairs", "sealed");

        synchronize();

        assertThat(own).content().contains("eve").doesNotContain("bob");
        assertThat(other).content().contains("eve").doesNotContain("ada");
        assertThat(corrections).doesNotExist();
        assertThat(unsearched).isEmpty();
    }

    @Test
    void aQueueThatCannotBeFetchedIsReported() throws IOException {
        queue("n2", "ada");

        synchronize();

        assertThat(unsearched.get("node n2")).contains("could not be fetched");
    }

    @Test
    void runsThatOnlyTheOtherNodeKnowsAreReported() throws IOException {
        write("n2/lineage/20250101-060000-abcde.jsonl", "");

        synchronize();

        assertThat(unsearched.get("node n2")).contains("no record");
    }

    @Test
    void aFileRemainsUnreachedUntilOneAttemptHasSeenIt() {
        gaps.files().putAll(Map.of("file:///a", "", "file:///b", ""));

        assertThat(gaps.unreached(List.of())).containsExactly("file:///a", "file:///b");
        assertThat(gaps.unreached(List.of(Left.unsearched("file:///b", ""))))
                .containsExactly("file:///b");
        assertThat(gaps.unreached(List.of(Left.unsearched("file:///c", "")))).isEmpty();
        assertThat(gaps.unreached(List.of(Left.unsearched("node n2", "")))).hasSize(2);
        assertThat(gaps.unreached(List.of(Left.unsearched("replicated files", "")))).hasSize(2);
    }

    @Test
    void aNodeThatDoesNotRespondIsReported() throws IOException {
        nodes(
                        _ -> {
                            throw new IOException("unknown topic");
                        })
                .synchronize(this);

        assertThat(unsearched.get("node n2")).contains("did not respond");
    }

    @Test
    void oneBrokenConnectionIsNotAGap() throws IOException {
        AtomicBoolean broken = new AtomicBoolean(true);
        ErasureResponder other = new ErasureResponder(root.resolve("n2"));

        nodes(
                        request -> {
                            if (broken.getAndSet(false)) {
                                throw new IOException("connection reset");
                            }
                            return other.answer(request);
                        })
                .synchronize(this);

        assertThat(broken).isFalse();
        assertThat(unsearched).isEmpty();
    }

    @Test
    void aFileOnTheDiskOfAnotherNodeIsReported() throws IOException {
        Path shared = write("shared.csv", "id\n");
        Path hidden = root.resolve("hidden.csv");
        Map<String, String> files =
                Map.of(
                        shared.toString(),
                        "3 " + Files.getLastModifiedTime(shared).toMillis(),
                        hidden.toString(),
                        "3 1");

        nodes(_ -> Json.bytes(new ErasureResponder.Response(Map.of(), "", files)))
                .compare(List.of(shared.toString(), hidden.toString()));

        assertThat(gaps.files()).containsOnlyKeys(DatasetName.of(hidden).uri());
    }
}
