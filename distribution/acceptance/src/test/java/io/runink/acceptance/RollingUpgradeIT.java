package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Upgrades a cluster one node at a time while runs start on the others. The earlier releases are
 * built from this repository, unless {@code -Drunink.released=FOLDER} (the first), {@code
 * -Drunink.previous=FOLDER} (the second), {@code -Drunink.latest=FOLDER} (1.0.0) or {@code
 * -Drunink.eleventh=FOLDER} (1.1.0) names a distribution.
 */
@Tag("long")
final class RollingUpgradeIT {

    /** The first release. */
    private static final String RELEASE = "3f04629";

    /** The number of log entries between state hash comparisons. */
    private static final long COMPARED = 4096;

    /** One command that reads the Barn some hundred times, an entry or two each. */
    private static final String READS = "runink:herds;".repeat(400);

    /** Longer than a draining node's grace period. */
    private static final long COMPLETE_SECONDS = 120;

    @TempDir Path temporary;

    private final List<Runi> nodes = new ArrayList<>();
    private int runs;

    @AfterEach
    void stop() {
        nodes.forEach(node -> node.run("server", "stop"));
    }

    @Test
    void losesNothingAndCommitsBookmarksOnceAllNodesAreUpgraded() throws Exception {
        Path released = EarlierRelease.distribution(RELEASE, "runink.released", temporary);
        for (int i = 1; i <= 3; i++) {
            join("n" + i, released);
        }
        runOnAll();

        upgrade(2);
        runOnAll();
        growUntilCompared();
        Runi.Result refused = readIncrementally(nodes.get(2));
        assertThat(refused.exit()).isNotZero();
        assertThat(refused.out() + refused.err()).contains("RNK-BARN-029", "runs an older version");

        upgrade(1);
        runOnAll();
        growUntilCompared();

        upgrade(0);
        runOnAll();
        readIncrementally(nodes.get(2)).exits(0);
        Path backup = temporary.resolve("backup");
        nodes.getFirst().run("barn", "backup", backup.toString(), "--partial").exits(0);
        try (var archive = FileSystems.newFileSystem(backup)) {
            assertThat(Files.readString(archive.getPath("snapshot")))
                    .contains("\"bookmarks\":{\"default/Copy lines/");
        }
    }

    /** Drains, stops and starts each node in turn, as in {@code docs/operations/cluster.md}. */
    @ParameterizedTest
    @CsvSource({"ae6e677, runink.previous", "4772f06, runink.latest"})
    void whatANodeWorksOnWhenItIsUpgradedCompletesOnAnother(String commit, String property)
            throws Exception {
        Path previous = EarlierRelease.distribution(commit, property, temporary);
        for (int i = 1; i <= 3; i++) {
            join("n" + i, previous);
        }
        String early = run(nodes.getLast(), "run", "--scenario", "json.dsl").path("run").asText();
        runs++;
        for (int node : new int[] {2, 0, 1}) {
            Runi upgraded = nodes.get(node);
            slowPipeline(upgraded.folder());
            upgraded.run("run", "--detach", "--scenario", "slow.dsl").exits(0);
            runs++;
            upgraded.run("nodes", "drain", "n" + (node + 1), "--within", "1s", "--wait").exits(0);
            assertThat(completed(upgraded)).as("it had to leave the node").isLessThan(runs);
            upgrade(node);
            awaitRuns();
        }
        runOnAll();
        awaitMigration();
        growUntilCompared();

        JsonNode lineage = run(nodes.getLast(), "runs", "lineage", early);
        nodes.getLast().run("server", "stop").exits(0);
        for (Runi node : nodes.subList(0, 2)) {
            assertThat(node.home().resolve("lineage").resolve(early + ".jsonl")).isNotEmptyFile();
            assertThat(run(node, "runs", "lineage", early)).isEqualTo(lineage);
        }
    }

    @Test
    void deploymentsContinueAndEarlierRunsAreImportedIntoDatasetRecords() throws Exception {
        Path previous = EarlierRelease.distribution("a590a4a", "runink.eleventh", temporary);
        for (int i = 1; i <= 3; i++) {
            join("n" + i, previous);
        }
        Path folder = nodes.getFirst().folder();
        dailyPipelines(folder);
        nodes.getFirst().run("deploy", "--scenario", "load.dsl", "--name", "load").exits(0);
        nodes.getFirst().run("deploy", "--scenario", "mart.dsl", "--name", "mart").exits(0);
        // Release 1.1.0 triggers the mart for today, so its input must exist.
        String today = LocalDate.now(ZoneOffset.UTC).toString();
        load(today);
        awaitFile(folder.resolve("out/mart/" + today + ".csv"));

        for (int node : new int[] {2, 0, 1}) {
            Files.delete(folder.resolve("out/mart/" + today + ".csv"));
            upgrade(node);
            load(today);
            awaitFile(folder.resolve("out/mart/" + today + ".csv"));
            if (node != 1) {
                growUntilCompared();
            }
        }
        awaitMigration();
        nodes.getFirst().run("run", "--scenario", "json.dsl").exits(0);
        load("2026-12-05");

        awaitFile(folder.resolve("out/mart/2026-12-05.csv"));
        growUntilCompared();
        for (Runi node : nodes) {
            JsonNode shown =
                    run(node, "datasets", "show", "csv://" + folder + "/out/raw/{day}.csv");
            assertThat(shown.path("protection").findValuesAsText("method")).containsOnly("redact");
            assertThat(shown.path("contents").toString()).contains(today, "2026-12-05");
        }
    }

    private static void dailyPipelines(Path folder) throws IOException {
        Files.writeString(folder.resolve("guests.csv"), "id,email\n1,guest@example.org\n");
        Files.writeString(
                folder.resolve("Guest.java"),
                """
                import io.runink.api.*;

                @Contract(id = "guest", version = "1.0.0")
                record Guest(long id, @Pii @Mask(Masking.REDACT) String email) {}
                """);
        Files.writeString(
                folder.resolve("load.dsl"),
                """
                @contract("Guest.java")
                @on(hook="load")
                @runs(partition="day")
                Scenario: Load
                  @source("csv://guests.csv", contract="Guest")
                  @step("mask")
                  @sink("csv://out/raw/{day}.csv")
                """);
        Files.writeString(
                folder.resolve("mart.dsl"),
                """
                @contract("Guest.java")
                @on(dataset="csv://out/raw/")
                @runs(partition="day")
                Scenario: Mart
                  @source("csv://out/raw/{day}.csv", contract="Guest")
                  @step("mask")
                  @sink("csv://out/mart/{day}.csv")
                """);
    }

    private void load(String day) {
        nodes.getFirst().run("backfill", "load", "--from", day, "--to", day, "--again").exits(0);
    }

    private static void awaitFile(Path file) {
        Waits.await().atMost(Duration.ofSeconds(COMPLETE_SECONDS)).until(() -> Files.exists(file));
    }

    private static JsonNode run(Runi node, String... words) {
        return node.run(Trade.concat(new String[] {"--json"}, words)).exits(0).json();
    }

    /** Waits until all nodes have each other's files, and their keys are listed. */
    private void awaitMigration() throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(COMPLETE_SECONDS);
        Runi first = nodes.getFirst();
        while (!run(first, "barn", "status")
                        .findPath("files")
                        .findValuesAsText("state")
                        .equals(List.of("current", "current", "current"))
                || first.run("nodes", "token").exit() != 0) {
            assertThat(System.nanoTime() - end).as("the cluster migrates in time").isNegative();
            Thread.sleep(500);
        }
    }

    private static void slowPipeline(Path folder) throws IOException {
        Files.writeString(
                folder.resolve("Slow.java"),
                """
                import io.runink.api.*;

                class Slow {
                    @Contract(id = "slow", version = "1.0.0", owner = "me")
                    record Row(String text) {}

                    @Step("Pause")
                    static Row pause(Row row) throws InterruptedException {
                        Thread.sleep(5_000);
                        return row;
                    }
                }
                """);
        Files.writeString(
                folder.resolve("slow.dsl"),
                """
                @contract("Slow.java")
                Scenario: Copy slowly
                  @source("json://lines.json", contract="Row")
                  @step("Pause")
                  @sink("json://out/slow.json")
                """);
    }

    /** Waits for all runs to complete, including those moved off their node. */
    private void awaitRuns() throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(COMPLETE_SECONDS);
        while (completed(nodes.getFirst()) < runs) {
            assertThat(System.nanoTime() - end).as("runs complete in time").isNegative();
            Thread.sleep(500);
        }
    }

    private static long completed(Runi node) {
        JsonNode known = node.run("runs", "list", "--json").exits(0).json();
        return known.findValuesAsText("status").stream().filter("completed"::equals).count();
    }

    private void join(String name, Path distribution) throws IOException, InterruptedException {
        Path folder = Files.createDirectory(temporary.resolve(name));
        Files.writeString(folder.resolve("lines.json"), "{\"text\":\"one\"}\n{\"text\":\"two\"}\n");
        TestPluginCompiler.pipeline(folder, "json", "lines.json");
        Runi node = new Runi(folder, distribution);
        nodes.add(node);
        String address = "127.0.0.1:" + Ports.free();
        if (nodes.size() == 1) {
            node.run("server", "init", "--name", name, "--listen", address).exits(0);
        } else {
            Path invitation = nodes.getFirst().folder().resolve(".runink/barn/invitation.json");
            node.run("server", "join", invitation.toString(), "--name", name, "--listen", address)
                    .exits(0);
        }
        awaitLeader(node);
    }

    /** Starts this build on the home of a node, while the others have work. */
    private void upgrade(int node) throws InterruptedException {
        Runi upgraded = new Runi(nodes.get(node).folder());
        try (Traffic _ = new Traffic(node)) {
            nodes.get(node).run("server", "stop").exits(0);
            nodes.set(node, upgraded);
            upgraded.run("server", "start").exits(0);
            awaitLeader(upgraded);
        }
    }

    /** Starts runs back to back on all nodes but one. */
    private final class Traffic implements AutoCloseable {

        private final List<Thread> people = new ArrayList<>();
        private final List<Runi.Result> results = Collections.synchronizedList(new ArrayList<>());
        private volatile boolean over;

        private Traffic(int idle) {
            for (int i = 0; i < nodes.size(); i++) {
                Runi node = nodes.get(i);
                if (i != idle) {
                    people.add(
                            Thread.ofPlatform()
                                    .start(() -> {
                                        do {
                                            results.add(node.run("run", "--scenario", "json.dsl"));
                                        } while (!over);
                                    }));
                }
            }
        }

        @Override
        public void close() {
            over = true;
            for (Thread it : people) {
                try {
                    it.join();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new AssertionError(e);
                }
            }
            assertThat(results).hasSizeGreaterThanOrEqualTo(people.size());
            results.forEach(it -> it.exits(0));
            runs += results.size();
        }
    }

    private static void awaitLeader(Runi node) throws InterruptedException {
        for (int i = 0; i < 120 && node.run("barn", "status").exit() != 0; i++) {
            Thread.sleep(500);
        }
        node.run("barn", "status").exits(0);
    }

    /** Each node executes a run, and sees those of all. */
    private void runOnAll() {
        for (Runi node : nodes) {
            node.run("run", "--scenario", "json.dsl").exits(0);
            runs++;
        }
        for (Runi node : nodes) {
            assertThat(completed(node)).isEqualTo(runs);
        }
    }

    /** A node whose state differs fences itself and stops responding. */
    private void growUntilCompared() {
        long before = revision();
        for (int i = 0; i < 20 && revision() / COMPARED == before / COMPARED; i++) {
            nodes.getLast().run("shell", "-c", READS).exits(0);
        }
        assertThat(revision() / COMPARED).isGreaterThan(before / COMPARED);
        for (Runi node : nodes) {
            // The leader's hash is in a later entry, which these commands make.
            node.run("herd", "list").exits(0);
            node.run("barn", "status").exits(0);
        }
    }

    private long revision() {
        return nodes.getLast()
                .run("barn", "status", "--json")
                .exits(0)
                .json()
                .at("/barn/revision")
                .asLong();
    }

    /** Executes a run whose source returns a bookmark. */
    private Runi.Result readIncrementally(Runi node) throws IOException {
        Path lines = Files.writeString(node.folder().resolve("lines.txt"), "one\ntwo\n");
        if (!Files.exists(node.folder().resolve("well.dsl"))) {
            Path jar =
                    TestPluginCompiler.connector(temporary, "well", "1.0.0", "bookmark = \"two\";");
            node.run("plugin", "install", jar.toString()).exits(0);
            TestPluginCompiler.pipeline(node.folder(), "well", lines.toString());
        }
        return node.run("run", "--scenario", "well.dsl");
    }
}
