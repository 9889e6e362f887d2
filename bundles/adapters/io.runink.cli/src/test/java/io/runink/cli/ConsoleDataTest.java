package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Triggers;
import io.runink.api.herd.Herd;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.web.SignIn;
import io.runink.api.web.WebAnswer;
import io.runink.api.web.WebRequest;
import io.runink.api.web.WebServer;
import io.runink.cli.CliFixture.Result;
import io.runink.servicekit.testing.FakeRuns;
import io.runink.servicekit.testing.Samples;
import io.runink.trigger.TriggersComponent;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that return the data of the web console. */
final class ConsoleDataTest {

    @TempDir Path root;
    private CliFixture bench;

    @BeforeEach
    void bench() throws IOException {
        bench = new CliFixture(root);
        bench.services.add(Triggers.class, this, TriggersComponent::new);
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo")));
        RunReport report = Samples.report("completed", bench.directory.toString(), List.of());
        for (String id : List.of("20260103-c", "20260102-b", "20260101-a")) {
            bench.runs.records.add(FakeRuns.record(id, RunStatus.COMPLETED, report));
        }
    }

    private void keepDag() throws IOException {
        Path dags = Files.createDirectories(bench.home.resolve("dags"));
        Files.writeString(dags.resolve("ab".repeat(32) + ".jar"), "a DAG");
    }

    @Test
    void aPageOfRunsBeginsBehindTheLast() {
        Result first = bench.run("runs", "list", "--limit", "2", "--json");
        assertThat(first.out())
                .contains("20260103-c", "\"total\" : 3", "\"next\" : \"20260102-b\"")
                .doesNotContain("20260101-a");
        bench.runs.records.addFirst(FakeRuns.record("20260104-d", RunStatus.PENDING, null));
        assertThat(
                        bench.run("runs", "list", "--limit", "2", "--after", "20260102-b", "--json")
                                .out())
                .contains("20260101-a", "\"next\" : null")
                .doesNotContain("20260102-b");
        // A run that is no longer known.
        assertThat(bench.run("runs", "list", "--after", "20260102-a", "--json").out())
                .contains("20260101-a")
                .doesNotContain("20260102-b");
        assertThat(bench.run("runs", "list", "--herd", "other").out()).contains("No runs yet");
    }

    @Test
    void aFailedRunHasNoRejectedRows() {
        bench.runs.records.addFirst(FakeRuns.record("20260104-d", RunStatus.FAILED, null));
        assertThat(bench.run("quarantine", "20260104", "--json").out())
                .contains("RNK-CLI-036", "did not complete, so it stored no rejected rows");
    }

    @Test
    void anUnfinishedRunHasNoRejectedRowsYet() {
        bench.runs.records.addFirst(FakeRuns.record("20260104-d", RunStatus.PENDING, null));
        assertThat(bench.run("quarantine", "20260104", "--json").out())
                .contains("RNK-CLI-036", "has not finished");
    }

    @Test
    void rejectedRowsComeByRuleAndPage() throws IOException {
        Path queue = Files.createDirectories(bench.directory.resolve("out")).resolve("bad.json");
        String row = "{\"line\":%d,\"run\":\"20260103-c\",\"violations\":[{\"rule\":\"%s\"}]}\n";
        Files.writeString(
                queue, row.formatted(1, "a") + row.formatted(2, "b") + row.formatted(3, "a"));
        assertThat(
                        bench.run("quarantine", "20260103", "--rule", "a", "--limit", "1", "--json")
                                .out())
                .contains("\"line\" : 1", "\"next\" : \"1\"")
                .doesNotContain("\"line\" : 3");
        assertThat(bench.run("quarantine", "20260103", "--rule", "a", "--after", "1").out())
                .isEqualTo(row.formatted(3, "a"));
        Files.writeString(queue, row.formatted(1, "a").replace("20260103-c", "a-later-one"));
        assertThat(bench.run("quarantine", "20260103", "--json").out())
                .contains("RNK-CLI-036", "a-later-one");
        Files.writeString(queue, "no,json\n");
        assertThat(bench.run("quarantine", "20260103", "--json").out()).contains("RNK-CLI-036");
    }

    @Test
    void theLogOfARunLeavesOutOthers() throws IOException {
        Path logs = Files.createDirectories(bench.home.resolve("logs"));
        String line =
                "{\"level\":\"INFO\",\"message\":\"%s\",\"run\":\"%s\",\"ts\":\"2026-01-01T00:00:00Z\"}\n";
        Files.writeString(logs.resolve("runink.1.jsonl"), line.formatted("began", "20260103-c"));
        Files.writeString(
                logs.resolve("runink.jsonl"),
                line.formatted("other", "20260102-b") + line.formatted("ended", "20260103-c"));
        assertThat(bench.run("runs", "log", "20260103").out())
                .isEqualTo("2026-01-01T00:00:00Z INFO began\n2026-01-01T00:00:00Z INFO ended\n");
        assertThat(bench.run("runs", "log", "20260103", "--after", "1", "--json").out())
                .contains("ended", "\"next\" : 2")
                .doesNotContain("began");
    }

    @Test
    void waitingEndsWithTheRunOrTheTime() {
        assertThat(bench.run("runs", "show", "20260103", "--wait", "1h", "--json").out())
                .contains("\"status\" : \"completed\"");
        bench.runs.records.addFirst(FakeRuns.record("20260104-d", RunStatus.PENDING, null));
        assertThat(bench.run("runs", "show", "20260104", "--wait", "1ms", "--json").out())
                .contains("\"status\" : \"pending\"");
    }

    @Test
    void aDagIsKnownByItsDigest() throws IOException {
        assertThat(bench.run("explain", "--dag", Samples.DIGEST).err()).startsWith("RNK-CLI-035");
        keepDag();
        assertThat(bench.run("explain", "--picture", "--dag", Samples.DIGEST, "--json").out())
                .contains("\"picture\" : \"<svg");
    }

    @Test
    void aDeploymentRunsNowWithItsOwnSettings() throws IOException {
        keepDag();
        Deployment daily =
                new Deployment(
                        "demo",
                        "daily",
                        "orders",
                        Samples.DIGEST,
                        new Trigger("0 6 * * *", Trigger.UTC, Duration.ZERO),
                        Rules.STANDARD,
                        "local",
                        bench.directory.toString(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        "");
        bench.barn.submit(new BarnCommand.PutDeployment(daily, Instant.EPOCH));
        assertThat(bench.run("deployments", "run", "daily").out()).isEqualTo("01c\n");
        assertThat(bench.runs.requests.getLast().deployment()).isEqualTo("daily");
        assertThat(bench.run("today", "--json").out())
                .contains("\"name\" : \"daily\"", "20260103-c", "\"notices\" : [ ]");
        assertThat(bench.run("today").out()).contains("No unacknowledged alerts", "daily");
    }

    @Test
    void openingNeedsAConsole() throws IOException {
        assertThat(bench.run("open").err()).startsWith("RNK-CLI-034");
        Files.createDirectories(bench.home.resolve("run"));
        Files.writeString(bench.home.resolve("run/http.options"), "--http=127.0.0.1:1\n");
        WebServer server = () -> Optional.of(URI.create("http://127.0.0.1:1/x/"));
        bench.services.add(WebServer.class, this, () -> server);
        bench.services.add(SignIn.class, this, Link::new);
        assertThat(bench.run("open").out()).isEqualTo("http://127.0.0.1:1/x/sign-in/owner?key=1\n");
        assertThat(bench.run("open", "--as", "eve").err()).startsWith("RNK-CLI-017");
    }

    /** Signs in by a link that never changes. */
    private static final class Link implements SignIn {
        @Override
        public Optional<io.runink.api.access.Principal> caller(WebRequest request) {
            return Optional.empty();
        }

        @Override
        public WebAnswer answer(WebRequest request) {
            return new WebAnswer(200, "", List.of(), "");
        }

        @Override
        public String ownersLink() {
            return "/sign-in/owner?key=1";
        }
    }
}
