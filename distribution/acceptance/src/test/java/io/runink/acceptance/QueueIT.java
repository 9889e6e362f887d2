package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests a server with more runs than capacity. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class QueueIT {

    private static final String CONTRACT =
            """
            import io.runink.api.*;
            final class Items {
                @Contract(id = "item", version = "1.0.0", owner = "sales")
                record Item(@Required String id) {}

                @Step("Sleep")
                static Item sleep(Item item) throws InterruptedException {
                    Thread.sleep(600_000);
                    return item;
                }

                @Step("Await")
                static Item await(Item item) throws InterruptedException {
                    while (!java.nio.file.Files.exists(java.nio.file.Path.of("GATE"))) {
                        Thread.sleep(50);
                    }
                    return item;
                }
            }
            """;

    /** The default quota allows four. */
    private static final int RUNS_MAX = 10;

    private static final int POLLS_MAX = 400;
    private static final long POLL_MILLIS = 300;

    private static LeasedServer server;

    @TempDir Path temporary;

    private Runi runi;

    /** Each test has its own herds, because earlier usage affects a herd's share. */
    private List<String> herds = List.of();

    @BeforeAll
    static void start() {
        server = LeasedServer.acquire();
        // No run here would use a warm slice.
        CheapSlices.startOnDemand(server.workspace());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void prepare() throws IOException {
        runi = server.in(Files.createDirectory(temporary.resolve("workspace")));
        runi.write("Items.java", CONTRACT.replace("GATE", temporary.resolve("gate").toString()));
        Files.writeString(runi.folder().resolve("items.csv"), "id\n1\n2\n3\n");
    }

    private void herds(String isolation, String... names) throws IOException {
        herds = List.of(names);
        for (String herd : herds) {
            Path file = runi.folder().resolve(herd + ".herd.toml");
            Files.writeString(
                    file, "id = \"%s\"\n[policy]\nisolation = \"%s\"\n".formatted(herd, isolation));
            runi.run("herd", "apply", file.toString()).exits(0);
        }
    }

    /** The runs of a failed test must not occupy the server. */
    @AfterEach
    void cancelRuns() {
        for (JsonNode run : runs()) {
            if (run.path("status").asText().matches("pending|running")) {
                runi.run("runs", "cancel", run.path("run").asText());
            }
        }
    }

    private void compile(String herd, String steps) throws IOException {
        Files.writeString(
                runi.folder().resolve("items.dsl"),
                """
                @contract("Items.java")
                Scenario: Items
                  @source("csv://items.csv", contract="Item")
                %s  @sink("csv://out/items.csv", name="items")
                """
                        .formatted(steps));
        runi.run(
                        "compile",
                        "--scenario",
                        "items.dsl",
                        "--herd",
                        herd,
                        "--out",
                        "dags/" + herd + ".jar")
                .exits(0);
    }

    /** With 16 runs of one herd and 4 of another, none is rejected and the 4 do not run last. */
    @Test
    void whatIsSubmittedAtOnceRunsOneAfterTheOther() throws Exception {
        // The order does not depend on isolation, and threads avoid starting 60 JVMs.
        herds("none", "greedy", "calm");
        compile("greedy", "  @step(\"Await\")\n");
        compile("calm", "  @step(\"Await\")\n");
        Map<String, Process> commands = new LinkedHashMap<>();
        for (int i = 0; i < 20; i++) {
            String herd = i % 5 == 4 ? "calm" : "greedy";
            String output = "out/" + herd + i + ".csv";
            commands.put(
                    output,
                    runi.start(
                            "run",
                            "--dag",
                            "dags/" + herd + ".jar",
                            "--output",
                            "items=csv://" + output,
                            "--json"));
        }
        // No run ends until all are queued, so the order of their arrival does not matter.
        for (int i = 0; i < POLLS_MAX && runs().size() < commands.size(); i++) {
            Thread.sleep(POLL_MILLIS);
        }
        assertThat(runs()).hasSize(20).anyMatch(it -> it.path("status").asText().equals("pending"));
        Files.createFile(temporary.resolve("gate"));
        List<FileTime> greedy = new ArrayList<>();
        List<FileTime> calm = new ArrayList<>();
        for (Map.Entry<String, Process> command : commands.entrySet()) {
            JsonNode report = runi.result(command.getValue()).exits(0).json();
            assertThat(report.path("status").asText()).isEqualTo("completed");
            assertThat(report.at("/rows/written").asInt()).isEqualTo(3);
            Path output = runi.folder().resolve(command.getKey());
            assertThat(output).hasContent("id\n1\n2\n3");
            (command.getKey().contains("calm") ? calm : greedy)
                    .add(Files.getLastModifiedTime(output));
        }

        assertThat(runs())
                .hasSize(20)
                .allMatch(it -> it.path("status").asText().equals("completed"));
        assertThat(calm.stream().max(FileTime::compareTo).orElseThrow())
                .isLessThan(greedy.stream().max(FileTime::compareTo).orElseThrow());
    }

    @Test
    void whoEndsTheCommandCancelsItsRunUnlessItIsDetached() throws Exception {
        herds(FiveCommandsTest.level(), "impatient");
        compile("impatient", "  @step(\"Sleep\")\n");
        Process command = runi.start("run", "--dag", "dags/impatient.jar");
        String first = running(0);
        command.destroy();
        assertThat(command.waitFor()).isNotZero();
        assertThat(ended(first)).isEqualTo("cancelled");

        String detached =
                runi.run("run", "--dag", "dags/impatient.jar", "--detach").exits(0).out().strip();
        assertThat(running(0)).isEqualTo(detached);
        assertThat(runi.run("why", detached).exits(0).out()).contains("is running");
        JsonNode report = runi.run("runs", "cancel", detached, "--json").exits(0).json();
        assertThat(report.path("status").asText()).isEqualTo("cancelled");
        assertThat(report.at("/problems/0/code").asText()).isEqualTo("RNK-AGENT-028");
        assertThat(runi.folder().resolve("out/items.csv")).doesNotExist();
    }

    /** Any order passes, but the other tests are faster before the restart. */
    @Order(Order.DEFAULT + 1)
    @Test
    void aRunThatWaitsSurvivesARestartAndSaysWhatItWaitsFor() throws Exception {
        herds(FiveCommandsTest.level(), "crowded", "idle");
        compile("crowded", "  @step(\"Sleep\")\n");
        compile("idle", "");
        List<String> running = new ArrayList<>();
        Runi.Result next = atOnce();
        while (next.exit() == 0 && running.size() < RUNS_MAX) {
            running.add(next.json().path("run").asText());
            running(running.size() - 1);
            next = atOnce();
        }
        assertThat(next.exits(4).codes().getFirst()).startsWith("RNK-SCHEDULE-00");
        String waits =
                runi.run("run", "--dag", "dags/crowded.jar", "--detach").exits(0).out().strip();

        JsonNode why = runi.run("why", waits, "--json").exits(0).json();
        assertThat(why.path("status").asText()).isEqualTo("pending");
        assertThat(why.path("cause").asText()).isIn("quota", "no-room");
        assertThat(why.path("change").asText()).startsWith("it would start now");

        server.restart();
        assertThat(running(0)).isEqualTo(waits);
        runi.run("runs", "cancel", waits).exits(0);
    }

    private List<JsonNode> runs() {
        return runi.run("runs", "list", "--json")
                .exits(0)
                .json()
                .path("runs")
                .valueStream()
                .filter(it -> herds.contains(it.path("herd").asText()))
                .toList();
    }

    private Runi.Result atOnce() {
        return runi.run("run", "--dag", "dags/crowded.jar", "--detach", "--now", "--json");
    }

    /** Returns the newest active run once there are more than the given number. */
    private String running(int more) throws InterruptedException {
        for (int i = 0; i < POLLS_MAX; i++) {
            List<String> running = new ArrayList<>();
            runs().forEach(it -> {
                if (it.path("status").asText().equals("running")) {
                    running.add(it.path("run").asText());
                }
            });
            if (running.size() > more) {
                return running.getFirst();
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw new AssertionError("no run started");
    }

    private String ended(String run) throws InterruptedException {
        String status = "";
        for (int i = 0; i < POLLS_MAX && !status.equals("cancelled"); i++) {
            status =
                    runi.run("runs", "show", run, "--json").exits(0).json().path("status").asText();
            Thread.sleep(POLL_MILLIS);
        }
        return status;
    }
}
