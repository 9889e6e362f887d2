package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.Dag;
import io.runink.api.dag.RunPolicy;
import io.runink.api.engine.Engine;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Planner;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plugin.Plugin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.cli.CliFixture.Result;
import io.runink.cli.command.Session;
import io.runink.service.cluster.EngineService;
import io.runink.service.cluster.EngineService.Workload;
import io.runink.servicekit.testing.Samples;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Command;

final class EngineCommandTest {

    private static final int SCRATCH = 4096;

    /** Plans a pipeline that needs scratch space on a node, but none if it runs on an engine. */
    private static final Planner PLANNER =
            new Planner() {
                @Override
                public Outcome<Plan> plan(
                        Dag dag,
                        String digest,
                        Herd herd,
                        IsolationLevel isolation,
                        List<Plugin> plugins) {
                    return plan(dag, digest, herd, isolation, plugins, null);
                }

                @Override
                public Outcome<Plan> plan(
                        Dag dag,
                        String digest,
                        Herd herd,
                        IsolationLevel isolation,
                        List<Plugin> plugins,
                        @Nullable Engine engine) {
                    SlicePlan steps =
                            new SlicePlan(
                                    "steps",
                                    List.of("raw", "Check"),
                                    Resources.STANDARD.withScratch(SCRATCH),
                                    List.of(),
                                    "they need room",
                                    null,
                                    engine);
                    return Outcome.done(
                            new Plan(digest, herd.name(), isolation, List.of(steps), List.of()));
                }
            };

    /** Prints the proposal for a DAG. */
    @Command(name = "propose")
    private record Propose(Session session, Dag dag) implements Callable<Integer> {
        @Override
        public Integer call() {
            Workload workload = new Workload(dag, "sha256:00", Map.of(), null);
            String text =
                    session.need(EngineService.class).suggest(session.caller(), workload).text();
            if (!text.isEmpty()) {
                session.console().line(text);
            }
            return 0;
        }
    }

    @TempDir Path root;
    private CliFixture bench;

    @BeforeEach
    void bench() throws Exception {
        bench = new CliFixture(root);
        bench.services.add(Planner.class, PLANNER, () -> PLANNER);
        Files.writeString(bench.directory.resolve("orders.jar"), "a DAG");
        Files.createDirectories(bench.directory.resolve("golden"));
        herd("big");
    }

    private void herd(String engines) {
        bench.barn.submit(
                new BarnCommand.PutHerd(
                        new Herd(
                                "demo",
                                new TreeMap<>(Map.of(Herd.ENGINES, engines)),
                                Herd.Quota.STANDARD,
                                IsolationLevel.PROCESS,
                                false,
                                List.of(),
                                List.of(),
                                null)));
    }

    private Result add(String... more) {
        List<String> words =
                new ArrayList<>(List.of("engine", "add", "big", "spark://there:7077", "--json"));
        words.addAll(List.of("--staging", "/shared"));
        words.addAll(List.of(more));
        return bench.run(words.toArray(String[]::new));
    }

    private void source(int bytes) throws Exception {
        Files.write(bench.directory.resolve("golden/orders.json"), new byte[bytes]);
    }

    @Test
    void anEngineKeepsItsSoftwareWhenSomebodyElseMovesIt() {
        Result first = add("--spark-home", "/opt/spark");
        assertThat(first.json())
                .containsEntry("software", "/opt/spark")
                .containsEntry("herds", List.of("demo"));

        Result moved = add("--parts", "7");
        assertThat(moved.json()).containsEntry("software", "/opt/spark").containsEntry("parts", 7);
        assertThat(moved.json().get("revision")).isNotEqualTo(first.json().get("revision"));
        assertThat(bench.run("engine", "show", "big", "--json").json()).isEqualTo(moved.json());
        assertThat(bench.run("engine", "list").out()).contains("spark://there:7077", "demo");

        herd("other");
        assertThat(bench.run("engine", "show", "big").out()).contains("not granted");
        assertThat(bench.run("engine", "remove", "big").status()).isZero();
        assertThat(bench.run("engine", "show", "big").err()).startsWith("RNK-CLI-050");
    }

    @Test
    void aRunNamesAnEngineWhereItsSourcesOutgrowScratchSpace() throws Exception {
        source(SCRATCH + 1);
        assertThat(run()).doesNotContain("would fit");
        add();
        assertThat(run()).contains("would fit on 'big': add '--on big'").contains("scratch space");
        assertThat(run("--on", "big")).doesNotContain("would fit");

        source(SCRATCH);
        assertThat(run()).doesNotContain("would fit");
        source(SCRATCH + 1);
        herd("other");
        assertThat(run()).as("not granted").doesNotContain("would fit");
    }

    @Test
    void aRunThatNamesNoEngineDoesNotNeedTheirList() throws Exception {
        source(SCRATCH + 1);
        add();
        Path engines = bench.home.resolve("config/engines");
        Files.writeString(engines.resolve("big.properties"), "uri=nowhere");

        assertThat(bench.run("engine", "list").err()).startsWith("RNK-CLI-005");
        Result ran = bench.run("run", "--dag", "orders.jar");
        assertThat(ran.status()).isZero();
        assertThat(ran.out()).doesNotContain("would fit");
    }

    private String run(String... more) {
        List<String> words = new ArrayList<>(List.of("run", "--dag", "orders.jar"));
        words.addAll(List.of(more));
        return bench.run(words.toArray(String[]::new)).out();
    }

    @Test
    void aRunThatWasTooLargeNamesAnEngine() {
        add();
        bench.runs.status = "failed";
        bench.runs.problems = List.of(problem("RNK-SLICE-099"));
        assertThat(run()).doesNotContain("would fit");
        bench.runs.problems = List.of(problem("RNK-AGENT-014"));
        assertThat(run()).contains("The run was too large for this node. It would fit on 'big'");
    }

    private static Problem problem(String code) {
        return new Problem(
                code, ErrorType.RESOURCES, ExitStatus.RUN_FAILED, null, "it failed", "help it");
    }

    @Test
    void theLastRunTellsWhetherTheTimeIsEnough() throws Exception {
        add();
        source(2_000);
        RunReport report =
                Samples.report("completed", "/work", List.of())
                        .proving(
                                List.of(
                                        new RunReport.Input(
                                                "raw",
                                                "json:///a.json",
                                                List.of(
                                                        new RunReport.InputFile(
                                                                "/a.json", 1_000, "00")),
                                                0,
                                                "00")),
                                null);
        bench.runs.records.add(
                new RunRecord(
                        "r1",
                        "demo",
                        "orders",
                        "sha256:00",
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.COMPLETED,
                        List.of(),
                        report));

        assertThat(proposed(3 * report.millis())).isEmpty();
        assertThat(proposed(report.millis()))
                .startsWith("At the throughput of its last run it would take")
                .contains("would fit on 'big'");
    }

    private String proposed(long timeoutMillis) {
        Dag dag = Samples.dag("demo");
        Dag timed =
                new Dag(
                        dag.format(),
                        dag.scenario(),
                        dag.herd(),
                        dag.labels(),
                        dag.contracts(),
                        dag.nodes(),
                        dag.edges(),
                        dag.requirements(),
                        dag.sources(),
                        new RunPolicy(timeoutMillis, 0, 0, List.of()),
                        dag.authorities(),
                        null);
        return bench.run(session -> new Propose(session, timed), false, List.of()).out();
    }
}
