package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Refreshes, reruns and backfills of pipelines that read and write files. */
final class RefreshIT {

    private static LeasedServer server;

    @TempDir Path folder;
    private Runi runi;
    private OperatedHerd herd;

    @BeforeAll
    static void start() {
        server = LeasedServer.acquire();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void createHerd() throws IOException {
        runi = server.in(folder);
        // The test of a fan-out covers refreshes in processes.
        herd = new OperatedHerd(runi, TestHerd.unique(runi).inThreads().apply().name());
        runi.write(
                "Item.java",
                """
                import io.runink.api.*;
                @Contract(id = "item", version = "1.0.0")
                record Item(@Required long id, @GreaterThan("0") long amount) {}
                """);
        runi.write("in.csv", "id,amount\n1,5\n2,-7\n");
    }

    private static String copy(String name, String from, String to) {
        return """
        Scenario: %1$s
          @source("csv://%2$s", contract="Item")
          @sink("csv://%3$s"%4$s)
          @dlq("json://rejected/%1$s/", mode="append")
        """
                .formatted(name, from, to, to.endsWith("/") ? ", mode=\"append\"" : "");
    }

    private String feature(String name, String... scenarios) throws IOException {
        runi.write(
                name + ".dsl",
                "@contract(\"Item.java\")\n%sFeature: %s\n%s"
                        .formatted(
                                scenarios.length > 1 ? "@workflow\n" : "",
                                name,
                                String.join("\n", scenarios)));
        return name + ".dsl";
    }

    private String replay() {
        return herd.run(
                        "quarantine",
                        "replay",
                        herd.rejecting().getFirst(),
                        "--set",
                        "amount = -amount")
                .exits(0)
                .out();
    }

    private String workflow() {
        return herd.json("workflows", "list").at("/workflows/0/id").asText();
    }

    private static List<String> steps(JsonNode refresh) {
        return OperatedHerd.items(refresh.path("steps"))
                .map(it ->
                        it.path("pipeline").asText()
                                + it.path("partition").asText()
                                + " "
                                + it.path("outcome").asText())
                .toList();
    }

    private void deployDaily(String name, String... scenarios) throws IOException {
        // No scheduled time may occur during the test.
        String at = "%02d:00".formatted(LocalTime.now(ZoneOffset.UTC).plusHours(12).getHour());
        herd.json(
                "deploy",
                "--scenario",
                feature(name, scenarios),
                "--name",
                name,
                "--partition",
                "day",
                "--every",
                "day",
                "--at",
                at);
    }

    private void backfill(String name) {
        herd.json("backfill", name, "--from", "2026-03-01", "--to", "2026-03-02");
        Waits.await()
                .until(
                        () -> herd.json("backfill", "list").at("/backfills/0"),
                        it -> it.path("left").asInt(1) == 0 && it.path("open").isEmpty());
    }

    @Test
    void aRefreshRepeatsAnAppendOnlyWithConsent() throws IOException {
        herd.json("run", "--scenario", feature("load", copy("Load", "in.csv", "raw.csv")));
        herd.json("run", "--scenario", "load.dsl");
        herd.json("run", "--scenario", feature("mart", copy("Mart", "raw.csv", "mart.csv")));
        herd.json("run", "--scenario", feature("log", copy("Log", "mart.csv", "log/")));
        assertThat(herd.rejecting()).as("a row that two runs rejected").hasSize(1);
        assertThat(herd.states().values()).hasSize(3).containsOnly("incomplete");

        assertThat(replay()).contains("Not current: Mart, Log. Run 'runi refresh --herd");
        assertThat(herd.run("today").out()).contains("outdated", "was repaired");
        assertThat(steps(herd.json("refresh", "mart.csv", "--dry-run")))
                .containsExactly("Mart planned");
        assertThat(herd.run("refresh").exits(4).out()).contains("--repeat 'Log'");
        assertThat(folder.resolve("mart.csv")).content().contains("2,7");
        assertThat(folder.resolve("log").toFile().list()).hasSize(1);

        assertThat(steps(herd.json("refresh", "--repeat", "Log"))).containsExactly("Log completed");
        assertThat(herd.states().values()).containsOnly("current");
        assertThat(herd.run("refresh", "other", "--json").codes())
                .containsExactly("RNK-REFRESH-001");
        assertThat(herd.run("refresh", "--repeat", "log", "--json").codes())
                .containsExactly("RNK-REFRESH-001");
        Files.delete(folder.resolve("mart.csv"));
        assertThat(steps(herd.json("refresh", "mart.csv"))).containsExactly("Mart completed");
    }

    @Test
    void aHeldPartitionIsIncompleteAndItsRowsAreReplayedOnlyAfterPublication() throws IOException {
        String rule =
                "@RowCount(min = 5) @OnViolation(value ="
                        + " io.runink.api.contract.Action.HOLD_PUBLISH,"
                        + " of = RowCount.class) record";
        runi.write(
                "Item.java", Files.readString(folder.resolve("Item.java")).replace("record", rule));
        deployDaily("load", copy("Load", "in.csv", "log/"));
        String run =
                herd.json("deployments", "run", "load", "--partition", "2026-03-01")
                        .path("run")
                        .asText();
        assertThat(herd.states().values()).containsExactly("incomplete");
        herd.run("refresh").exits(1);
        assertThat(herd.run("quarantine", "replay", run, "--json").codes())
                .containsExactly("RNK-QUARANTINE-017");
        herd.json("runs", "publish", run);
        replay();
        assertThat(herd.states().values()).containsExactly("current");
    }

    @Test
    void aStepThatTriggersAnAppendNeedsConsent() throws IOException {
        runi.write("in.csv", "id,amount\n1,5\n");
        herd.json("run", "--scenario", feature("load", copy("Load", "in.csv", "raw.csv")));
        herd.json(
                "deploy",
                "--scenario",
                feature("log", copy("Log", "raw.csv", "log/")),
                "--name",
                "log",
                "--on-dataset",
                "csv://raw.csv");
        runi.write("in.csv", "id,amount\n1,6\n");
        assertThat(herd.run("refresh", "raw.csv").exits(4).out()).contains("it triggers 'Log'");
        assertThat(folder.resolve("log")).doesNotExist();
        herd.json("refresh", "--repeat", "Load");
        assertThat(folder.resolve("log").toFile().list()).hasSize(1);
    }

    @Test
    void replayedRowsPassAFalseConditionOnlyWithConsent() throws IOException {
        String mart = "@requires(\"Load\", when=\"quarantined == 0\")\n";
        String file =
                feature(
                        "flow",
                        copy("Load", "in.csv", "raw.csv"),
                        mart + copy("Mart", "raw.csv", "mart.csv"));
        for (String rows : List.of("1,5\n", "1,5\n2,-7\n")) {
            runi.write("in.csv", "id,amount\n" + rows);
            herd.json("run", "--scenario", file);
        }
        replay();
        assertThat(herd.run("refresh").exits(4).out()).contains("without the conditions");
        herd.json("refresh", "--repeat", "Mart");
        assertThat(folder.resolve("mart.csv")).content().contains("2,7");
    }

    @Test
    void aRetryIncludesTheScenariosWhoseInputsChanged() throws IOException {
        herd.run(
                        "run",
                        "--scenario",
                        feature(
                                "flow",
                                copy("Load", "in.csv", "raw.csv"),
                                copy("Mart", "raw.csv", "mart.csv"),
                                copy("Log", "raw.csv", "log/"),
                                "@requires(\"Mart\")\n" + copy("Last", "late.csv", "last.csv")))
                .exits(5);
        assertThat(herd.states()).containsEntry("raw.csv", "incomplete");
        assertThat(
                        herd.run(
                                        "runs",
                                        "retry",
                                        herd.rejecting().getFirst(),
                                        "--code",
                                        "latest",
                                        "--json")
                                .codes())
                .containsExactly("RNK-WORKFLOW-003");
        replay();
        runi.write("late.csv", "id,amount\n3,1\n");
        assertThat(herd.run("workflows", "retry", workflow()).exits(0).err())
                .contains("RNK-REFRESH-002", "'Log'");
        assertThat(folder.resolve("mart.csv")).content().contains("2,7");
        assertThat(folder.resolve("log").toFile().list()).hasSize(1);

        herd.json("workflows", "retry", workflow(), "--from", "Log");
        assertThat(folder.resolve("log").toFile().list()).hasSize(2);
        assertThat(herd.states().values()).hasSize(4).containsOnly("current");
    }

    @Test
    void aRefreshWaitsForTheApprovalOfItsWorkflow() throws IOException {
        runi.write("in.csv", "id,amount\n1,5\n");
        String file =
                feature(
                        "flow",
                        copy("Load", "in.csv", "raw.csv"),
                        """
                        @requires("Load")
                        Scenario: Review
                          @task("wait", approval="Publish?")
                        """,
                        "@requires(\"Review\")\n" + copy("Publish", "raw.csv", "public.csv"));
        herd.json("deploy", "--scenario", file, "--name", "flow", "--on-hook", "flow");
        herd.run("refresh").exits(1);
        approve();
        runi.write("in.csv", "id,amount\n1,6\n");
        herd.run("refresh").exits(1);
        assertThat(folder.resolve("public.csv")).content().contains("1,5");
        approve();
        assertThat(folder.resolve("public.csv")).content().contains("1,6");
    }

    private void approve() {
        follow(herd.awaitAlert("approval"));
    }

    private void follow(JsonNode alert) {
        runi.run(alert.at("/commands/0").asText().substring("runi ".length()).split(" ", -1))
                .exits(0);
        assertThat(herd.states().values()).containsOnly("current");
        herd.awaitNoAlerts();
    }

    @Test
    void aBackfillContinuesAFailedWorkflowWithoutRepeatingItsAppend() throws IOException {
        for (String file : List.of("a-2026-03-01", "a-2026-03-02", "b-2026-03-01")) {
            runi.write(file + ".csv", "id,amount\n1,5\n");
        }
        deployDaily(
                "flow",
                copy("Log", "a-{day}.csv", "log/"),
                "@requires(\"Log\")\n" + copy("Mart", "b-{day}.csv", "mart-{day}.csv"));
        backfill("flow");
        assertThat(herd.states())
                .containsEntry("mart-2026-03-01.csv", "current")
                .containsEntry("mart-2026-03-02.csv", "failed");
        herd.awaitAlert("failed");

        runi.write("b-2026-03-02.csv", "id,amount\n1,5\n");
        backfill("flow");
        assertThat(folder.resolve("mart-2026-03-02.csv")).exists();
        assertThat(folder.resolve("log").toFile().list()).hasSize(2);
        assertThat(herd.alerts()).isEmpty();
    }

    @Test
    void eachRowOfAFanOutHasItsOwnStateAndRunsInItsWorkflow() throws IOException {
        runi.write("eu.csv", "id,amount\n1,5\n");
        runi.write("jobs/at.sh", "printf '{\"region\":\"%s\"}\\n' eu us >$RUNINK_RESULT\n");
        TestHerd.named(herd.name(), runi).grant("commands", "sh").apply();
        Files.writeString(
                folder.resolve("Item.java"),
                "@Contract(id = \"region\", version = \"1.0.0\") record Region(String region) {}",
                StandardOpenOption.APPEND);
        String regions =
                """
                Scenario: Regions
                  @task("command", run=["sh", "jobs/at.sh"], idempotent=true, contract="Region")
                """;
        String each = "@each(\"Regions\")\n@parameter(\"region\")\n";
        herd.json(
                "deploy",
                "--scenario",
                feature("flow", regions, each + copy("Copy", "{region}.csv", "copy-{region}.csv")),
                "--name",
                "flow",
                "--on-hook",
                "flow");
        herd.json("deployments", "run", "flow");
        JsonNode alert = herd.awaitAlert("failed");
        assertThat(herd.states()).containsEntry("copy-us.csv", "failed");
        runi.write("us.csv", "id,amount\n2,5\n");
        follow(alert);
        for (String region : List.of("eu", "us")) {
            runi.write(region + ".csv", "id,amount\n3,9\n");
            assertThat(herd.states()).containsEntry("copy-" + region + ".csv", "outdated");
            assertThat(steps(herd.json("refresh")))
                    .containsExactly("Copy completed", "Copy completed");
            assertThat(folder.resolve("copy-" + region + ".csv")).content().contains("3,9");
        }
        assertThat(herd.json("workflows", "show", workflow()).path("attempt").asInt()).isEqualTo(4);
    }

    @Test
    void aRepairOutdatesOnlyItsOwnPartition() throws IOException {
        Files.copy(folder.resolve("in.csv"), folder.resolve("2026-03-01.csv"));
        runi.write("2026-03-02.csv", "id,amount\n3,5\n");
        deployDaily("load", copy("Load", "{day}.csv", "raw-{day}.csv"));
        deployDaily("mart", copy("Mart", "raw-{day}.csv", "mart-{day}.csv"));
        backfill("load");
        backfill("mart");
        herd.awaitAlert("rejected");
        replay();
        assertThat(steps(herd.json("refresh"))).containsExactly("Mart2026-03-01 completed");
        assertThat(folder.resolve("mart-2026-03-01.csv")).content().contains("2,7");
        herd.awaitNoAlerts();
    }

    @Test
    void aPastPartitionFollowsRepairsButNotOtherChangesOfItsReferenceData() throws IOException {
        herd.json("run", "--scenario", feature("load", copy("Load", "in.csv", "raw.csv")));
        herd.json("run", "--scenario", feature("list", copy("List", "raw.csv", "list.csv")));
        deployDaily("mart", copy("Mart", "list.csv", "mart-{day}.csv"));
        backfill("mart");
        replay();
        assertThat(steps(herd.json("refresh")))
                .containsExactly(
                        "List completed", "Mart2026-03-01 completed", "Mart2026-03-02 completed");
        runi.write("in.csv", "id,amount\n1,6\n");
        assertThat(steps(herd.json("refresh")))
                .containsExactly("Load completed", "List completed", "Mart2026-03-02 completed");
        assertThat(folder.resolve("mart-2026-03-01.csv")).content().contains("2,7");
    }

    @Test
    void aRunWithOtherValuesDoesNotCompleteItsPartition() throws IOException {
        deployDaily(
                "load",
                "@parameter(\"region\", default=\"eu\")\n"
                        + copy("Load", "in.csv", "{region}-{day}.csv"));
        for (String region : List.of("us", "eu")) {
            String run =
                    herd.json(
                                    "deployments",
                                    "run",
                                    "load",
                                    "--partition",
                                    "2026-03-01",
                                    "--set",
                                    "region=" + region)
                            .path("run")
                            .asText();
            herd.json("runs", "show", run, "--wait", "2m");
            assertThat(
                            herd.json(
                                            "deployments",
                                            "partitions",
                                            "load",
                                            "--from",
                                            "2026-03-01",
                                            "--to",
                                            "2026-03-01")
                                    .findValuesAsText("state"))
                    .containsExactly(region.equals("us") ? "missing" : "completed");
        }
    }

    @Test
    void aPartitionWithoutARunRaisesAnAlertWhoseCommandFillsIt() throws IOException {
        runi.write("in.csv", "id,amount\n1,5\n");
        herd.json(
                "deploy",
                "--scenario",
                feature("load", copy("Load", "in.csv", "{month}.csv")),
                "--name",
                "load",
                "--partition",
                "month",
                "--on-hook",
                "load");
        herd.json("deployments", "pause", "load");
        herd.json("fire", "load", "--key", "skipped");
        herd.json("deployments", "resume", "load");
        follow(herd.awaitAlert("incomplete"));
    }

    @Test
    void aLateFileReachesItsPartitionThroughAnUnpartitionedDataset() throws IOException {
        runi.write("2026-03-02.csv", "id,amount\n2,5\n");
        deployDaily("load", copy("Load", "{day}.csv", "raw/{day}.csv"));
        backfill("load");
        herd.json("run", "--scenario", feature("all", copy("All", "raw/*.csv", "all.csv")));
        deployDaily(
                "mart",
                copy("Mart", "all.csv", "mart-{day}.csv")
                        .replace(
                                "@sink",
                                "@step(\"filter\", \"'{day}'.endsWith(string(id))\")\n@sink"));
        backfill("mart");
        assertThat(herd.states()).containsEntry("mart-2026-03-01.csv", "outdated");

        runi.write("2026-03-01.csv", "id,amount\n1,9\n");
        herd.json("refresh");

        assertThat(folder.resolve("mart-2026-03-01.csv"))
                .content()
                .contains("1,9")
                .doesNotContain("2,5");
        assertThat(herd.states().values()).containsOnly("current");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEditedFileIsAppendedAgainOnlyWithConsent(boolean written) throws IOException {
        runi.write("inbox/a.csv", "id,amount\n1,5\n");
        herd.json(
                "run",
                "--scenario",
                feature("log", copy("Log", "inbox/*.csv\", since=\"modified", "log/")));
        if (written) {
            herd.json("run", "--scenario", feature("load", copy("Load", "in.csv", "inbox/")));
            replay();
            assertThat(steps(herd.json("refresh"))).containsExactly("Log completed");
        }
        runi.write("inbox/a.csv", "id,amount\n1,50\n");

        assertThat(herd.run("refresh").exits(4).out()).contains("may append the same rows");
        assertThat(folder.resolve("log").toFile().list()).hasSize(written ? 2 : 1);
    }
}
