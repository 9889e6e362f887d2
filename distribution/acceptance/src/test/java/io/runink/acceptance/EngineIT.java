package io.runink.acceptance;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that an engine produces the same results as the node for any number of parts. */
final class EngineIT {

    private static final int ROWS = EnginePipelines.ROWS;

    @TempDir Path temporary;

    private static LeasedServer server;

    private Runi runi;

    @BeforeAll
    static void start() {
        server = LeasedServer.acquire();
        CheapSlices.startOnDemand(server.workspace());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void prepare() throws IOException {
        runi = EnginePipelines.in(server.in(Files.createDirectory(temporary.resolve("workspace"))));
    }

    private void engine(int parts) {
        runi.run(
                        "engine",
                        "add",
                        "parts",
                        "local:3",
                        "--staging",
                        temporary.resolve("staging").toString(),
                        "--parts",
                        Integer.toString(parts))
                .exits(0);
    }

    private void csv() throws IOException {
        EnginePipelines.csv(runi);
    }

    private void json() throws IOException {
        for (int file = 0; file < 3; file++) {
            StringBuilder rows = new StringBuilder();
            for (int i = 0; i < ROWS / 3; i++) {
                // Each file repeats some keys of the previous one.
                int id = file * 1_600 + i;
                rows.append("{\"id\": %d, \"amount\": 1, \"note\": \"a\"}\n".formatted(id));
            }
            Files.writeString(runi.folder().resolve("in/" + file + ".json"), rows);
        }
    }

    /** Returns a run's report and output, without run-specific values. */
    private Map<String, Object> outcome(String scenario, String output, String... more)
            throws IOException {
        String[] command = {
            "run", "--scenario", "orders.dsl", "--name", scenario, "--herd", "engines", "--json"
        };
        JsonNode report =
                runi.run(
                                Stream.concat(List.of(command).stream(), List.of(more).stream())
                                        .toArray(String[]::new))
                        .exits(0)
                        .json();
        String run = report.path("run").asText();
        Map<String, Object> outcome = new TreeMap<>();
        outcome.put("rows", report.path("rows"));
        outcome.put("byRule", report.at("/dlq/byRule"));
        outcome.put("inputs", report.path("inputs"));
        outcome.put("warnings", report.path("warnings"));
        outcome.put("balance", report.path("balance"));
        outcome.put("out", Files.readString(runi.folder().resolve(output)));
        outcome.put(
                "rejected",
                // Rows rejected by several nodes or readers are unordered.
                Files.readString(runi.folder().resolve("out/rejected.json"))
                        .replace(run, "RUN")
                        .lines()
                        .sorted()
                        .toList());
        return outcome;
    }

    @Test
    void theNumberOfPartsChangesNothing() throws IOException {
        EnginePipelines.inThreads(runi);
        csv();
        Map<String, Object> here = outcome("from-csv", "out/orders.csv");
        assertThat(here.toString()).contains("id.unique").contains("id.type");

        for (int parts : Sample.first(1, List.of(16, 1, 3))) {
            engine(parts);
            assertThat(outcome("from-csv", "out/orders.csv", "--on", "parts"))
                    .as(parts + " parts")
                    .isEqualTo(here);
        }
        assertThat(temporary.resolve("staging").toFile().list()).hasSize(1);
    }

    @Test
    void anUndeclaredColumnMasksMalformedRowsOfAllLaterParts() throws IOException {
        EnginePipelines.inThreads(runi);
        json();
        String broken = "{\"id\": 9000, \"amount\": %s\n";
        Files.writeString(runi.folder().resolve("in/0.json"), broken.formatted("early"), APPEND);
        Files.writeString(
                runi.folder().resolve("in/1.json"),
                "{\"id\": 9001, \"amount\": 1, \"phone\": \"555\"}\n",
                APPEND);
        Files.writeString(runi.folder().resolve("in/2.json"), broken.formatted("late"), APPEND);
        Object here = outcome("from-json", "out/total.json").get("rejected");
        engine(6);

        assertThat(String.valueOf(here)).contains("early", "***").doesNotContain("late");
        assertThat(outcome("from-json", "out/total.json", "--on", "parts").get("rejected"))
                .isEqualTo(here);
    }

    @Test
    void whatNeedsRowsToMeetWorksOnTheNodeBehindIt() throws IOException {
        json();
        Map<String, Object> here = outcome("from-json", "out/total.json");
        engine(5);

        assertThat(outcome("from-json", "out/total.json", "--on", "parts")).isEqualTo(here);
        assertThat(
                        runi.run(
                                        "explain",
                                        "--scenario",
                                        "orders.dsl",
                                        "--name",
                                        "from-json",
                                        "--herd",
                                        "engines",
                                        "--on",
                                        "parts")
                                .exits(0)
                                .out())
                .contains("keys are exchanged for id.unique")
                .contains("runs locally: it combines rows");
    }

    /** Uses one cluster for all checks, because it is slow to start. */
    @Test
    void aSparkClusterGivesTheSameAndCommitsOnceWhenAnExecutorDies() throws Exception {
        csv();
        Map<String, Object> here = outcome("from-csv", "out/orders.csv");
        try (LeasedSpark cluster =
                new LeasedSpark(temporary.resolve("spark"), SparkCluster.INTERPRETED)) {
            runi.run(
                            "engine",
                            "add",
                            "parts",
                            cluster.uri(),
                            "--spark-home",
                            cluster.home().toString(),
                            "--staging",
                            temporary.resolve("staging").toString(),
                            "--parts",
                            "4")
                    .exits(0);
            JsonNode found = runi.run("doctor", "--on", "parts", "--json").exits(0).json();
            assertThat(found.toString()).contains("Apache Spark").contains("all machines");

            Future<Boolean> killed = CompletableFuture.supplyAsync(() -> killOneOf(cluster));
            assertThat(outcome("from-csv", "out/orders.csv", "--on", "parts")).isEqualTo(here);
            assertThat(killed.get()).as("an executor was killed").isTrue();
        }
    }

    /** Kills the first executor as soon as it starts writing. */
    private boolean killOneOf(LeasedSpark cluster) {
        Path staging = temporary.resolve("staging");
        Waits.await()
                .pollInterval(Duration.ofMillis(50))
                .until(() ->
                        LiveDirectory.entries(staging).stream()
                                .anyMatch(it -> it.toString().contains("/edge-")));
        return cluster.executors().getFirst().destroyForcibly();
    }

    @Test
    void whatCannotBeRepeatedOrReachedFailsAndPublishesNothing() throws IOException {
        csv();
        engine(3);
        assertThat(failure("drawn")).containsExactly("RNK-ENGINE-004");
        assertThat(failure("halted")).containsExactly("RNK-ENGINE-002");

        String staging = temporary.resolve("staging").toString();
        runi.run("engine", "add", "parts", "storm://there:1", "--staging", staging).exits(0);
        assertThat(failure("drawn")).containsExactly("RNK-ENGINE-001");

        String below = Files.createFile(temporary.resolve("file")).resolve("staging").toString();
        runi.run("engine", "add", "parts", "local:3", "--staging", below).exits(0);
        assertThat(failure("drawn")).containsExactly("RNK-ENGINE-003");
        assertThat(runi.folder().resolve("out/drawn.csv")).doesNotExist();
    }

    /** The codes of a run that fails on the engine. */
    private List<String> failure(String scenario) {
        return runi.run(
                        "run",
                        "--scenario",
                        "orders.dsl",
                        "--name",
                        scenario,
                        "--herd",
                        "engines",
                        "--on",
                        "parts",
                        "--json")
                .exits(5)
                .codes();
    }

    /** Follows the steps of an on-call engineer. */
    @Test
    void aDeploymentWorksOnItsEngineAsLongAsTheHerdGrantsIt() throws Exception {
        EnginePipelines.inThreads(runi);
        csv();
        engine(3);
        String[] compile = {
            "compile",
            "--scenario=orders.dsl",
            "--name=from-csv",
            "--herd=engines",
            "--out=orders.jar"
        };
        runi.run(compile).exits(0);
        String[] deploy = {
            "deploy",
            "--dag",
            "orders.jar",
            "--name",
            "orders",
            "--on-hook",
            "loaded",
            "--on",
            "parts",
            "--json"
        };
        assertThat(runi.run(deploy).exits(0).json().path("engine").asText()).isEqualTo("parts");

        runi.run("fire", "loaded", "--key", "monday").exits(0);
        JsonNode started = decided("started");
        JsonNode run =
                runi.run("runs", "show", "--wait", "2m", "--json", started.path("detail").asText())
                        .exits(0)
                        .json();
        assertThat(run.path("status").asText()).isEqualTo("completed");
        assertThat(run.at("/report/steps").findValuesAsText("slice")).contains("engine-parts");

        EnginePipelines.grant(runi);
        runi.run("fire", "loaded", "--key", "tuesday").exits(0);
        assertThat(decided("refused").path("detail").asText()).contains("RNK-PLAN-020");
        assertThat(runi.run(deploy).exits(4).codes()).containsExactly("RNK-PLAN-020");
    }

    /** Waits for the decision on one of the deployment's scheduled times. */
    private JsonNode decided(String reason) {
        return Waits.await()
                .until(
                        () ->
                                runi.run("deployments", "show", "orders", "--json")
                                        .exits(0)
                                        .json()
                                        .path("latest")
                                        .valueStream()
                                        .filter(it -> it.path("reason").asText().equals(reason))
                                        .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    @Test
    void anEngineThatIsUnknownOrNotGrantedIsRefused() throws IOException {
        csv();
        String[] run = {
            "run",
            "--scenario",
            "orders.dsl",
            "--name",
            "from-csv",
            "--herd",
            "engines",
            "--on",
            "parts",
            "--json"
        };
        // Other tests leave their own behind.
        runi.run("engine", "remove", "parts");
        assertThat(runi.run(run).exits(3).codes()).containsExactly("RNK-CONTROL-040");
        runi.run("explain", "--scenario", "orders.dsl", "--name", "from-csv", "--on", "x").exits(3);
        runi.run("engine", "add", "parts", "local", "--staging", "here").exits(2);
        engine(0);
        EnginePipelines.grant(runi);
        assertThat(runi.run(run).exits(4).codes()).containsExactly("RNK-PLAN-020");

        assertThat(runi.run("engine", "list").exits(0).out()).contains("local:3");
        runi.run("engine", "remove", "parts").exits(0);
        assertThat(runi.run("engine", "remove", "parts", "--json").exits(3).codes())
                .containsExactly("RNK-CLI-050");
    }
}
