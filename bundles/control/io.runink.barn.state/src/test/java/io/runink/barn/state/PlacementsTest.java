package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnCommand.JoinNode;
import io.runink.api.barn.BarnCommand.PlaceRun;
import io.runink.api.barn.Retry;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.Demands;
import io.runink.api.plan.Plan;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunStatus;
import io.runink.api.run.Standing;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the placement data that the Barn retains for later placements. */
final class PlacementsTest {

    private static final String SHARED = "4f6a /shared";
    private static final Instant LATER = Samples.START.plusSeconds(60);

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void join() {
        barn.submit(Samples.herd("farm"));
        barn.submit(new JoinNode(Samples.offer("n1", SHARED), 1, Samples.START));
        barn.submit(new JoinNode(Samples.offer("n2", SHARED), 1, Samples.START));
    }

    private long place(String run, String node) {
        return barn.submit(new PlaceRun(run, new AgentCapacity(node, 1L << 40, 100_000), LATER));
    }

    private QueuedRun queued(String run) {
        return Objects.requireNonNull(barn.image().automation().queue().get(run));
    }

    @Test
    void itSaysSinceWhenARunWorks() {
        barn.submit(Samples.enqueue("r1", false, SHARED));
        long token = place("r1", "n2");

        assertThat(Standing.of(queued("r1")).placed()).isEqualTo(LATER);
        assertThat(barn.image().running())
                .containsExactly(Samples.assignment("r1").placedOn("n2").committedAt(token));
    }

    /** A retry prefers another node, and needs the secrets of the first attempt. */
    @Test
    void aRunWithASecretOfAForgottenNodeFailsWhereverItWasAsked() {
        EnqueueRun here = Samples.enqueue("r1", false, SHARED, "secret n1 farm/key 7");
        barn.submit(new EnqueueRun(here.opened(), here.queued().placedOn("n2")));
        barn.submit(new BarnCommand.LoseNode("n1", 1, LATER));
        barn.submit(new BarnCommand.ForgetNode("n1", LATER));

        assertThat(Objects.requireNonNull(barn.image().runs().get("r1")).status())
                .isEqualTo(RunStatus.FAILED);
    }

    @Test
    void whoGivesWayLeavesItsRoomToTheRunThatWaitsForIt() {
        barn.submit(Samples.enqueue("r1", false, SHARED));
        barn.submit(Samples.enqueue("r2", false, SHARED));
        long token = place("r1", "n2");

        barn.submit(new BarnCommand.RequeueRun("r1", token, "r2"));

        assertThat(Standing.of(queued("r2")).room()).isEqualTo("n2");
        assertThat(Standing.of(queued("r1")).preempted()).isEqualTo(1);
        assertThat(barn.image().waiting()).hasSize(2);
        place("r2", "n2");
        assertThat(Standing.of(queued("r2")).room()).as("once it is placed").isEmpty();

        token = place("r1", "n1");
        barn.submit(new BarnCommand.RequeueRun("r1", token, "r2"));
        assertThat(Standing.of(queued("r2")).room()).as("it waits no longer").isEmpty();
    }

    private static EnqueueRun apart(String run) {
        EnqueueRun sample = Samples.enqueue(run, false, SHARED);
        Plan plan = sample.queued().assignment().plan();
        Plan demanding =
                new Plan(
                        plan.dagDigest(),
                        plan.herd(),
                        plan.isolation(),
                        plan.slices(),
                        plan.crossings(),
                        new Demands(List.of(), List.of("db")));
        return new EnqueueRun(
                sample.opened(),
                new QueuedRun(new Assignment(run, "n1", demanding, 0), Samples.START, null)
                        .reaching(sample.queued().reach()));
    }

    /** This must hold for any proposals of two leaders. */
    @Test
    void runsThatAreToBeApartNeverMeet() {
        barn.submit(apart("r1"));
        barn.submit(apart("r2"));
        place("r1", "n1");

        assertThatThrownBy(() -> place("r2", "n1"))
                .hasMessageStartingWith("RNK-BARN-051")
                .hasMessageContaining("already has a run of the 'apart' group 'db'");
        place("r2", "n2");
    }

    @Test
    void theNextAttemptAsksAnotherNodeThatSeesItsFiles() {
        barn.submit(Samples.enqueue("r1", false, SHARED));
        barn.submit(Samples.enqueue("r2", false, "node n1"));
        place("r1", "n1");
        place("r2", "n1");
        for (String run : List.of("r1", "r2")) {
            barn.submit(
                    new BarnCommand.EndRun(
                            run,
                            RunStatus.FAILED,
                            Samples.report(run, RunStatus.FAILED),
                            new Retry(run + "-2", LATER)));
        }

        assertThat(queued("r1-2").assignment().agent()).isEqualTo("n2");
        assertThat(queued("r2-2").assignment().agent()).isEqualTo("n1");
    }
}
