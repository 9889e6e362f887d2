package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Retry;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RunWaiterTest {

    private static final AgentCapacity NODE = new AgentCapacity("n1", 1L << 40, 1_000_000);

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void queueOneRun() {
        barn.submit(Samples.herd("farm"));
        barn.submit(Samples.enqueue("r1"));
    }

    @Test
    void furtherAttemptsAreFollowed() throws Exception {
        try (RunWaiter end = new RunWaiter(barn, "r1", true)) {
            barn.submit(new BarnCommand.PlaceRun("r1", NODE));
            barn.submit(
                    new BarnCommand.EndRun(
                            "r1",
                            RunStatus.FAILED,
                            Samples.report("r1", RunStatus.FAILED),
                            new Retry("r2", Samples.START)));
            barn.submit(new BarnCommand.PlaceRun("r2", NODE));
            barn.submit(Samples.end("r2", RunStatus.COMPLETED));

            RunReport last = end.await(() -> {});

            assertThat(last.run()).isEqualTo("r2");
            assertThat(end.failed()).extracting(RunReport::run).containsExactly("r1");
            assertThat(end.run()).isEqualTo("r2");
        }
    }

    /** No node has to be asked for the progress of a waiting run. */
    @Test
    void whetherARunIsAtWorkIsSeenInTheChanges() throws Exception {
        try (RunWaiter end = new RunWaiter(barn, "r1", true)) {
            assertThat(end.placed()).isFalse();
            barn.submit(new BarnCommand.PlaceRun("r1", NODE));
            for (int i = 0; i < 1_000 && !end.placed(); i++) {
                Thread.sleep(5);
            }
            assertThat(end.placed()).isTrue();
        }
    }

    /** A partitioned node receives a single change instead of all changes. */
    private record CutOff(InMemoryBarn barn) implements Barn {

        @Override
        public Watch watch(long after, Consumer<Change> listener) {
            listener.accept(new Change(after, new BarnRecord.Compacted()));
            return () -> {};
        }

        @Override
        public long submit(BarnCommand command) {
            return barn.submit(command);
        }

        @Override
        public BarnImage image() {
            return barn.image();
        }

        @Override
        public String id() {
            return barn.id();
        }

        @Override
        public Barn as(Principal who) {
            return barn.as(who);
        }
    }

    @Test
    void anEndThatWasMissedIsFound() throws Exception {
        try (RunWaiter end = new RunWaiter(new CutOff(barn), "r1", true)) {
            barn.submit(new BarnCommand.PlaceRun("r1", NODE));
            barn.submit(Samples.end("r1", RunStatus.FAILED));

            assertThat(end.await(() -> {}).status()).isEqualTo(RunStatus.FAILED.text());
        }
    }

    @Test
    void aCancelledRunThatWaitedEndsAtOnce() {
        try (RunWaiter end = new RunWaiter(barn, "r1", false)) {
            RunReport report = new Cancellation(barn, barn, "the owner").cancel(end);

            assertThat(report.status()).isEqualTo("cancelled");
            assertThat(report.problems().getFirst().message())
                    .isEqualTo("run 'r1' was cancelled by the owner");
            assertThatThrownBy(() -> new Cancellation(barn, barn, "x").cancel(unknown()))
                    .hasMessageStartingWith("RNK-BARN-004");
        }
    }

    /** The run's agent does not respond, and the user who canceled it stops waiting. */
    @Test
    void whoDoesNotWaitForTheAgentIsToldSo() {
        barn.submit(new BarnCommand.PlaceRun("r1", NODE));
        Thread.currentThread().interrupt();
        try (RunWaiter end = new RunWaiter(barn, "r1", false)) {
            assertThatThrownBy(() -> new Cancellation(barn, barn, "the owner").cancel(end))
                    .hasMessageStartingWith("RNK-CONTROL-017");
        }
        assertThat(Thread.interrupted()).isTrue();
        assertThat(barn.image().automation().cancelling()).containsKey("r1");
    }

    private RunWaiter unknown() {
        return new RunWaiter(barn, "nobody", false);
    }

    @Test
    void aMissedRetryIsNotReportedAsAFailure() {
        try (RunWaiter end = new RunWaiter(new CutOff(barn), "r1", true)) {
            barn.submit(new BarnCommand.PlaceRun("r1", NODE));
            barn.submit(
                    new BarnCommand.EndRun(
                            "r1",
                            RunStatus.FAILED,
                            Samples.report("r1", RunStatus.FAILED),
                            new Retry("r2", Samples.START.plusSeconds(1))));
            barn.submit(new BarnCommand.PlaceRun("r2", NODE));
            barn.submit(Samples.end("r2", RunStatus.COMPLETED));
            assertThatThrownBy(() -> end.await(() -> {})).hasMessageStartingWith("RNK-CONTROL-044");
        }
    }
}
