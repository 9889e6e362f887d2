package io.runink.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Verdict;
import io.runink.api.contract.Contract;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.error.Outcome;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRequest;
import io.runink.delivery.verify.ScenarioVerifier;
import io.runink.json.Json;
import io.runink.service.InputFile;
import io.runink.service.registry.PipelineSource;
import io.runink.service.verify.VerifyService;
import io.runink.service.verify.VerifyService.TargetCounts;
import io.runink.service.verify.VerifyService.TargetVerdict;
import io.runink.service.verify.VerifyService.VerifiedTarget;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.testing.RegistryFixture;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VerifyServiceTest {

    private static final Authority LOGIN = new Authority(List.of("dw"), List.of("dw:1"));

    @TempDir Path root;
    private RegistryFixture bench;
    private Authority stepAuthority = Authority.NONE;
    private String input = "json://in.json";
    private String unrelated = "json://other.json";
    private String partition = "";
    private String uri = "json://open.json";

    /** Stores a DAG as its JSON. */
    private static final class JsonCompiler implements DagCompiler {
        @Override
        public Outcome<Compiled> compile(Request request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Outcome<List<String>> order(Request request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public SortedMap<String, String> sources(Compiled compiled) {
            throw new UnsupportedOperationException();
        }

        @Override
        public byte[] rewrite(DagArchive archive, Dag other) {
            return Json.bytes(other);
        }

        @Override
        public Outcome<DagArchive> open(String file, Path jar) {
            try {
                Dag dag = Json.read(Files.readAllBytes(jar), Dag.class);
                return Outcome.done(new DagArchive(dag, Samples.DIGEST, jar));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @BeforeEach
    void prepare() throws IOException {
        bench = new RegistryFixture(root);
        bench.runs.countsSources = true;
        bench.services.add(DagCompiler.class, this, JsonCompiler::new);
        bench.runs.writes =
                Map.of(
                        "open", "{\"id\":\"1\",\"email\":\"new\"}\n",
                        "open.copy", "{\"id\":\"1\",\"email\":\"old\"}\n{\"id\":\"2\"}\n",
                        "dlq",
                                """
                                {"step":"Check","record":{"id":"2"},\
                                "violations":[{"rule":"phone.pattern"}]}
                                """);
    }

    /** The key is only in the source's contract, and the sink's contract is inferred. */
    private Dag dag() {
        var fields = RegistryFixture.person("1.0.0", "email").fields();
        Contract keyed =
                new Contract(
                        "Person",
                        "person",
                        "1.0.0",
                        "",
                        "Person",
                        fields,
                        List.of(),
                        null,
                        null,
                        null,
                        List.of("id"),
                        new TreeMap<>());
        Contract inferred =
                new Contract("rows", "rows", "1.0.0", "", "", fields, List.of(), null, null, null);
        var options = new TreeMap<>(Map.of("mode", List.of("upsert"), "at", List.of("id")));
        List<Node> nodes =
                List.of(
                        new Node.Source("people", input, "Person", true),
                        new Node.Source("unrelated", unrelated, "Person", true),
                        new Node.Step("Check", new Node.Work.Validate(), "Person", "rows", true),
                        new Node.Sink("open", uri, "rows", options),
                        new Node.Sink("other", "json://copy.json", "Person"),
                        new Node.Dlq("dlq", null));
        List<Edge> edges =
                List.of(
                        new Edge("people", "Check", Edge.Kind.ROWS, "Person"),
                        new Edge("Check", "open", Edge.Kind.ROWS, "rows"),
                        new Edge("unrelated", "other", Edge.Kind.ROWS, "Person"));
        return new Dag(
                        Dag.FORMAT,
                        "people",
                        RegistryFixture.HERD,
                        new TreeMap<>(),
                        List.of(keyed, inferred),
                        nodes,
                        edges,
                        List.of(),
                        new TreeMap<>())
                .with(
                        new TreeMap<>(),
                        nodes,
                        new TreeMap<>(Map.of("open", LOGIN, "Check", stepAuthority)));
    }

    private VerifiedTarget verify(String user, String sink, boolean unmasked) throws IOException {
        Path jar = Files.write(root.resolve("dag.jar"), Json.bytes(dag()));
        var source = new PipelineSource("", new InputFile("dag.jar", () -> jar), null);
        var request =
                new VerifyService.VerifyRequest(
                        "", "", source, List.of(), partition, List.of(sink), null, unmasked);
        return bench.services
                .need(VerifyService.class)
                .verify(bench.user(user), request)
                .targets()
                .getFirst();
    }

    @Test
    void matchesByTheKeyOfTheSourceAndHidesPersonalValues() throws IOException {
        VerifiedTarget target = verify("alice", "open", false);

        assertThat(target.verdict()).isEqualTo(TargetVerdict.DIFFERENT);
        assertThat(target.counts()).isEqualTo(new TargetCounts(0, 0, 0, 1, 0, 1));
        assertThat(Json.text(target))
                .contains("email: target is (hidden)", "violates phone.pattern")
                .doesNotContain("old", "new");
    }

    @Test
    void readsOnlyWhatTheSinkNeedsAndUsesItsLoginOnlyForTheTarget() throws IOException {
        verify("alice", "open", false);

        List<Dag> dags = new ArrayList<>();
        for (RunRequest run : bench.runs.requests) {
            dags.add(run.archive().dag());
            assertThat(run.outputs().values())
                    .allMatch(it -> it.contains(bench.home + "/run/copies/runink-scratch"))
                    .noneMatch(it -> Files.exists(Path.of(it.substring("json://".length()))));
        }
        assertThat(dags.getFirst().nodes())
                .extracting(Node::name)
                .containsExactly("people", "Check", "open", "dlq");
        assertThat(dags.getFirst().authority("open")).isEqualTo(Authority.NONE);
        assertThat(dags.getLast().authorities()).isEqualTo(Map.of("open", LOGIN));
        assertThat(((Node.Source) dags.getLast().node("open")).options())
                .doesNotContainKeys("mode", "at");
    }

    @Test
    void personalValuesRequireTheirPermissionAndAreLogged() throws IOException {
        assertThat(verify("alice", "open", true).rows().getFirst().details())
                .containsExactly("email: target is \"old\", expected \"new\"");
        assertThat(bench.decisions()).contains("alice run.output true");

        bench.runs.requests.clear();
        RegistryFixture restricted = new RegistryFixture(root.resolve("restricted"));
        Authorizer policies =
                (asked, _) -> new Verdict(asked.what() != Action.RUN_OUTPUT, "rule", "a test");
        restricted.services.add(Authorizer.class, policies, () -> policies);
        restricted.services.add(DagCompiler.class, this, JsonCompiler::new);
        bench = restricted;
        assertThatThrownBy(() -> verify("bob", "open", true)).hasMessageContaining("run.output");
        assertThat(bench.runs.requests).isEmpty();
    }

    @Test
    void aUserWhoMayOnlyStartRunsCannotChooseTheDag() {
        assertThatThrownBy(() -> verify("carol", "open", false))
                .hasMessageContaining("contract.write");
        assertThat(bench.runs.requests).isEmpty();
    }

    @Test
    void aUserWhoMayOnlyStartRunsSeesOnlyCounts() {
        var context = new ServiceContext(bench.services.provider(), bench.user("carol"));
        var archive = new DagArchive(dag(), Samples.DIGEST, root.resolve("dag.jar"));
        VerifiedTarget target =
                new ScenarioVerifier(context, RunRequest.builder(archive, root).build(), 10, false)
                        .verify(List.of("open"))
                        .getFirst();

        assertThat(target.counts().changed()).isOne();
        assertThat(target.rows()).isEmpty();
        assertThat(target.notes()).anyMatch(it -> it.contains("'run.output'"));
    }

    @Test
    void theDerivedDagsCannotBeAdmittedOrRunAgain() throws IOException {
        verify("alice", "open", false);

        var context = new ServiceContext(bench.services.provider(), bench.user("carol"));
        assertThat(bench.runs.requests).hasSize(2);
        for (RunRequest run : List.copyOf(bench.runs.requests)) {
            assertThatThrownBy(() -> bench.admit("carol", run.archive().dag(), Map.of()))
                    .hasMessageContaining("is internal");
            assertThatThrownBy(() -> context.run(run)).hasMessageContaining("is internal");
        }
    }

    @Test
    void aTargetIsUnverifiedIfAllRowsAreRejected() throws IOException {
        Map<String, String> writes = new TreeMap<>(bench.runs.writes);
        writes.putAll(Map.of("open", "", "open.copy", "{\"id\":\"2\"}\n"));
        bench.runs.writes = writes;
        VerifiedTarget target = verify("alice", "open", false);

        assertThat(target.counts()).isEqualTo(new TargetCounts(0, 0, 0, 0, 0, 1));
        assertThat(target.verdict()).isEqualTo(TargetVerdict.UNVERIFIED);
    }

    @Test
    void aStepThatConnectsToAHostIsNotRun() throws IOException {
        stepAuthority = LOGIN;

        assertThat(verify("alice", "open", false).notes().getFirst())
                .startsWith("step 'Check' connects to a host");
        assertThat(bench.runs.requests).isEmpty();
    }

    @Test
    void extraRowsAreIgnoredOnlyIfTheSinkReceivesOnePartition() throws IOException {
        bench.runs.writes = Map.of("open", "", "open.copy", "{\"id\":\"2\"}\n", "dlq", "");
        partition = "2026-01-01";
        unrelated = "json://{day}.json";
        assertThat(verify("alice", "open", false).counts().extra()).isOne();

        input = unrelated;
        assertThat(verify("alice", "open", false).counts().extra()).isZero();
    }

    @Test
    void aSourceWithoutARowCountLeavesTheTargetUnverified() throws IOException {
        bench.runs.writes = Map.of("open", "", "open.copy", "", "dlq", "");
        assertThat(verify("alice", "open", false).verdict()).isEqualTo(TargetVerdict.SAME);

        bench.runs.countsSources = false;
        assertThat(verify("alice", "open", false).verdict()).isEqualTo(TargetVerdict.UNVERIFIED);
    }

    @Test
    void aFailedRunLeavesTheTargetUnverified() throws IOException {
        bench.runs.status = "failed";

        assertThat(verify("alice", "open", false).verdict()).isEqualTo(TargetVerdict.UNVERIFIED);
    }

    @Test
    void aSinkWithoutAReaderIsUnverified() throws IOException {
        uri = "pigeon://loft:1/a";

        assertThat(verify("alice", "open", false).notes())
                .containsExactly("its rows cannot be read back");
    }

    @Test
    void rejectsAnUnknownSinkAndAMissingPartition() {
        assertThatThrownBy(() -> verify("alice", "opem", false))
                .isInstanceOf(RuninkException.class)
                .hasMessageContaining("no sink 'opem'");
        uri = "json://{day}.json";
        assertThatThrownBy(() -> verify("alice", "open", false))
                .hasMessageContaining("--partition");
    }
}
