package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.command.Retention.Kept;
import io.runink.api.run.RunStatus;
import io.runink.servicekit.testing.FakeRuns;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands with which an operator views and configures the history. */
final class OperationsCommandsTest {

    /** The day on which the fake runs started. */
    private static final String DAY = "2026-01-02";

    @TempDir Path root;
    private CliFixture bench;

    @BeforeEach
    void start() throws IOException {
        bench = new CliFixture(root);
        bench.runs.records.add(FakeRuns.record("20260102-b", RunStatus.RUNNING, null));
        bench.runs.past.add(FakeRuns.record("20260102-a", RunStatus.FAILED, null));
        // Finished and recorded in the history, but still in the Barn.
        bench.runs.past.add(FakeRuns.record("20260102-b", RunStatus.FAILED, null));
    }

    @Test
    void runsSinceADayAreThoseOfTheBarnAndOfTheHistory() {
        assertThat(bench.run("runs", "list").out()).doesNotContain("20260102-a");

        assertThat(bench.run("runs", "list", "--since", DAY).out())
                .containsSubsequence("20260102-b", "running", "20260102-a", "failed");
        assertThat(bench.run("runs", "list", "--since", "2026-01-03").out())
                .doesNotContain("20260102-b");
        assertThat(bench.run("runs", "list", "--since", "yesterday").status()).isEqualTo(2);
    }

    @Test
    void aRunThatTheBarnForgotIsShown() {
        assertThat(bench.run("runs", "show", "20260102-a").out()).contains("failed");
        assertThat(bench.run("runs", "discard", "20260102-a").err()).contains("was not found");
    }

    @Test
    void doctorNamesWhatGrowsAndHowToBoundIt() {
        Kept bounded = new Kept("history", root, 1, 2048, 400, 0);
        bench.kept = List.of(bounded);
        assertThat(bench.run("doctor").out()).doesNotContain("config set retention");

        bench.kept = List.of(bounded, new Kept("lineage", root, 1, 4096, 0, 0));

        assertThat(bench.run("doctor").out())
                .contains("no retention limit: lineage")
                .contains("'runi config set retention lineage-days 90'");
    }

    @Test
    void theNodesOwnSettingsAreSetLikeThoseOfPlugins() {
        assertThat(bench.run("config", "list").out()).contains("io.runink.retention");

        assertThat(bench.run("config", "set", "retention", "lineage-days", "30").out())
                .contains("io.runink.retention", "lineage-days", "30");
        assertThat(bench.run("config", "show", "retention").out()).contains("30");
    }
}
