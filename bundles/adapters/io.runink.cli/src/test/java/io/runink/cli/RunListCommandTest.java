package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.service.run.RunPurpose;
import io.runink.servicekit.testing.FakeRuns;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunListCommandTest {

    @TempDir Path root;
    private CliFixture bench;

    @BeforeEach
    void anInternalRun() throws IOException {
        bench = new CliFixture(root);
        SortedMap<String, String> none = new TreeMap<>();
        String workspace = "/tmp/" + RunPurpose.SCRATCH + "17";
        bench.runs.records.add(
                new RunRecord(
                        "20260102-i",
                        "demo",
                        "look",
                        Samples.DIGEST,
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.COMPLETED,
                        List.of(),
                        null,
                        new RunOrigin("", "", "", workspace, none, none, null, none, "")));
    }

    @Test
    void internalRunsAreInTheTableOnlyOnRequestButAlwaysInJson() {
        assertThat(bench.run("runs", "list").out())
                .contains("--internal")
                .doesNotContain("20260102-i");
        assertThat(bench.run("runs", "list", "--internal").out()).contains("20260102-i");
        assertThat(bench.run("runs", "list", "--json").json())
                .containsOnlyKeys("runs", "total", "next")
                .containsEntry("total", 1);
    }

    @Test
    void optionsFilterTheList() {
        bench.runs.records.add(FakeRuns.record("20260102-f", RunStatus.FAILED, null));

        assertThat(bench.run("runs", "list", "--status", "failed", "--pipeline", "orders").out())
                .contains("20260102-f");
        assertThat(bench.run("runs", "list", "--deployment", "daily").out())
                .contains("No runs match.");
        assertThat(bench.run("runs", "list", "--partition", "2026-01").out())
                .contains("No runs match.");
        assertThat(bench.run("runs", "list", "--status", "lost").status()).isEqualTo(2);
    }
}
