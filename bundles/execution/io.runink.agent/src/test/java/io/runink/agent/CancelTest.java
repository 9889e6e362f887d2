package io.runink.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.agent.slice.ScriptedSlice.Script;
import io.runink.api.barn.BarnCommand;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CancelTest {

    private static final BarnCommand CANCEL = new BarnCommand.CancelRun("r1", "owner");

    @TempDir Path folder;

    private AgentFixture bench;

    @BeforeEach
    void start() throws IOException {
        bench = new AgentFixture(folder);
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    @Test
    void aRunAtWorkIsStoppedAndLeavesNothing() throws Exception {
        bench.atLaunch = () -> bench.barn.submit(CANCEL);

        RunReport report = bench.run(bench.assignment(Script.HANG, Script.HANG));

        assertCancelled(report);
        assertThat(bench.folder.resolve("new")).doesNotExist();
        assertThat(bench.slices).allMatch(it -> it.exit().isDone());
        assertThat(bench.told).containsExactly("started r1", "ended cancelled");
    }

    @Test
    void whatIsCancelledBeforeItCommitsDoesNotCommit() throws Exception {
        bench.barn.beforeCommit = () -> bench.barn.submit(CANCEL);

        RunReport report = bench.run(bench.assignment(Script.WORK, Script.WORK));

        assertCancelled(report);
        assertThat(bench.folder.resolve("new")).doesNotExist();
    }

    @Test
    void aRunWhoseAgentDiedBeforeItCouldStopIsCancelledAtTheNextStart() throws Exception {
        bench.barn.put(
                bench.record(RunStatus.RUNNING, List.of(), null),
                bench.assignment(Script.WORK, Script.WORK));
        bench.barn.submit(CANCEL);

        bench.restart();

        assertCancelled(
                Objects.requireNonNull(
                        Objects.requireNonNull(bench.barn.image().runs().get("r1")).report()));
    }

    private void assertCancelled(RunReport report) {
        assertThat(report.problems())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.code()).isEqualTo("RNK-AGENT-028");
                    assertThat(it.message()).isEqualTo("run 'r1' was cancelled by owner");
                });
        assertThat(report.status()).isEqualTo("cancelled");
        assertThat(Objects.requireNonNull(bench.barn.image().runs().get("r1")).status())
                .isEqualTo(RunStatus.CANCELLED);
    }
}
