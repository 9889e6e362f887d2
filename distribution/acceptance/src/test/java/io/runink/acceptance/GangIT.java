package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests pipelines across a node and two workers. Each step needs more than half a node, so rows
 * travel between nodes.
 */
final class GangIT {

    private static final int ROWS = 200_000;

    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private static final String CONTRACT =
            """
            import io.runink.api.*;
            import java.nio.file.*;

            @Contract(id = "item", version = "1.0.0")
            record Item(@Required long id, @AtLeast("0") int amount, String note) {

                @Step("Lower")
                static Item lower(Item it) {
                    return new Item(it.id(), it.amount() - 1, it.note());
                }

                @Step("Await")
                static Item await(Item it) throws Exception {
                    if (it.id() == 100_050) {
                        Files.writeString(Path.of("FOLDER", "half"), "");
                        while (!Files.exists(Path.of("FOLDER", "gate"))) {
                            Thread.sleep(50);
                        }
                    }
                    return it;
                }

                @Step("Halt")
                static Item halt(Item it) {
                    if (it.id() == 100_050) {
                        Runtime.getRuntime().halt(3);
                    }
                    return it;
                }
            }
            """;

    @TempDir static Path temporary;

    private static LeasedCluster cluster;
    private static List<Runi> nodes = List.of();
    private static Runi first;

    /** What each node offers. */
    private static int cores;

    /** More than half of a node, beside which a source and a sink still fit. */
    private static String large;

    @BeforeAll
    static void start() throws Exception {
        cluster = LeasedCluster.acquire();
        nodes = cluster.in(temporary);
        first = nodes.getFirst();
        first.run("nodes", "restrict").exits(0);
        cores = members(_ -> true).getFirst().path("cpuMillis").asInt() / 1_000;
        large = "@requires(cpu=%d)".formatted(cores / 2 + 1);
        first.write("Item.java", CONTRACT.replace("FOLDER", temporary.toString()));
        StringBuilder rows = new StringBuilder("id,amount,note\n");
        for (int i = 0; i < ROWS; i++) {
            rows.append(i)
                    .append(',')
                    .append(i % 100 - 1)
                    .append(",a note of row ")
                    .append(i)
                    .append('\n');
        }
        first.write("items.csv", "id,amount,note\n1,1,one\n");
        herd("walled", FiveCommandsTest.level());
        // Its steps may read the test's files.
        herd("open", "process");
        // Nodes discover a directory through its first run, which the fastest node coordinates.
        // Once all know it, they are chosen by name.
        first.run(chain("known", "open", "")).exits(0);
        await(
                "all see the folder",
                () ->
                        members(it ->
                                        it.path("folders")
                                                .toString()
                                                .contains(first.folder().toString()))
                                        .size()
                                == 3);
        first.write("items.csv", rows.toString());
    }

    private static void herd(String name, String isolation) throws IOException {
        first.write(
                "any.herd",
                """
                id = "%s"
                [policy]
                isolation = "%s"
                slice-per-step = true
                [grants]
                commands = ["python3"]
                [quota]
                slices = 30
                cpu = 10000
                memory = "30 GiB"
                """
                        .formatted(name, isolation));
        first.run("herd", "apply", "any.herd").exits(0);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static List<JsonNode> members(Predicate<JsonNode> so) {
        return first.run("nodes", "list", "--json")
                .json()
                .path("members")
                .valueStream()
                .filter(so)
                .toList();
    }

    private static void await(String what, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - end).as("%s in time", what).isNegative();
            Thread.sleep(500);
        }
    }

    /** The command that runs a chain of steps. */
    private static String[] chain(String name, String herd, String needs, String... steps)
            throws IOException {
        StringBuilder text =
                new StringBuilder(
                        "@contract(\"Item.java\")\n" + needs + "\nScenario: " + name + "\n");
        text.append("  @source(\"csv://items.csv\", contract=\"Item\")\n");
        for (int i = 0; i < steps.length; i++) {
            text.append("  @step(\"%s\", name=\"step%d\")\n".formatted(steps[i], i + 1));
        }
        text.append(
                "  @sink(\"csv://%s/items.csv\")\n  @dlq(\"json://%s/rejected.json\")\n"
                        .formatted(name, name));
        first.write(name + ".dsl", text.toString());
        return new String[] {"run", "--scenario", name + ".dsl", "--herd", herd, "--json"};
    }

    /** Returns a run's report and output, without run-specific values. */
    private static Map<String, Object> outcome(String name, JsonNode report) throws IOException {
        return Map.of(
                "rows", report.path("rows"),
                "balance", report.path("balance"),
                "byRule", report.at("/dlq/byRule"),
                "written", Files.readString(first.folder().resolve(name + "/items.csv")));
    }

    private static String told(JsonNode report) {
        return report.path("warnings")
                .valueStream()
                .filter(it -> it.path("code").asText().equals("RNK-AGENT-035"))
                .map(it -> it.path("message").asText())
                .findFirst()
                .orElse("");
    }

    @Test
    void aRunOnThreeNodesGivesWhatItGivesOnOne() throws IOException {
        JsonNode one =
                first.run(chain("one", "walled", "", "Lower", "Lower", "Lower")).exits(0).json();
        JsonNode three =
                first.run(chain("three", "walled", large, "Lower", "Lower", "Lower"))
                        .exits(0)
                        .json();

        assertThat(told(one)).isEmpty();
        assertThat(told(three))
                .contains("slice 'step2' on 'n2', slice 'step3' on 'n3', the rest on 'n1'");
        assertThat(three.at("/rows/quarantined").asInt()).isEqualTo(4 * ROWS / 100);
        assertThat(outcome("three", three)).isEqualTo(outcome("one", one));
        assertThat(three.path("steps").findValuesAsText("isolation"))
                .containsOnly(FiveCommandsTest.level());
    }

    @Test
    void guestsHaveTheirSecretsAndTheFilesOfTheirCommands() throws IOException {
        assumeTrue(FiveCommandsTest.level().equals("full"), "without walls, commands stay");
        first.given("a key of at least thirty-two letters\n")
                .run("secrets", "put", "notes", "--herd", "walled")
                .exits(0);
        first.write("few.csv", "id,amount,note\n1,5,first\n2,6,second\n");
        first.write(
                "scripts/upper.py",
                "import sys\nsys.stdout.write(sys.stdin.read().replace('first', 'FIRST'))\n");
        first.write(
                "given.dsl",
                """
                @contract("Item.java")
                Scenario: given
                  @source("csv://few.csv", contract="Item", @requires(cpu=CORES))
                  @step("command", name="upper", run=["python3", "scripts/upper.py"], wire="jsonl", contract="Item", @requires(cpu=THIRD))
                  @sink("csv://given/clear.csv", name="clear")
                  @step("mask", "note", key="notes", name="masks", from="upper", @requires(cpu=CORES))
                  @sink("csv://given/masked.csv", name="masked")
                """
                        .replace("CORES", "" + (cores - 3))
                        .replace("THIRD", "" + cores / 3));

        JsonNode report =
                first.run("run", "--scenario", "given.dsl", "--herd", "walled", "--json")
                        .exits(0)
                        .json();

        assertThat(told(report)).contains("slice 'masks' on", "slice 'upper' on");
        assertThat(first.folder().resolve("given/clear.csv")).content().contains("1,5,FIRST");
        assertThat(first.folder().resolve("given/masked.csv"))
                .content()
                .contains("1,5,")
                .doesNotContain("FIRST", "second");
    }

    @Test
    void whatAllNodesCannotHoldOrMustStayTogetherIsRefused() throws IOException {
        String near = large + " @affinity(colocate_with=\"step1\")";

        assertThat(
                        first.run(chain("four", "open", large, "Lower", "Lower", "Lower", "Lower"))
                                .exits(4)
                                .codes())
                .containsExactly("RNK-SCHEDULE-003");
        assertThat(first.run(chain("near", "open", near, "Lower", "Lower")).exits(4).codes())
                .containsExactly("RNK-SCHEDULE-003");
    }

    @Test
    void aSettingOfAStepAppliesOnEveryNode() throws IOException {
        first.run("plugin", "install", LimitPlugin.build(temporary, 9)).exits(0);
        first.run("nodes", "restrict", "--lift").exits(0);
        nodes.getLast().run("config", "set", "limit", "rows", "3", "--for-herd", "walled").exits(0);
        first.run("nodes", "restrict").exits(0);
        first.run("config", "set", "limit", "rows", "5", "--node", "n2").exits(2);

        String[] run = chain("limited", "walled", large, "limit", "Lower", "limit");
        // The step rejects nearly all rows, and they stay in the cluster that other classes use.
        first.write("some.csv", "id,amount,note\n1,0,a\n2,1,b\n3,2,c\n4,3,d\n5,4,e\n6,5,f\n");
        String scenario = Files.readString(first.folder().resolve("limited.dsl"));
        first.write("limited.dsl", scenario.replace("csv://items.csv", "csv://some.csv"));

        JsonNode report = first.run(run).exits(0).json();

        assertThat(told(report)).contains("on 'n");
        // The first of the three rows has the amount 0, which "Lower" makes invalid.
        assertThat(report.requiredAt("/rows/written").asInt()).isEqualTo(2);
    }

    @Test
    void theFailureOfAGuestIsTheCauseAndNotTheEdgesThatBreakWithIt() throws IOException {
        JsonNode report =
                first.run(chain("halted", "open", large, "Lower", "Halt")).exits(5).json();

        assertThat(told(report)).contains("slice 'step2' on 'n2'");
        assertThat(report.path("problems").toString()).contains("RNK-AGENT-005", "slice 'step2'");
        assertThat(first.folder().resolve("halted/items.csv")).doesNotExist();
    }

    @Test
    void aRunBeginsAnewWithoutTheNodeOfAGuestThatIsKilledHalfWay() throws Exception {
        first.run("config", "set", "cluster", "lease-seconds", "12").exits(0);
        Process command = first.start(chain("lost", "open", large, "Lower", "Await"));
        Runi guest = nodes.get(1);
        try {
            await("half of the rows are through", () -> Files.exists(temporary.resolve("half")));
            assertThat(members(it -> !it.path("runs").isEmpty()))
                    .extracting(it -> it.path("name").asText())
                    .containsExactly("n1", "n2");
            Slices.kill(
                    guest.run("server", "status", "--json").exits(0).json().path("pid").asLong());
        } finally {
            // A run held forever would block the nodes for other tests.
            Files.createFile(temporary.resolve("gate"));
        }
        JsonNode report = first.result(command).exits(0).json();
        cluster.restart(guest);
        first.run("config", "unset", "cluster", "lease-seconds").exits(0);

        assertThat(told(report)).contains("slice 'step2' on 'n3'");
        assertThat(first.folder().resolve("lost").toFile().list())
                .containsExactlyInAnyOrder("items.csv", "rejected.json");
        assertThat(Files.readAllLines(first.folder().resolve("lost/items.csv")))
                .hasSize(1 + ROWS - 2 * ROWS / 100)
                .doesNotHaveDuplicates();
    }
}
