package io.runink.control.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.Fact;
import io.runink.api.barn.Facts;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeState.Status;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The clock advances only when a test advances it. */
final class LeasesTest {

    private final InMemoryBarn barn = new InMemoryBarn();
    private final FakeLink link = new FakeLink();
    private long nanos;
    private Instant now = Samples.START;
    private LeaseTimes times = new LeaseTimes(LeaseTimes.SECONDS_DEFAULT);
    private final Leases leases = new Leases(barn, link, clock(), () -> nanos, () -> times);

    private InstantSource clock() {
        return () -> now;
    }

    @BeforeEach
    void join() {
        barn.submit(Samples.herd("farm"));
        barn.submit(new BarnCommand.JoinNode(Samples.offer("n1"), 1, Samples.START));
        barn.submit(new BarnCommand.JoinNode(Samples.offer("n2"), 1, Samples.START));
        leases.look();
    }

    /** Advances the clock; the leader checks the leases every second. */
    private void pass(long seconds, String... beating) throws IOException {
        for (long i = 0; i < seconds; i++) {
            nanos += Duration.ofSeconds(1).toNanos();
            for (String node : beating) {
                assertThat(leases.hear(new Heartbeat(node, 1))).isEqualTo(Heartbeat.Answer.HEARD);
            }
            leases.look();
        }
    }

    private Status status(String node) {
        return Objects.requireNonNull(barn.image().nodes().get(node)).status();
    }

    @Test
    void aNodeThatIsNotHeardForTwentySecondsIsLost() throws Exception {
        pass(20, "n1");
        assertThat(status("n2")).isEqualTo(Status.READY);

        pass(1, "n1");

        assertThat(status("n2")).isEqualTo(Status.LOST);
        assertThat(status("n1")).isEqualTo(Status.READY);
        await(() -> leases.hear(new Heartbeat("n2", 1)) == Heartbeat.Answer.LOST);
        long revision = barn.image().revision();
        pass(30, "n1");
        assertThat(barn.image().revision()).as("heartbeats leave no entry").isEqualTo(revision);
    }

    /** Waits for a condition, because the Barn notifies watches on another thread. */
    private static void await(Condition condition) throws Exception {
        for (int i = 0; i < 2_000 && !condition.holds(); i++) {
            Thread.sleep(5);
        }
        assertThat(condition.holds()).isTrue();
    }

    private interface Condition {
        boolean holds() throws Exception;
    }

    /** The node's first heartbeat may arrive after the leader's check. */
    @Test
    void whoHasJustJoinedIsNotLost() throws Exception {
        pass(30, "n1", "n2");
        barn.submit(new BarnCommand.JoinNode(Samples.offer("n3"), 1, Samples.START));
        await(() -> leases.hear(new Heartbeat("n3", 2)) == Heartbeat.Answer.HEARD);

        pass(20, "n1", "n2");
        assertThat(status("n3")).isEqualTo(Status.READY);
        pass(1, "n1", "n2");
        assertThat(status("n3")).isEqualTo(Status.LOST);
    }

    @Test
    void aNewLeaderGivesEverybodyTime() throws IOException {
        link.leads = false;
        pass(60);
        assertThat(leases.hear(new Heartbeat("n1", 1))).isEqualTo(Heartbeat.Answer.ELSEWHERE);

        link.leads = true;
        pass(20);
        assertThat(status("n1")).isEqualTo(Status.READY);
        pass(2);
        assertThat(status("n1")).isEqualTo(Status.LOST);
    }

    /** The leader was paused for an hour and received no heartbeats. */
    @Test
    void aLeaderThatFindsItselfReplacedLosesNobody() {
        // Leadership ends between the start of a check and its confirmation.
        AtomicInteger checks = new AtomicInteger(Integer.MAX_VALUE);
        NodeLink replaced =
                (NodeLink)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {NodeLink.class},
                                (_, _, _) -> checks.getAndDecrement() > 0);
        Leases former = new Leases(barn, replaced, clock(), () -> nanos, () -> times);
        for (int second = 0; second < 30; second++) {
            checks.set(1);
            nanos += Duration.ofSeconds(1).toNanos();
            former.look();
        }

        assertThat(status("n2")).isEqualTo(Status.READY);
    }

    @Test
    void aLeaderThatStoodStillLosesNobody() throws IOException {
        nanos += Duration.ofHours(1).toNanos();
        leases.look();
        pass(5, "n1", "n2");

        assertThat(status("n1")).isEqualTo(Status.READY);
        assertThat(status("n2")).isEqualTo(Status.READY);
    }

    @Test
    void theClockOfTheWallLosesNobody() throws IOException {
        now = now.plus(Duration.ofHours(1));
        pass(5, "n1", "n2");
        now = now.minus(Duration.ofHours(2));
        pass(5, "n1", "n2");

        assertThat(status("n1")).isEqualTo(Status.READY);
    }

    @Test
    void whatANodeStillWorksOnWhenItsTimeIsOverIsBegunAnew() throws Exception {
        barn.submit(Samples.enqueue("r1", false, "node n1"));
        barn.submit(Samples.enqueue("r2", true, "node n1"));
        for (String run : new String[] {"r1", "r2"}) {
            barn.submit(new BarnCommand.PlaceRun(run, new AgentCapacity("n1", 1L << 40, 100_000)));
        }
        barn.submit(new BarnCommand.DrainNode("n1", now, now.plusSeconds(10)));
        pass(5, "n1", "n2");
        assertThat(run("r1")).isEqualTo(RunStatus.RUNNING);

        now = now.plusSeconds(10);
        await(() -> {
            pass(1, "n1", "n2");
            return run("r1") == RunStatus.PENDING;
        });

        assertThat(run("r2")).as("it has effects outside").isEqualTo(RunStatus.RUNNING);
    }

    /**
     * Returns the seconds until a leader that probes declares n2 lost, after its last heartbeat.
     */
    private int secondsUntilLost(CompletableFuture<byte[]> response) throws IOException {
        barn.submit(new BarnCommand.PutFacts(List.of(new Fact(Facts.ENABLED, null, "yes"))));
        link.response = CompletableFuture.completedFuture(new byte[0]);
        try (Leases probing = new Leases(barn, link, clock(), () -> nanos, () -> times)) {
            probing.look();
            nanos++;
            probing.hear(new Heartbeat("n2", 1));
            link.response = response;
            int seconds = 0;
            while (status("n2") == Status.READY && seconds < 60) {
                seconds++;
                nanos += Duration.ofSeconds(1).toNanos();
                probing.hear(new Heartbeat("n1", 1));
                probing.look();
            }
            assertThat(status("n1")).isEqualTo(Status.READY);
            return seconds;
        }
    }

    @Test
    void aNodeThatRefusesConnectionsIsLostAfterOneMissedHeartbeat() throws IOException {
        IOException refused = new IOException(new ConnectException("Connection refused"));

        assertThat(secondsUntilLost(CompletableFuture.failedFuture(refused))).isEqualTo(9);
    }

    @Test
    void aSilentNodeIsLostAfterTwelveSeconds() throws IOException {
        assertThat(secondsUntilLost(new CompletableFuture<>())).isEqualTo(13);
    }

    @Test
    void aNodeThatRespondsToProbesHasTheFullLease() throws IOException {
        assertThat(secondsUntilLost(CompletableFuture.completedFuture(new byte[0]))).isEqualTo(21);
    }

    @Test
    void aShorterLeaseDetectsSilenceSooner() throws IOException {
        times = new LeaseTimes(10);

        assertThat(secondsUntilLost(new CompletableFuture<>())).isEqualTo(7);
    }

    @Test
    void aChangedLeaseAppliesAtOnceAndKeepsNodesThatUseTheDefault() throws IOException {
        times = new LeaseTimes(10);
        for (int beat = 0; beat < 3; beat++) {
            pass(4);
            pass(1, "n1");
        }

        assertThat(status("n1")).isEqualTo(Status.READY);
        assertThat(status("n2")).isEqualTo(Status.LOST);
    }

    private RunStatus run(String run) {
        return Objects.requireNonNull(barn.image().runs().get(run)).status();
    }
}
