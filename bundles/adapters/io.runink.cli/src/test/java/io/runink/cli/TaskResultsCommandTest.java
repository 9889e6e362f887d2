package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Verdict;
import io.runink.api.barn.BarnCommand;
import io.runink.api.herd.Herd;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskPart;
import io.runink.api.task.TaskPart.Status;
import io.runink.json.Json;
import io.runink.servicekit.testing.FakeRuns;
import io.runink.servicekit.testing.Samples;
import io.runink.support.home.ArtifactFiles;
import io.runink.support.home.FileKind;
import io.runink.support.home.PartFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TaskResultsCommandTest {

    private static final String RUN = "20260103-c";
    private static final String TABLE = "postgres://db:5432/shop/public.orders";

    @TempDir Path root;
    private CliFixture bench;
    private Path parts;

    @BeforeEach
    void aRunWithATask() throws IOException {
        bench = new CliFixture(root);
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo")));
        Authorizer authorizer =
                (request, _) -> new Verdict(request.what() != Action.RUN_OUTPUT, "test", "a test");
        bench.services.add(Authorizer.class, this, () -> authorizer);
        parts =
                PartFile.of(Files.createDirectories(FileKind.LINEAGE.in(bench.home)), RUN)
                        .writable();
        store(RunStatus.RUNNING);
    }

    private void store(RunStatus status) {
        TreeMap<String, String> none = new TreeMap<>();
        RunOrigin origin = new RunOrigin("", "", "", "/", none, none, null, none, "");
        bench.runs.records.clear();
        bench.runs.records.add(
                new RunRecord(
                        RUN,
                        "demo",
                        "orders",
                        Samples.DIGEST,
                        List.of(),
                        Instant.EPOCH,
                        status,
                        List.of(),
                        null,
                        origin.withTask("key")));
    }

    private static String part(String name, Status status, String run) {
        var output = new TaskPart.Output(TABLE, true, new TreeMap<>());
        return Json.text(
                        new TaskPart(
                                name, name, "model", false, status, 5, 7L, List.of(), output,
                                "private", run))
                + "\n";
    }

    @Test
    void anEndedRunHasNoUnfinishedParts() throws IOException {
        Files.writeString(
                parts,
                part("a", Status.SUCCEEDED, "earlier")
                        + part("b", Status.PENDING, RUN)
                        + part("c", Status.RUNNING, RUN)
                        + part("d", Status.RUNNING, "earlier")
                        + part("e", Status.FAILED, "earlier"));
        assertThat(bench.run("runs", "show", RUN).out())
                .contains("5 parts: 1 running, 3 pending, 1 succeeded; 1 reused")
                .containsOnlyOnce("(reused)");

        store(RunStatus.FAILED);

        assertThat(bench.run("runs", "show", RUN, "--json", "--as", "alice").out())
                .containsSubsequence(TABLE, "earlier", "succeeded", "skipped", "interrupted")
                .doesNotContain("running", "private", "columns");
    }

    @Test
    void aLongTableStartsWithTheFailures() throws IOException {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 100; i++) {
            lines.append(part("m" + i, i == 99 ? Status.FAILED : Status.SUCCEEDED, RUN));
        }
        Files.writeString(parts, lines);

        assertThat(bench.run("runs", "show", RUN).out())
                .containsSubsequence("1 failed, 99 succeeded.", "m99", "m0", "m38", "and 60 more")
                .doesNotContain("m39");
    }

    @Test
    void damagedPartsAreAWarningAndAreNotReadWithoutATask() throws IOException {
        Files.writeString(parts, "{\n");
        var shown = bench.run("runs", "show", RUN);
        assertThat(shown.status()).isZero();
        assertThat(shown.err()).contains("warning", ".parts");

        bench.runs.records.set(0, FakeRuns.record(RUN, RunStatus.RUNNING, null));

        assertThat(bench.run("runs", "show", RUN).err()).isEmpty();
    }

    @Test
    void artifactsArePlainTextForCallersWithThePermission() throws IOException {
        Path file = new ArtifactFiles(bench.home, RUN).file("a.sql").orElseThrow();
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, "\t\tselect\n\t\t\t1 \033[2J\n");

        assertThat(bench.run("runs", "artifacts", RUN).out()).isEqualTo("a.sql\n");
        assertThat(bench.run("runs", "artifacts", RUN, "a.sql").out())
                .isEqualTo("select\n\t1 \\u001b[2J\n");
        assertThat(bench.run("runs", "artifacts", RUN, "--as", "alice").err())
                .contains("run.output");
        assertThat(bench.run("runs", "artifacts", RUN, "a.sql", "--as", "alice").err())
                .contains("run.output");
        for (String name : List.of("b.sql", "../" + RUN + "/a.sql")) {
            assertThat(bench.run("runs", "artifacts", RUN, name).err()).contains("RNK-CLI-051");
        }
    }

    @Test
    void aRetryOnALostNodeHasADurationButNeitherRowsNorEarlierFailures() throws IOException {
        Files.writeString(parts, part("a", Status.FAILED, "earlier"));
        RunRecord run = bench.runs.records.getFirst();
        RunReport report = RunReport.neverStarted(run, "", List.of());
        bench.runs.records.set(
                0,
                new RunRecord(
                                RUN,
                                "demo",
                                "orders",
                                Samples.DIGEST,
                                List.of(),
                                Instant.EPOCH,
                                RunStatus.CANCELLED,
                                List.of(),
                                report,
                                run.origin())
                        .during(new RunRecord.Span(Instant.EPOCH, Instant.ofEpochMilli(700))));

        assertThat(bench.run("runs", "show", RUN).out())
                .contains("after 700 ms", "1 part: 1 skipped.")
                .doesNotContain("rows:");
    }
}
