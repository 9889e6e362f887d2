package io.runink.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.agent.slice.ScriptedSlice.Script;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.RunPolicy;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AttemptsTest {

    private static final AgentCapacity NODE = new AgentCapacity("local", 1L << 40, 1_000_000);

    @TempDir Path folder;

    private AgentFixture bench;

    @BeforeEach
    void start() throws IOException {
        bench = new AgentFixture(folder);
        bench.policy = new RunPolicy(0, 1, 30_000, List.of());
        bench.agentAtWork().start();
        bench.barn.submit(new BarnCommand.PutHerd(io.runink.api.herd.Herd.named("h")));
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    @Test
    void aTransientFailureQueuesTheNextAttemptUntilTheScenarioSaysSo() throws Exception {
        RunReport first = run(bench.assignment(Script.DIE_BY_KILL, Script.SEE_BROKEN_EDGE));

        assertThat(first.status()).isEqualTo("failed");
        QueuedRun next = waiting().getFirst();
        assertThat(next.attempt()).isEqualTo(2);
        assertThat(next.previous()).isEqualTo("r1");
        assertThat(Duration.between(Instant.now(), next.notBefore()))
                .isBetween(Duration.ofSeconds(20), Duration.ofSeconds(30));

        RunReport second = bench.after(new BarnCommand.PlaceRun(next.run(), NODE));

        assertThat(second.run()).isEqualTo(next.run());
        assertThat(waiting()).isEmpty();
    }

    @Test
    void aScenarioWithoutRetryHasOneAttempt() throws Exception {
        bench.policy = RunPolicy.NONE;
        RunReport report = run(bench.assignment(Script.DIE_BY_KILL, Script.SEE_BROKEN_EDGE));

        assertThat(report.status()).isEqualTo("failed");
        assertThat(waiting()).isEmpty();
    }

    /** The attempt would never start, because this kernel exits with its command. */
    @Test
    void withoutAServerACrashIsTheLastAttempt() throws Exception {
        enqueue(bench.assignment(Script.HANG, Script.HANG));
        bench.barn.submit(new BarnCommand.PlaceRun("r1", NODE));

        bench.restart();

        BarnImage image = bench.barn.image();
        assertThat(bench.barn.run("r1").status()).isEqualTo(RunStatus.FAILED);
        assertThat(image.automation().queue()).isEmpty();
    }

    private RunReport run(Assignment assignment) throws Exception {
        enqueue(assignment);
        return bench.after(new BarnCommand.PlaceRun("r1", NODE));
    }

    private void enqueue(Assignment assignment) {
        Instant now = Instant.now();
        bench.barn.submit(
                new BarnCommand.EnqueueRun(
                        new BarnCommand.OpenRun("r1", "h", "s", "sha256:00", List.of(), now),
                        new QueuedRun(assignment, now, null)));
    }

    private List<QueuedRun> waiting() {
        return bench.barn.image().waiting();
    }
}
