package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Triggers;
import io.runink.api.herd.Herd;
import io.runink.api.run.Priority;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.Samples;
import io.runink.cli.CliFixture.Result;
import io.runink.trigger.TriggersComponent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses a deployment that runs each weekday, and one without partitions. */
final class BackfillCommandTest {

    private static final Instant PAST = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir Path root;
    private CliFixture bench;

    @BeforeEach
    void deploy() throws IOException {
        bench = new CliFixture(root);
        bench.services.add(Triggers.class, this, TriggersComponent::new);
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo")));
        bench.barn.submit(new BarnCommand.PutDeployment(deployment("daily", Partition.DAY), PAST));
        bench.barn.submit(new BarnCommand.PutDeployment(deployment("whole", Partition.NONE), PAST));
    }

    private static Deployment deployment(String name, Partition partition) {
        return new Deployment(
                "demo",
                name,
                "orders",
                "sha256:new",
                new Trigger("0 6 * * 1-5", Trigger.UTC, Duration.ZERO),
                new Rules(Rules.Late.ALL, Rules.Overlap.WAIT, null, Priority.LIVE, "", partition),
                "local",
                "/work",
                new TreeMap<>(),
                new TreeMap<>(),
                null,
                "");
    }

    private Backfill only() {
        return bench.barn.image().automation().backfills().values().iterator().next();
    }

    @Test
    void aBackfillIsAskedForShownStoppedAndResumed() {
        assertThat(bench.run("backfill", "list").out()).contains("No backfills yet");
        Result asked =
                bench.run("backfill", "daily", "--from", "2026-02", "--to", "2026-02", "--json");

        assertThat(asked.err()).isEmpty();
        assertThat(asked.json())
                .containsEntry("first", "2026-02-02")
                .containsEntry("last", "2026-02-27")
                .containsEntry("partitions", 20)
                .containsEntry("left", 20)
                .containsEntry("together", 1);
        String id = only().id();
        assertThat(bench.run("backfill", "stop", id).out())
                .contains("0 of 20 done, 20 left", "No run can start now: it is stopped");
        assertThat(bench.run("backfill", "list").out()).contains("stopped");
        assertThat(bench.run("backfill", "resume", id.substring(0, 17)).out())
                .contains("No server is running");
        assertThat(bench.run("why", id).out()).startsWith("Backfill " + id + " of daily");
        assertThat(bench.run("why", "daily").out()).contains("Backfill " + id);
    }

    @Test
    void aDryRunNamesThePartitionsThatWouldRunAndStartsNone() {
        bench.barn.complete("demo/daily", "2026-02-03");
        String[] asked = "backfill daily --from 2026-02-02 --to 2026-02-06 --dry-run".split(" ");

        assertThat(bench.run(with(asked, "--json")).json())
                .containsEntry("partitions", 5)
                .containsEntry("obstacle", null)
                .containsEntry(
                        "runs", List.of("2026-02-02", "2026-02-04", "2026-02-05", "2026-02-06"));
        assertThat(bench.run(asked).out())
                .contains("4 of 5 partitions would run", "  2026-02-04", "Nothing was started.")
                .doesNotContain("2026-02-03");
        assertThat(bench.run(with(asked, "--again")).out()).contains("5 of 5", "  2026-02-03");
        bench.run("deployments", "pause", "daily");
        assertThat(bench.run(asked).out()).contains("4 of 5", "No run can start now", "is paused");
        assertThat(bench.barn.image().automation().backfills()).isEmpty();
        assertThat(bench.runs.requests).isEmpty();
    }

    private static String[] with(String[] words, String more) {
        return Stream.concat(Stream.of(words), Stream.of(more)).toArray(String[]::new);
    }

    @Test
    void whatFailedIsShownWithItsReason() {
        bench.run("backfill", "daily", "--from", "2026-02-02", "--to", "2026-02-03");
        String id = only().id();
        bench.barn.submit(
                new BarnCommand.Fill(
                        id, "2026-02-02", "2026-02-03", null, "2026-02-02", "no file"));

        assertThat(bench.run("backfill", "show", id).out())
                .contains("0 of 2 done, 1 failed, 1 left")
                .contains("failed 2026-02-02: no file");
        assertThat(bench.run("backfill", "show", id, "--json").json())
                .containsEntry("failed", Map.of("2026-02-02", "2026-02-02"));
    }

    @Test
    void missedBeginsWithWhatIsRemembered() {
        Moments seen = Moments.after(PAST);
        Instant paused = Instant.parse("2026-02-05T06:00:00Z");
        bench.barn.submit(
                new BarnCommand.Fire(
                        "demo",
                        "daily",
                        seen,
                        seen.skipped(Moments.Span.of(paused), Moments.Reason.PAUSED, ""),
                        null));

        assertThat(bench.run("backfill", "daily", "--missed").err()).isEmpty();

        assertThat(only().first()).isEqualTo("2026-02-05");
    }

    @ParameterizedTest
    @CsvSource({
        "--together 2, 2, RNK-CLI-002",
        "daily, 2, RNK-CLI-002",
        "daily --from yesterday, 2, RNK-CLI-002",
        "daily --from 2026-02-02 --together 0, 2, RNK-CLI-002",
        "daily --from 0001-01-01, 2, RNK-CLI-002",
        "daily --from 2026-02-07 --to 2026-02-08, 3, RNK-CLI-031",
        "daily --from 2226-02, 3, RNK-CLI-031",
        "daily --missed, 3, RNK-CLI-031",
        "whole --from 2026-02, 3, RNK-CLI-031",
        "weekly --from 2026-02, 3, RNK-CLI-027",
        "show 2026, 3, RNK-CLI-030",
    })
    void refusesWhatItCannotMean(String options, int status, String code) {
        Result refused = bench.run(("backfill " + options).split(" "));

        assertThat(refused.err()).startsWith(code);
        assertThat(refused.status()).isEqualTo(status);
        assertThat(bench.barn.image().automation().backfills()).isEmpty();
    }

    private void ended(RunStatus status, String partition) throws IOException {
        RunOrigin origin =
                new RunOrigin(
                        "daily",
                        partition,
                        "",
                        root.toString(),
                        new TreeMap<>(Map.of("in", "csv://a.csv")),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "rw-r--r--");
        bench.runs.records.add(
                new RunRecord(
                        "01a",
                        "demo",
                        "orders",
                        "sha256:old",
                        List.of(),
                        PAST,
                        status,
                        List.of(),
                        null,
                        origin));
        Files.createDirectories(bench.home.resolve("dags"));
        Files.writeString(bench.home.resolve("dags/new.jar"), "a DAG");
    }

    @Test
    void aPartitionThatFailedLongAgoIsStillReported() throws IOException {
        ended(RunStatus.FAILED, "2026-02-02");
        bench.runs.past.add(bench.runs.records.removeFirst());

        assertThat(bench.run("today").out()).contains("of daily: 1, most recently 2026-02-02");
        assertThat(bench.run("deployments", "partitions", "daily", "--failed").out())
                .isEqualToIgnoringWhitespace("2026-02-02 failed 01a");
        assertThat(bench.run("deployments", "partitions", "whole").err()).startsWith("RNK-CLI-031");
    }

    @Test
    void aRetryDoesTheSameWithTheCodeThatIsAskedFor() throws IOException {
        ended(RunStatus.FAILED, "2026-02-02");

        Result gone = bench.run("runs", "retry", "01a");
        assertThat(gone.err()).startsWith("RNK-CLI-033");
        Result retried = bench.run("runs", "retry", "01a", "--code", "latest");

        assertThat(retried.err()).doesNotContain("RNK-CLI");
        assertThat(retried.status()).isZero();
        RunRequest request = bench.runs.requests.getFirst();
        assertThat(request.partition()).isEqualTo("2026-02-02");
        assertThat(request.deployment()).isEqualTo("daily");
        assertThat(request.retried()).isEqualTo("01a");
        assertThat(request.inputs()).isEqualTo(Map.of("in", "csv://a.csv"));
        assertThat(request.workspace()).isEqualTo(root);
        assertThat(request.access()).isEqualTo("rw-r--r--");
        assertThat(Objects.requireNonNull(request.archive().jar().getFileName()).toString())
                .isEqualTo("new.jar");
    }

    @Test
    void whatIsCompleteIsNotTriedAgain() throws IOException {
        ended(RunStatus.COMPLETED, "2026-02-02");

        assertThat(bench.run("runs", "retry", "01a").err()).startsWith("RNK-CLI-032");
    }

    @Test
    void aBackfillNamesTheRunThatItWaitsFor() {
        bench.barn.submit(Samples.herd("farm"));
        bench.barn.submit(new BarnCommand.PutDeployment(Samples.daily("farm", "settle"), PAST));
        bench.barn.submit(Samples.enqueue("r1", "settle", new PartitionKey("2026-02-02"), ""));
        assertThat(bench.run("backfill", "settle", "--from", "2026-02-02").out())
                .contains("has an unfinished run; see 'runi why r1'");
    }

    @Test
    void suggestedCommandsNameTheHerd() {
        bench.run("deployments", "pause", "daily");
        assertThat(bench.run("backfill", "daily", "--from", "2026-02-02").out())
                .contains("'runi deployments resume daily --herd demo'");
        bench.barn.submit(
                new BarnCommand.Fill(only().id(), "2026-02-02", "", null, "2026-02-02", "no file"));
        assertThat(bench.run("backfill", "show", only().id()).out())
                .contains("runi backfill daily --herd demo --from");
    }
}
