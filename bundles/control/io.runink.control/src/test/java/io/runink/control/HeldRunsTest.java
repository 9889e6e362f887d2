package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.run.RunMonitor;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class HeldRunsTest {

    private final InMemoryBarn barn = new InMemoryBarn();
    private final Monitor agent = new Monitor();
    private final HeldRuns runs = new HeldRuns(barn, barn, agent);

    @BeforeEach
    void holdOneRun() {
        put(RunStatus.HELD);
    }

    private void put(RunStatus status) {
        barn.replay(
                new BarnRecord.RunOpened(
                        new RunRecord(
                                "r1",
                                "h",
                                "s",
                                "sha256:00",
                                List.of(),
                                Instant.EPOCH,
                                status,
                                List.of(),
                                report(status))));
    }

    /** Simulates an agent that finishes the run as soon as it is released. */
    private Barn.Watch workingAgent() {
        return barn.watch(
                barn.image().revision(),
                change -> {
                    if (change.record() instanceof BarnRecord.RunReleased released) {
                        RunStatus end =
                                released.publish() ? RunStatus.COMPLETED : RunStatus.CANCELLED;
                        barn.submit(new BarnCommand.EndRun("r1", end, report(end)));
                    }
                });
    }

    private static RunReport report(RunStatus status) {
        return new RunReport(
                "r1",
                "h",
                status.text(),
                "sha256:00",
                "full",
                RunReport.Rows.NONE,
                List.of(),
                List.of(),
                null,
                1,
                List.of());
    }

    @Test
    void publishingWaitsForTheEnd() {
        try (Barn.Watch _ = workingAgent()) {
            assertThat(runs.release("r1", true)).isEqualTo(report(RunStatus.COMPLETED));
        }
        assertThat(barn.submitted()).startsWith(new BarnCommand.ReleaseRun("r1", true));
    }

    /** Another run is publishing the same file, and finishes after this one was rejected. */
    @Test
    void publishingWaitsForItsTurn() {
        List<RunRecord.Publication> file =
                List.of(new RunRecord.Publication("/staged", "/out/a", "00"));
        for (String run : new String[] {"r0", "r1"}) {
            RunStatus status = run.equals("r0") ? RunStatus.COMMITTING : RunStatus.HELD;
            BarnRecord opened =
                    new BarnRecord.RunOpened(
                            new RunRecord(
                                    run,
                                    "h",
                                    "s",
                                    "sha256:00",
                                    List.of(),
                                    Instant.EPOCH,
                                    status,
                                    file,
                                    report(status)));
            barn.replay(
                    opened,
                    new BarnRecord.Assigned(Samples.assignment(run).placedOn(Barn.ALONE)),
                    opened);
        }
        Thread _ =
                Thread.ofVirtual()
                        .start(() -> {
                            while (barn.submitted().isEmpty()) {
                                Thread.onSpinWait();
                            }
                            RunStatus end = RunStatus.COMPLETED;
                            barn.submit(new BarnCommand.EndRun("r0", end, report(end)));
                        });

        try (Barn.Watch _ = workingAgent()) {
            assertThat(runs.release("r1", true)).isEqualTo(report(RunStatus.COMPLETED));
        }
    }

    @Test
    void discardingWaitsForTheEnd() {
        agent.spoiled = List.of(problem());

        try (Barn.Watch _ = workingAgent()) {
            assertThat(runs.release("r1", false)).isEqualTo(report(RunStatus.CANCELLED));
        }
        assertThat(barn.submitted()).startsWith(new BarnCommand.ReleaseRun("r1", false));
    }

    @Test
    void whatIsNotAsItWasStagedIsNotPublished() {
        agent.spoiled = List.of(problem());

        assertThatThrownBy(() -> runs.release("r1", true)).hasMessageContaining("RNK-TEST-001");
        assertThat(barn.submitted()).isEmpty();
    }

    @Test
    void aRunThatEndedBeforeIsAnsweredAtOnce() {
        put(RunStatus.COMPLETED);

        assertThat(runs.release("r1", true)).isEqualTo(report(RunStatus.COMPLETED));
    }

    @Test
    void anAgentThatGaveUpIsTold() {
        assertThatThrownBy(() -> runs.release("r1", true))
                .hasMessageStartingWith("RNK-CONTROL-009")
                .hasMessageContaining("could not be published");
    }

    @Test
    void aCommitThatIsUnderWayIsNotGivenUp() {
        put(RunStatus.COMMITTING);
        agent.progress = Optional.of(new RunProgress(0, 0, 0, 0, 0));

        assertThatThrownBy(() -> runs.release("r1", false))
                .hasMessageStartingWith("RNK-CONTROL-012");
        assertThat(barn.submitted()).isEmpty();
    }

    @Test
    void aDiscardWaitsForTheRetryOfAFailedCommit() {
        put(RunStatus.COMMITTING);
        agent.outstanding = List.of(problem());
        agent.pollsOfRetry = 1;

        assertThatThrownBy(() -> runs.release("r1", false)).hasMessageContaining("is discarded");
        assertThat(barn.submitted()).hasSize(1);
    }

    private static Problem problem() {
        return new Problem(
                "RNK-TEST-001", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED, null, "changed", "look");
    }

    private static final class Monitor implements RunMonitor {
        List<Problem> spoiled = List.of();
        List<Problem> outstanding = List.of();
        Optional<RunProgress> progress = Optional.empty();
        int pollsOfRetry;

        @Override
        public Optional<RunProgress> progress(String run) {
            return pollsOfRetry-- > 0 ? Optional.of(new RunProgress(0, 0, 0, 0, 0)) : progress;
        }

        @Override
        public List<Problem> outstanding(String run) {
            return outstanding;
        }

        @Override
        public List<Problem> spoiled(RunRecord held) {
            return spoiled;
        }
    }
}
