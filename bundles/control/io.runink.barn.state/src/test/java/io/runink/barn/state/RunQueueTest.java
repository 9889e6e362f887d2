package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.CancelRun;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Retry;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.Resources;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RunQueueTest {

    /** Capacity for two runs of one standard slice each. */
    private static final AgentCapacity NODE =
            new AgentCapacity(
                    "n1", 2 * Resources.STANDARD.memoryBytes(), 2 * Resources.STANDARD.cpuMillis());

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void register() {
        barn.submit(Samples.herd("farm"));
    }

    @Test
    void aQueuedRunWaitsUntilItIsPlaced() {
        barn.submit(Samples.enqueue("r1"));
        assertThat(run("r1").status()).isEqualTo(RunStatus.PENDING);
        assertThat(barn.image().waiting()).extracting(QueuedRun::run).containsExactly("r1");

        long token = place("r1");

        assertThat(run("r1").status()).isEqualTo(RunStatus.RUNNING);
        assertThat(barn.image().waiting()).isEmpty();
        assertThat(barn.image().running())
                .containsExactly(Samples.assignment("r1").committedAt(token));
        assertThatThrownBy(() -> place("r1")).hasMessageStartingWith("RNK-BARN-005");
        assertThatThrownBy(() -> place("r9")).hasMessageStartingWith("RNK-BARN-004");
    }

    @Test
    void noTwoRunsGetTheSameRoom() {
        for (String run : new String[] {"r1", "r2", "r3"}) {
            barn.submit(Samples.enqueue(run));
        }
        place("r1");
        place("r2");

        assertThatThrownBy(() -> place("r3")).hasMessageStartingWith("RNK-BARN-038");

        barn.submit(Samples.end("r1", RunStatus.FAILED));
        place("r3");
        assertThat(barn.image().running()).hasSize(2);
    }

    @Test
    void onlyAnOpenedRunWithItsOwnAssignmentIsQueued() {
        BarnCommand.EnqueueRun one = Samples.enqueue("r1");
        assertThatThrownBy(() ->
                        barn.submit(
                                new BarnCommand.EnqueueRun(
                                        one.opened(), Samples.enqueue("r2").queued())))
                .hasMessageStartingWith("RNK-BARN-006");
        assertThat(barn.image().runs()).isEmpty();

        barn.submit(one);
        assertThatThrownBy(() -> barn.submit(one)).hasMessageStartingWith("RNK-BARN-002");
    }

    @Test
    void aRunThatWaitsIsCancelledAtOnce() {
        barn.submit(Samples.enqueue("r1"));

        barn.submit(new CancelRun("r1", "owner"));
        barn.submit(new CancelRun("r1", "owner"));

        RunReport report = Objects.requireNonNull(run("r1").report());
        assertThat(run("r1").status()).isEqualTo(RunStatus.CANCELLED);
        assertThat(report.status()).isEqualTo("cancelled");
        assertThat(report.problems().getFirst().text())
                .startsWith("RNK-BARN-037: run 'r1' was cancelled by owner");
        assertThat(barn.image().automation()).isEqualTo(Automation.NONE);
    }

    @Test
    void aRunAtWorkThatIsCancelledCommitsNothingAnyMore() {
        barn.submit(Samples.enqueue("r1"));
        long token = place("r1");

        barn.submit(new CancelRun("r1", "owner"));

        assertThat(barn.image().automation().cancelling()).containsEntry("r1", "owner");
        assertThatThrownBy(() -> barn.submit(Samples.commit("r1", token)))
                .hasMessageStartingWith("RNK-BARN-037");
        assertThatThrownBy(() -> barn.submit(Samples.hold("r1", token)))
                .hasMessageStartingWith("RNK-BARN-037");
        barn.submit(Samples.end("r1", RunStatus.CANCELLED));
        assertThat(barn.image().automation()).isEqualTo(Automation.NONE);
    }

    @Test
    void whatIsHeldCommittedOrEndedCannotBeCancelled() {
        barn.submit(Samples.enqueue("held"));
        barn.submit(Samples.hold("held", place("held")));
        barn.submit(Samples.enqueue("committing"));
        barn.submit(Samples.commit("committing", place("committing")));

        assertThatThrownBy(() -> barn.submit(new CancelRun("held", "owner")))
                .hasMessageStartingWith("RNK-BARN-036")
                .hasMessageContaining("runi runs discard held");
        assertThatThrownBy(() -> barn.submit(new CancelRun("committing", "owner")))
                .hasMessageStartingWith("RNK-BARN-036")
                .hasMessageContaining("wait for it to finish");
        barn.submit(Samples.end("committing", RunStatus.COMPLETED));
        assertThatThrownBy(() -> barn.submit(new CancelRun("committing", "owner")))
                .hasMessageStartingWith("RNK-BARN-036");
    }

    @Test
    void theNextAttemptIsQueuedWithTheEndOfTheFailedOne() {
        barn.submit(Samples.enqueue("r1"));
        place("r1");
        long before = barn.image().revision();

        barn.submit(failed("r1", "r2"));

        BarnImage image = barn.image();
        assertThat(image.revision()).isEqualTo(before + 1);
        assertThat(run("r1").status()).isEqualTo(RunStatus.FAILED);
        assertThat(run("r2").lock()).isEqualTo(run("r1").lock());
        QueuedRun next = Objects.requireNonNull(image.automation().queue().get("r2"));
        assertThat(next.attempt()).isEqualTo(2);
        assertThat(next.previous()).isEqualTo("r1");
        assertThat(next.notBefore()).isEqualTo(Samples.START.plusSeconds(10));
        assertThat(next.assignment()).isEqualTo(Samples.assignment("r2"));
        place("r2");
    }

    /** One caller abandons a run that waited too long while another places it. */
    @Test
    void whatWaitsIsEndedOnlyAsLongAsNobodyWorksOnIt() {
        barn.submit(Samples.enqueue("r1"));
        barn.submit(Samples.enqueue("r2"));
        place("r1");

        assertThatThrownBy(() -> barn.submit(givenUp("r1"))).hasMessageStartingWith("RNK-BARN-008");
        barn.submit(givenUp("r2"));

        assertThat(run("r1").status()).isEqualTo(RunStatus.RUNNING);
        assertThat(run("r2").status()).isEqualTo(RunStatus.CANCELLED);
    }

    private static BarnCommand givenUp(String run) {
        return new BarnCommand.EndRun(
                run, RunStatus.CANCELLED, Samples.report(run, RunStatus.CANCELLED), null, 0L);
    }

    @Test
    void aCancelledRunIsNotTriedAgain() {
        barn.submit(Samples.enqueue("r1"));
        place("r1");
        barn.submit(new CancelRun("r1", "owner"));

        barn.submit(failed("r1", "r2"));

        assertThat(barn.image().runs()).containsOnlyKeys("r1");
    }

    @Test
    void whatWaitsIsFoundUnderTheNewNameOfItsNode() {
        barn.submit(Samples.enqueue("r1"));

        assertThat(barn.image().renamed("other").waiting())
                .extracting(it -> it.assignment().agent())
                .containsExactly("other");
    }

    private static BarnCommand failed(String run, String next) {
        return new BarnCommand.EndRun(
                run,
                RunStatus.FAILED,
                Samples.report(run, RunStatus.FAILED),
                new Retry(next, Samples.START.plusSeconds(10)));
    }

    private long place(String run) {
        return barn.submit(new BarnCommand.PlaceRun(run, NODE));
    }

    private RunRecord run(String run) {
        return Objects.requireNonNull(barn.image().runs().get(run));
    }
}
