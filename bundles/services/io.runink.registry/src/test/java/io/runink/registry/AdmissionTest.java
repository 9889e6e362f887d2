package io.runink.registry;

import static io.runink.servicekit.testing.RegistryFixture.HERD;
import static io.runink.servicekit.testing.RegistryFixture.dag;
import static io.runink.servicekit.testing.RegistryFixture.exempt;
import static io.runink.servicekit.testing.RegistryFixture.person;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.command.KernelInfo;
import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeOffer;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskPart;
import io.runink.json.ContractHash;
import io.runink.json.Json;
import io.runink.registry.contract.ContractResponder;
import io.runink.service.registry.ContractRegistry;
import io.runink.service.registry.ContractVersion;
import io.runink.service.registry.DagRegistry;
import io.runink.service.registry.PipelineSource;
import io.runink.servicekit.testing.RegistryFixture;
import io.runink.servicekit.testing.Samples;
import io.runink.support.home.PartFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AdmissionTest {

    private static final Contract FIRST = person("1.0.0", "email", "phone");

    @TempDir Path root;
    private RegistryFixture bench;

    @BeforeEach
    void recordAMaskedPipeline() throws IOException {
        bench = new RegistryFixture(root);
        bench.register(dag(FIRST, false, "email", "phone"));
    }

    private void assertDenied(Dag dag) {
        assertThatThrownBy(() -> bench.register(dag)).hasMessageContaining("RNK-CLI-037");
    }

    private void approve(Dag dag) {
        assertDenied(dag);
        bench.approve("bob");
    }

    @Test
    void aWeakerContractNeedsTheApprovalOfAnotherUser() {
        Dag weaker = dag(person("2.0.0", "phone"), false, "phone");
        assertDenied(weaker);

        assertThatThrownBy(() -> bench.approve("alice")).hasMessageContaining("RNK-CLI-038");
        assertThatThrownBy(() -> bench.approve("carol")).isInstanceOf(RuninkException.class);
        assertDenied(weaker);
        assertThat(bench.approve("bob").entry().version()).isEqualTo("2.0.0");
        bench.register(weaker);
    }

    @Test
    void theApprovalOfAScenarioCoversTheDatasetOfItsSink() {
        Dag weaker = dag(FIRST, false, "email");
        approve(weaker);

        bench.register(weaker);

        assertThat(bench.warnings).isEmpty();
    }

    @Test
    void aUserWhoMayNotReadContractsIsDeniedWithoutDetails() {
        assertThatThrownBy(() -> bench.admit("carol", dag(FIRST, false, "phone"), Map.of()))
                .hasMessageContaining("RNK-CLI-037")
                .hasMessageNotContaining("email");
    }

    @Test
    void theApprovalOfAContractCoversMasksThatWereLostWithIt() throws IOException {
        bench.lose("email");
        Dag plain = dag(person("2.0.0"), false);
        approve(plain);

        bench.register(plain);

        assertThat(bench.warnings)
                .allMatch(it -> it.message().startsWith("the labels of some datasets"));
    }

    @Test
    void anApprovedSinkCannotBeRedirectedToTheDatasetOfAMaskedOne() {
        Dag both = dag(FIRST, true, "email", "phone");
        approve(both);
        bench.register(both);
        Map<String, String> swapped =
                Map.of("raw", "json://open.json", "open", "json://other.json");

        assertThatThrownBy(() -> bench.admit("alice", both, swapped))
                .hasMessageContainingAll("RNK-CLI-037", "the dataset of sink 'raw'");
    }

    @Test
    void anUnrelatedApprovalDoesNotCoverMasksThatCannotBeRead() throws IOException {
        Contract second = person("2.0.0", "email");
        approve(dag(second, false, "email"));
        bench.lose("scenario.");

        assertDenied(dag(second, false));
    }

    @Test
    void anApprovalDoesNotWidenWhenTheVersionBeforeItCannotBeRead() throws IOException {
        Contract second = person("2.0.0", "email");
        approve(dag(second, false, "email"));
        Files.delete(stored(FIRST));

        assertDenied(dag(second, false));
    }

    @Test
    void aDeclaredVersionCannotPoseAsTheProposalOfAnotherUser() {
        Dag posing = dag(person("2.0.0-proposed.other", "email", "phone"), false, "email", "phone");

        assertThatThrownBy(() -> bench.register(posing)).hasMessageContaining("RNK-CLI-011");
        assertThat(ContractVersion.all(bench.store.image())).noneMatch(ContractVersion::proposed);
    }

    @Test
    void aDeclaredContractCannotUseTheIdOfRecordedMasks() {
        Contract posing =
                new Contract(
                        "Person",
                        "scenario.other",
                        "1.0.0",
                        "",
                        "Person",
                        FIRST.fields(),
                        List.of(),
                        null,
                        null,
                        null);

        assertThatThrownBy(() -> bench.register(dag(posing, false, "email", "phone")))
                .hasMessageContaining("RNK-CLI-011");
    }

    @Test
    void aUserWhoMayNotProposeCannotSupplyTheContentOfAProposal() throws IOException {
        Contract second = person("2.0.0", "phone");
        assertDenied(dag(second, false, "phone"));
        bench.lose("2.0.0");

        assertThatThrownBy(
                        () -> bench.admit("carol", dag(exempt(second), false, "phone"), Map.of()))
                .hasMessageContaining("RNK-CLI-037");
        assertThatThrownBy(() -> bench.approve("bob")).hasMessageContaining("no reachable node");
    }

    @Test
    void aProposalThatAnotherNodeStoresIsNotReplaced() throws IOException {
        Contract second = person("2.0.0", "phone");
        assertDenied(dag(second, false, "phone"));
        bench.lose("2.0.0");
        NodeOffer peer = io.runink.barn.state.testing.Samples.offer("n2");
        bench.store.submit(new BarnCommand.JoinNode(peer, 1, Instant.EPOCH));
        bench.services.add(NodeLink.class, this, () -> new Peer(second));

        assertDenied(dag(exempt(second), false, "phone"));

        assertThat(bench.approve("bob").contract()).isEqualTo(second);
    }

    /** A link to one other node, which stores one contract. */
    private record Peer(Contract stored) implements NodeLink {
        @Override
        public boolean leads() {
            return true;
        }

        @Override
        public Optional<String> leader() {
            return Optional.empty();
        }

        @Override
        public List<String> others() {
            return List.of("n2");
        }

        @Override
        public CompletableFuture<byte[]> ask(String node, String topic, byte[] question) {
            return CompletableFuture.completedFuture(Json.bytes(stored));
        }
    }

    @Test
    void aReplayIsCheckedAgainstTheOutputsOfTheOriginalRun() {
        bench.compiler.herd = HERD;
        bench.compiler.opened =
                _ -> renamed(dag(FIRST, false)).at(Map.of("open", "json://new.json"));
        PipelineSource other = PipelineSource.of(Samples.DIGEST);
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "",
                        "",
                        bench.directory.toString(),
                        new TreeMap<>(),
                        new TreeMap<>(
                                Map.of("open", "json://open.json", "gone", "json://gone.json")),
                        null,
                        new TreeMap<>(),
                        "");
        bench.dags.admitOne(bench.user("alice"), other);

        assertThatThrownBy(() ->
                        bench.dags.admitReplay(
                                bench.user("alice"),
                                new DagRegistry.ReplayAdmission(other, origin)))
                .hasMessageContainingAll("RNK-CLI-037", "the dataset of sink 'open'");
    }

    private static Dag renamed(Dag it) {
        return new Dag(
                Dag.FORMAT,
                "other",
                HERD,
                new TreeMap<>(),
                it.contracts(),
                it.nodes(),
                it.edges(),
                List.of(),
                new TreeMap<>());
    }

    @Test
    void aMissingApprovalAndASelfApprovalAreInTheDecisionLog() {
        assertDenied(dag(FIRST, false, "email"));
        assertThatThrownBy(() -> bench.approve("alice")).hasMessageContaining("RNK-CLI-038");

        assertThat(bench.decisions())
                .containsExactly("alice dag.admit false", "alice contract.approve false");
    }

    @Test
    void theApprovalOfAContractDoesNotCoverTheSameColumnOfAnotherSource() {
        bench.register(withStaff(dag(FIRST, false, "email", "phone"), "email", "phone"));
        Dag weaker = withStaff(dag(person("2.0.0", "phone"), false, "phone"), "phone");
        approve(weaker);

        assertThatThrownBy(() -> bench.register(weaker))
                .hasMessageContainingAll("RNK-CLI-037", "payroll/email");
        bench.approve("bob");
        bench.register(weaker);
    }

    /** Adds a second source, whose contract has the same columns, with its own mask and sink. */
    private static Dag withStaff(Dag dag, String... masked) {
        Contract staff =
                new Contract(
                        "Staff",
                        "staff",
                        "1.0.0",
                        "",
                        "Staff",
                        FIRST.fields(),
                        List.of(),
                        null,
                        null,
                        null);
        List<Node> nodes = new ArrayList<>(dag.nodes());
        nodes.add(new Node.Source("staff", "json://staff.json", "Staff", true));
        nodes.add(
                new Node.Step(
                        "hide", new Node.Work.Mask(List.of(masked)), "Staff", "Staff", false));
        nodes.add(new Node.Sink("payroll", "json://payroll.json", "Staff"));
        List<Edge> edges = new ArrayList<>(dag.edges());
        edges.add(new Edge("staff", "hide", Edge.Kind.ROWS, "Staff"));
        edges.add(new Edge("hide", "payroll", Edge.Kind.ROWS, "Staff"));
        return new Dag(
                Dag.FORMAT,
                dag.scenario(),
                HERD,
                new TreeMap<>(),
                List.of(dag.contracts().getFirst(), staff),
                nodes,
                edges,
                List.of(),
                new TreeMap<>());
    }

    private Path stored(Contract contract) throws IOException {
        try (Stream<Path> files = Files.list(bench.home.resolve("contracts"))) {
            return files.filter(it -> it.toString().endsWith(releasedName(contract)))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static String releasedName(Contract contract) {
        return ContractHash.of(contract).replace(':', '-') + "-" + contract.version() + ".json";
    }

    private Contract shown(String herd) {
        return bench.contracts
                .show(
                        bench.user("alice"),
                        new ContractRegistry.ContractRef(herd, "person", "1.0.0"))
                .contract();
    }

    @Test
    void herdsDoNotShareTheLabelsOfContractsWithTheSameHash() throws IOException {
        bench.store.submit(new BarnCommand.PutHerd(Herd.named("lab")));
        Dag it = dag(exempt(FIRST), false, "email", "phone");
        Dag lab =
                new Dag(
                        Dag.FORMAT,
                        it.scenario(),
                        "lab",
                        new TreeMap<>(),
                        it.contracts(),
                        it.nodes(),
                        it.edges(),
                        List.of(),
                        new TreeMap<>());
        assertDenied(lab);
        bench.contracts.approve(
                bench.user("bob"), new ContractRegistry.ContractRef("lab", "person", "1.0.0"));
        bench.register(lab);

        assertThat(shown("lab")).isEqualTo(exempt(FIRST));
        assertThat(shown(HERD)).isEqualTo(FIRST);
        byte[] request =
                (ContractHash.of(FIRST) + " 1.0.0 lab").getBytes(StandardCharsets.US_ASCII);
        KernelInfo kernel = new KernelInfo(bench.home, root, false, Instant.EPOCH, "9.9");
        assertThat(new ContractResponder(kernel).answer(request))
                .isEqualTo(Json.bytes(exempt(FIRST)));
    }

    @Test
    void aContractThatAnEarlierReleaseStoredIsFound() throws IOException {
        Path file = stored(FIRST);
        Files.move(file, file.resolveSibling(releasedName(FIRST)));

        assertThat(shown(HERD)).isEqualTo(FIRST);
    }

    /** Returns a scenario that copies the file of the masked pipeline with another contract. */
    private static Dag copy(String... personal) {
        Contract it = person("1.0.0", personal);
        Contract other =
                new Contract(
                        "Other",
                        "other",
                        "1.0.0",
                        "",
                        "Other",
                        it.fields(),
                        List.of(),
                        null,
                        null,
                        null);
        return new Dag(
                Dag.FORMAT,
                "copy",
                RegistryFixture.HERD,
                new TreeMap<>(),
                List.of(other),
                List.of(
                        new Node.Source("in", "json://in.json", "Other", true),
                        new Node.Sink("out", "json://copy.json", "Other")),
                List.of(new Edge("in", "out", Edge.Kind.ROWS, "Other")),
                List.of(),
                new TreeMap<>());
    }

    @Test
    void anotherContractNeedsAnApprovalToIgnoreTheLabelsOfADataset() {
        assertThatThrownBy(() -> bench.register(copy("phone")))
                .hasMessageContaining("another contract protects 'in.email'")
                .hasMessageNotContaining("in.phone");
        assertThatThrownBy(() -> bench.approve("alice")).hasMessageContaining("RNK-CLI-038");

        bench.approve("bob");
        bench.register(copy("phone"));

        assertThat(bench.warnings).isEmpty();
    }

    @Test
    void anApprovedContractVersionLiftsTheLabelsOfItsDatasets() {
        Dag weaker = dag(person("2.0.0", "phone"), false, "phone");
        approve(weaker);
        bench.register(weaker);

        bench.register(copy("phone"));

        assertThat(bench.warnings).isEmpty();
    }

    @Test
    void anExemptionDoesNotCoverAnotherOutput() {
        approve(copy("phone"));
        bench.admit("alice", copy("phone"), Map.of());
        bench.admit("alice", copy("phone"), Map.of("out", "json://" + DatasetUri.DISCARD));
        Map<String, String> elsewhere = Map.of("out", "json://public.json");

        assertThatThrownBy(() -> bench.admit("alice", copy("phone"), elsewhere))
                .hasMessageContaining("another contract protects");

        bench.approve("bob");
        String id =
                bench.store.image().contracts().keySet().stream()
                        .map(it -> it.split("/", -1)[1])
                        .filter(it -> it.startsWith("scenario.copy"))
                        .findFirst()
                        .orElseThrow();
        Contract approved =
                bench.contracts
                        .show(
                                bench.user("bob"),
                                new ContractRegistry.ContractRef(HERD, id, "2.0.0"))
                        .contract();
        assertThat(approved.labels().get("exposure-1"))
                .contains("column 'email' of 'out'", "/in.json", "/public.json");
        bench.admit("alice", copy("phone"), elsewhere);
        bench.admit("alice", copy("phone"), Map.of());
    }

    @Test
    void aLabelBindsTheReadersOfATableThatATaskHasDerived() throws IOException {
        bench.store();
        bench.register(copy("load", "json://other.json", FIRST, "store://db:1/raw"));
        TaskPart.Output output =
                new TaskPart.Output(
                        "store://db:1/model",
                        true,
                        new TreeMap<>(
                                Map.of("id", List.of(new TaskPart.Origin(0, "email", true)))));
        String run = "20260101-060000-abcde";
        TaskPart part =
                new TaskPart(
                        "m",
                        "m",
                        "model",
                        false,
                        TaskPart.Status.FAILED,
                        0,
                        null,
                        List.of("store://db:1/raw"),
                        output,
                        "",
                        run);
        Files.writeString(
                PartFile.of(Files.createDirectories(bench.home.resolve("lineage")), run).writable(),
                Json.text(part) + "\n");
        bench.runs.records.add(
                new RunRecord(
                        run,
                        RegistryFixture.HERD,
                        "model",
                        "sha256:00",
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.FAILED,
                        List.of(),
                        null));

        bench.register(copy("direct", "store://db:1/raw", FIRST, "json://direct.json"));
        assertDenied(copy("export", "store://db:1/model", FIRST, "json://export.json"));
    }

    private static Dag copy(String name, String from, Contract contract, String to) {
        return new Dag(
                Dag.FORMAT,
                name,
                RegistryFixture.HERD,
                new TreeMap<>(),
                List.of(contract),
                List.of(
                        new Node.Source("in", from, "Person", true),
                        new Node.Sink("out", to, "Person")),
                List.of(new Edge("in", "out", Edge.Kind.ROWS, "Person")),
                List.of(),
                new TreeMap<>());
    }
}
