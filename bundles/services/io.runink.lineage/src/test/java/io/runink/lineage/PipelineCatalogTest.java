package io.runink.lineage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.BarnCommand;
import io.runink.api.deploy.Deployment;
import io.runink.api.herd.Herd;
import io.runink.api.lineage.DatasetName;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskPart;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.PageRequest;
import io.runink.service.catalog.PipelineCatalog;
import io.runink.service.catalog.PipelineCatalog.CatalogName;
import io.runink.service.catalog.PipelineCatalog.CatalogQuery;
import io.runink.service.catalog.PipelineCatalog.Dataset;
import io.runink.service.catalog.PipelineCatalog.DatasetUse;
import io.runink.service.catalog.PipelineCatalog.Pipeline;
import io.runink.service.catalog.PipelineCatalog.PipelineDetail;
import io.runink.service.catalog.PipelineCatalog.PipelineList;
import io.runink.service.catalog.PipelineCatalog.PipelineRunCounts;
import io.runink.service.lineage.TraceError;
import io.runink.service.run.RunSummary;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PipelineCatalogTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final CatalogQuery ALL = new CatalogQuery("", PageRequest.ALL);

    @TempDir Path root;
    private ServiceBench bench;
    private PipelineCatalog catalog;

    @BeforeEach
    void start() throws IOException {
        bench = new ServiceBench(root);
        // In a cluster with older nodes, the records follow from the history.
        bench.barn.node = "n1";
        catalog = bench.services.need(PipelineCatalog.class);
        new DagStore(bench.home).put(Samples.compiled("demo"));
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo")));
    }

    private RunRecord run(int number, String herd, String scenario, RunStatus status) {
        return run(number, herd, scenario, status, Map.of());
    }

    private RunRecord run(
            int number,
            String herd,
            String scenario,
            RunStatus status,
            Map<String, String> outputs) {
        String workspace = bench.directory.toString();
        return new RunRecord(
                "20260101-%06d".formatted(number),
                herd,
                scenario,
                Samples.DIGEST,
                List.of(),
                START.plusSeconds(number),
                status,
                List.of(),
                status.ended() ? Samples.report(status.text(), workspace, List.of()) : null,
                new RunOrigin(
                        "",
                        "",
                        "",
                        workspace,
                        new TreeMap<>(),
                        new TreeMap<>(outputs),
                        null,
                        new TreeMap<>(),
                        ""));
    }

    private void archive(RunRecord... runs) {
        bench.runs.past.addAll(List.of(runs));
    }

    private Pipeline pipeline(String name) {
        return catalog.pipeline(bench.caller(), new CatalogName("", name)).pipeline();
    }

    private String uri(String path) {
        return DatasetName.of(bench.directory.resolve(path)).uri();
    }

    @Test
    void listsRecordedDeployedAndArchivedPipelinesButNoTrials() throws IOException {
        archive(
                run(1, "demo", "Old", RunStatus.COMPLETED),
                run(
                        2,
                        "demo",
                        "Tried",
                        RunStatus.COMPLETED,
                        Map.of("orders", "json:///tmp/runink-scratch1/a.json")));
        bench.barn.submit(new BarnCommand.PutDag("demo", "Recorded", Samples.DIGEST));
        bench.barn.submit(new BarnCommand.PutDag("demo", "Look", "sha256:e"));
        bench.barn.submit(new BarnCommand.PutDag("demo", "Readings", "sha256:d"));
        bench.barn.submit(
                new BarnCommand.PutDeployment(
                        io.runink.barn.state.testing.Samples.deployment("demo", "hourly"), START));

        assertThat(catalog.pipelines(bench.caller(), ALL).pipelines())
                .extracting(Pipeline::name)
                .containsExactly("Old", "Readings", "Recorded");
        assertThat(pipeline("Readings").deployments()).containsExactly("hourly");
        assertThat(pipeline("Recorded").runs()).isEmpty();
        assertThat(catalog.pipeline(bench.caller(), new CatalogName("", "Recorded")).inputs())
                .containsExactly(uri("golden/orders.json"));
    }

    @Test
    void countsARunOnceWhetherTheBarnOrTheHistoryOrBothHaveIt() throws IOException {
        for (int i = 0; i < 40; i++) {
            RunRecord run = run(i, "demo", "orders", RunStatus.COMPLETED);
            archive(run);
            if (i >= 5) {
                bench.runs.records.add(run);
            }
        }
        bench.runs.records.add(run(40, "demo", "orders", RunStatus.FAILED));
        bench.runs.records.add(run(41, "demo", "orders", RunStatus.RUNNING));
        bench.runs.records.add(run(-1, "demo", "orders", RunStatus.HELD));

        Pipeline orders = pipeline("orders");

        assertThat(orders.counts()).isEqualTo(new PipelineRunCounts(2, 40, 1, 0));
        assertThat(orders.runs())
                .hasSize(25)
                .extracting(RunSummary::status)
                .startsWith("running", "failed", "completed");
        assertThat(orders.lastCompleted()).extracting(RunSummary::run).isEqualTo("20260101-000039");
    }

    @Test
    void pagesAndFiltersByHerd() throws IOException {
        archive(
                run(1, "demo", "a", RunStatus.FAILED),
                run(2, "demo", "b", RunStatus.FAILED),
                run(3, "shop", "a", RunStatus.FAILED));

        PipelineList first =
                catalog.pipelines(bench.caller(), new CatalogQuery("", new PageRequest(2, "")));
        PipelineList rest =
                catalog.pipelines(
                        bench.caller(),
                        new CatalogQuery(
                                "", new PageRequest(2, Objects.requireNonNull(first.next()))));

        assertThat(first.total()).isEqualTo(3);
        assertThat(rest.pipelines()).extracting(Pipeline::herd).containsExactly("shop");
        assertThat(rest.next()).isNull();
        assertThat(
                        catalog.datasets(
                                        bench.caller(),
                                        new CatalogQuery("shop", new PageRequest(1, "")))
                                .total())
                .isEqualTo(3);
        assertThatThrownBy(() -> pipeline("a"))
                .hasMessageContainingAll(TraceError.SEVERAL.code(), "herd demo, herd shop");
        assertThatThrownBy(
                        () -> catalog.dataset(bench.caller(), new CatalogName("", "out/bad.json")))
                .hasMessageContaining(TraceError.SEVERAL.code());
    }

    @Test
    void aPartitionedOutputIsOneDatasetThatIsFoundByAnyOfItsNames() throws IOException {
        archive(
                run(
                        1,
                        "demo",
                        "orders",
                        RunStatus.COMPLETED,
                        Map.of("orders", "json://days/{day}.json")));

        PipelineDetail detail = catalog.pipeline(bench.caller(), new CatalogName("demo", "orders"));

        assertThat(detail.outputs()).containsExactly(uri("days/*.json"), uri("out/bad.json"));
        for (String name :
                List.of(uri("days/*.json"), "json://days/{day}.json", "days/2026-01-01.json")) {
            Dataset dataset = catalog.dataset(bench.caller(), new CatalogName("", name));
            assertThat(dataset.contract()).isEqualTo("order");
            assertThat(dataset.writers())
                    .containsExactly(
                            new DatasetUse(
                                    "orders",
                                    Samples.DIGEST,
                                    "orders",
                                    "json://out/orders.json",
                                    "20260101-000001",
                                    START.plusSeconds(1),
                                    null));
        }
        assertThat(catalog.dataset(bench.caller(), new CatalogName("", "orders.json")).readers())
                .hasSize(1);
    }

    @Test
    void anOutputRemainsListedWithUnknownColumnsIfItsDagIsGone() throws IOException {
        archive(run(1, "demo", "orders", RunStatus.COMPLETED));
        Files.delete(new DagStore(bench.home).jar(Samples.DIGEST));

        assertThat(catalog.datasets(bench.caller(), ALL).datasets())
                .singleElement()
                .satisfies(it -> assertThat(it.uri()).isEqualTo(uri("out/orders.json")))
                .satisfies(it -> assertThat(it.columns()).isEmpty());
    }

    @Test
    void hidesWhatTheCallerMayNotRead() throws IOException {
        archive(
                run(1, "demo", "orders", RunStatus.COMPLETED),
                run(
                        2,
                        "shop",
                        "sales",
                        RunStatus.COMPLETED,
                        Map.of("orders", "json://sales.json", "dlq", "json://golden")));
        assertThat(catalog.datasets(bench.caller(), ALL).datasets().getFirst().includes())
                .containsExactly(uri("golden"));
        Authorizer policies =
                (request, _) ->
                        new Verdict(
                                request.herd().equals("demo") && request.what() == Action.RUN_READ,
                                "",
                                "");
        bench.services.add(Authorizer.class, policies, () -> policies);
        Caller user = Caller.remote(Principal.user("ada"), bench.services.provider().kernel());

        assertThat(catalog.pipelines(user, ALL).pipelines())
                .extracting(Pipeline::name)
                .containsExactly("orders");
        assertThat(catalog.datasets(user, ALL).datasets())
                .hasSize(3)
                .allMatch(it -> it.columns().isEmpty() && it.includes().isEmpty())
                .allMatch(it -> it.herd().equals("demo") && it.contract() == null);
        assertThatThrownBy(() -> catalog.pipeline(user, new CatalogName("shop", "sales")))
                .hasMessageContaining(TraceError.PIPELINE_UNKNOWN.code());
        assertThatThrownBy(() -> catalog.dataset(user, new CatalogName("", "sales.json")))
                .hasMessageContaining(TraceError.UNKNOWN.code());
    }

    private RunRecord production(int number, @Nullable RowReplay replay) {
        RunRecord run = run(number, "demo", "orders", RunStatus.COMPLETED);
        return new RunRecord(
                run.run(),
                run.herd(),
                run.scenario(),
                run.dagDigest(),
                run.lock(),
                run.started(),
                run.status(),
                run.publications(),
                run.report(),
                new RunOrigin(
                        replay == null ? "prod" : "",
                        "2026-01-01",
                        "",
                        bench.directory.toString(),
                        new TreeMap<>(),
                        new TreeMap<>(Map.of("orders", "json://prod/2026-01-01.json")),
                        null,
                        new TreeMap<>(),
                        "",
                        replay));
    }

    private RunRecord replay(int number) {
        return production(
                number, new RowReplay("demo", "20260101-000001", "a".repeat(64), true, "", ""));
    }

    private @Nullable String lastWriter(String dataset) {
        return catalog.dataset(bench.caller(), new CatalogName("", uri(dataset)))
                .writers()
                .getFirst()
                .lastRun();
    }

    @Test
    void theLastRunOfADatasetIsTheLastRunOrReplayThatWroteIt() throws IOException {
        Deployment sample = io.runink.barn.state.testing.Samples.deployment("demo", "prod");
        bench.barn.submit(new BarnCommand.PutDag("demo", "orders", Samples.DIGEST));
        bench.barn.submit(
                new BarnCommand.PutDeployment(
                        new Deployment(
                                "demo",
                                "prod",
                                "orders",
                                Samples.DIGEST,
                                sample.trigger(),
                                sample.rules(),
                                sample.node(),
                                bench.directory.toString(),
                                new TreeMap<>(),
                                new TreeMap<>(Map.of("orders", "json://prod/{day}.json")),
                                null,
                                ""),
                        START));
        archive(run(0, "demo", "orders", RunStatus.COMPLETED));
        assertThat(lastWriter("prod/*.json")).isNull();

        archive(production(1, null), run(2, "demo", "orders", RunStatus.COMPLETED));
        assertThat(lastWriter("prod/*.json")).isEqualTo("20260101-000001");

        archive(replay(3));
        assertThat(lastWriter("prod/*.json")).isEqualTo("20260101-000003");
        assertThat(lastWriter("out/orders.json")).isEqualTo("20260101-000002");
    }

    @Test
    void aReplayThatTheHistoryRepeatsIsCountedOnce() throws IOException {
        archive(production(1, null), replay(2), replay(2));
        assertThat(pipeline("orders").runs()).hasSize(2);

        archive(replay(2));
        assertThat(pipeline("orders").counts().completed()).isEqualTo(2);
    }

    private RunRecord task(int number, String scenario, RunStatus status) {
        RunRecord run = run(number, "demo", scenario, status);
        return new RunRecord(
                run.run(),
                run.herd(),
                run.scenario(),
                run.dagDigest(),
                run.lock(),
                run.started(),
                status,
                run.publications(),
                run.report(),
                Objects.requireNonNull(run.origin()).withTask("key"));
    }

    @Test
    void thePartsOfATaskFollowTheirLoadWithoutACycle() throws IOException {
        archive(
                task(1, "load", RunStatus.COMPLETED),
                task(2, "models", RunStatus.FAILED),
                task(3, "models", RunStatus.FAILED));
        io.runink.lineage.Samples.storeParts(bench.home.resolve("lineage"), "20260101-000002");
        TaskPart.Output raw =
                new TaskPart.Output("postgres://localhost:5432/dw/raw", true, new TreeMap<>());
        TaskPart load =
                new TaskPart(
                        "raw",
                        "raw",
                        "seed",
                        false,
                        TaskPart.Status.SUCCEEDED,
                        1,
                        1L,
                        List.of(),
                        raw,
                        "",
                        "");
        Files.write(
                Files.createDirectories(bench.home.resolve("lineage/parts"))
                        .resolve("20260101-000001.parts"),
                List.of(Json.text(load)));
        Function<String, Dataset> table =
                it -> catalog.dataset(bench.caller(), new CatalogName("", it));

        assertThat(table.apply("raw").writers()).hasSize(1);
        assertThat(table.apply("raw").readers()).hasSize(1);
        assertThat(table.apply("staged").readers()).isEmpty();
        assertThat(table.apply("staged").writers().getFirst().lastRun())
                .isEqualTo("20260101-000002");
        assertThat(table.apply("skipped").writers().getFirst().lastRun()).isNull();

        String database = "postgres://localhost:5432/dw.";
        assertThat(Stream.of("raw", "staged", "skipped").map(table))
                .map(it -> it.writers().getFirst().inputs())
                .containsExactly(
                        List.of(), List.of(database + "raw"), List.of(database + "public.mart"));
        assertThat(table.apply("raw").aliases()).containsExactly(database + "public.raw");
    }
}
