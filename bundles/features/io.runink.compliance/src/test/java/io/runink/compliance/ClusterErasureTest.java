package io.runink.compliance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.Facts;
import io.runink.api.command.KernelInfo;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.compliance.cluster.ErasureResponder;
import io.runink.compliance.cluster.OutputErasure;
import io.runink.compliance.cluster.TextErasure;
import io.runink.compliance.file.PersonalValues;
import io.runink.json.Json;
import io.runink.service.compliance.ErasureCertificate;
import io.runink.service.compliance.ErasureCertificate.RemainingData;
import io.runink.service.compliance.ErasureList.ErasureState;
import io.runink.service.compliance.ErasureService;
import io.runink.service.compliance.ErasureService.ErasureId;
import io.runink.service.compliance.ErasureService.ErasureQuery;
import io.runink.service.compliance.ErasureService.PersonQuery;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An erasure on node n1, whose replica and link to n2 are this class. */
final class ClusterErasureTest implements HomeReplica, NodeLink {

    private static final PersonQuery GUEST = new PersonQuery("G1", "", "", "");
    private static final String LOCK = "erasure/lock";

    private final ComplianceFixture bench;
    private final ErasureService service;
    private final ErasureResponder other;
    private final ErasureId id;
    private final List<Path> changed = new ArrayList<>();
    private List<String> missing = List.of();
    private List<String> behind = List.of();
    private String otherLock = "";
    private String otherRetired = "true";

    ClusterErasureTest(@TempDir Path root) throws IOException {
        bench = new ComplianceFixture(root);
        other =
                new ErasureResponder(
                        new KernelInfo(root.resolve("n2"), root, false, Instant.EPOCH, "9.9"));
        bench.replica = this;
        bench.barn.node = "n1";
        bench.services.add(NodeLink.class, this, () -> this);
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("inn")));
        bench.write("in.csv", "id,e_mail\n");
        bench.pipeline("csv://out.csv");
        bench.run(ComplianceFixture.START, "", "out.csv");
        service = bench.erasures();
        id =
                new ErasureId(
                        Objects.requireNonNull(
                                service.plan(bench.caller(), new ErasureQuery(GUEST, false, true))
                                        .request()));
    }

    @Override
    public boolean active() {
        return true;
    }

    @Override
    public List<String> sync() {
        return missing;
    }

    @Override
    public List<String> confirm() {
        return behind;
    }

    @Override
    public <T> T change(Collection<Path> paths, Supplier<T> change) {
        changed.addAll(paths);
        return change.get();
    }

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
        if (topic.equals("retire-slices")) {
            return List.of("true", "false").contains(otherRetired)
                    ? CompletableFuture.completedFuture(
                            otherRetired.getBytes(StandardCharsets.UTF_8))
                    : CompletableFuture.failedFuture(new IOException(otherRetired));
        }
        try {
            return CompletableFuture.completedFuture(
                    topic.equals(other.topic())
                            ? other.answer(question)
                            : otherLock.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private ErasureCertificate approve() {
        return service.approve(bench.caller(), id);
    }

    @Test
    void rejectedRowsAreErasedThroughTheReplicaOnce() throws IOException {
        String run = bench.runs.records.getFirst().run();
        Path queue =
                Files.createDirectories(bench.home.resolve("quarantine")).resolve(run + ".jsonl");
        Files.writeString(
                queue,
                "{\"record\":{\"id\":\"G1\"},\"run\":\"%s\",\"source\":\"guests\",\"violations\":[]}\n"
                        .formatted(run));

        assertThat(approve().passed()).isTrue();

        assertThat(changed).hasSize(2).endsWith(queue);
        assertThat(changed.getFirst()).hasParent(bench.home.resolve("erasures/keys"));
        assertThat(bench.warnings).extracting(Problem::code).contains("RNK-COMPLIANCE-012");
        assertThat(queue).content().doesNotContain("G1");

        // A node that missed the erasure imports the first corrections.
        Path missed = bench.replay("20260101-070000-1", run, ComplianceFixture.START);
        Path later = bench.replay("20260101-080000-2", run, Instant.now().plusSeconds(60));
        service.plan(bench.caller(), new ErasureQuery(GUEST, true, false));

        assertThat(changed).hasSize(3).endsWith(queue, missed);
        assertThat(missed).doesNotExist();
        assertThat(later).exists();
    }

    @Test
    void aNodeMasksTheFilesThatTheApproverLackedThroughItsReplica() throws IOException {
        Path home = bench.root.resolve("n2");
        Path lineage = Files.createDirectories(home.resolve("lineage")).resolve("r.jsonl");
        Files.writeString(lineage, "guest C-10001\n");
        String digest = Sha256.hex("saltC-10001").substring(0, 32);
        var request =
                new OutputErasure.Request(
                        new PersonalValues("salt", Map.of(digest, "id")), Set.of());

        new TextErasure(new KernelInfo(home, home, false, Instant.EPOCH, "9.9"), this)
                .answer(Json.bytes(request));

        assertThat(lineage).hasContent("guest *******\n");
        assertThat(changed).containsExactly(lineage);
    }

    @Test
    void anErasureIsUnfinishedUntilEveryNodeHasAppliedIt() {
        behind = List.of("n2");
        ErasureCertificate first = approve();
        assertThat(first.state()).isEqualTo(ErasureState.UNFINISHED);
        assertThat(first.passed()).isFalse();
        assertThat(first.left()).map(RemainingData::dataset).containsExactly("node n2");

        behind = List.of();
        assertThat(approve().passed()).isTrue();
        assertThat(bench.barn.image().governance().vault("inn").secrets()).isEmpty();
    }

    @Test
    void aReusedSliceThatIsStillWorkingOnAnyNodePreventsTheCertificate() {
        bench.sliceWorking = true;
        assertThatThrownBy(this::approve).hasMessageContaining("RNK-COMPLIANCE-007");
        bench.sliceWorking = false;
        otherRetired = "false";
        assertThatThrownBy(this::approve).hasMessageContaining("RNK-COMPLIANCE-007");
        otherRetired = "true";

        assertThat(approve().passed()).isTrue();
        assertThat(bench.retired).containsOnly("inn");
    }

    @Test
    void aNodeThatDoesNotRetireItsSlicesLeavesTheErasureUnfinishedUnlessItIsOlder() {
        otherRetired = "connection refused";
        ErasureCertificate first = approve();
        assertThat(first.state()).isEqualTo(ErasureState.UNFINISHED);
        assertThat(first.left()).map(RemainingData::dataset).containsExactly("slices on node n2");

        otherRetired = "that node has no handler for 'retire-slices'";
        assertThat(approve().passed()).isTrue();
    }

    @Test
    void aMissingFilePreventsTheCertificate() {
        missing = List.of("quarantine/20250101-060000-abcde.jsonl");
        assertThat(service.plan(bench.caller(), new ErasureQuery(GUEST, true, false)).erased())
                .isFalse();
        assertThat(approve().state()).isEqualTo(ErasureState.UNFINISHED);

        missing = List.of("erasures/0123456789ab.json");
        assertThatThrownBy(() -> service.list(bench.caller(), ComplianceFixture.ALL))
                .hasMessageStartingWith("RNK-CLI-071");
    }

    @Test
    void anApprovalIsRejectedUntilTheHolderOfTheLockHasStopped() {
        otherLock = "n2 first";
        Facts.update(bench.barn, LOCK, _ -> otherLock);
        assertThatThrownBy(this::approve).hasMessageStartingWith("RNK-COMPLIANCE-008");
        assertThatThrownBy(() -> service.reject(bench.caller(), id))
                .hasMessageStartingWith("RNK-COMPLIANCE-008");

        otherLock = "";
        assertThat(approve().state()).isEqualTo(ErasureState.DONE);
        assertThat(bench.barn.image().governance().facts()).doesNotContainKey(LOCK);
    }

    @Test
    void anErasureStopsWhenAnotherNodeTakesItOver() {
        bench.onSearch = () -> Facts.update(bench.barn, LOCK, _ -> "n2 second");

        assertThatThrownBy(this::approve).hasMessageStartingWith("RNK-COMPLIANCE-008");

        assertThat(bench.barn.image().governance().facts()).containsEntry(LOCK, "n2 second");
    }
}
