package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.Retry;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.Resources;
import io.runink.api.run.NodeFit;
import io.runink.api.run.Priority;
import io.runink.api.run.RunStatus;
import io.runink.api.run.Standing;
import io.runink.api.run.WaitReason;
import io.runink.api.run.WaitReason.Cause;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.schedule.SchedulerComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests the explanations of {@code runi why} for a run that waits in a cluster. A cause is correct
 * if the run starts once the suggested remedy is applied. Uses the real Barn and scheduler.
 */
final class WhyTest {

    private static final Instant NOW = Samples.START.plus(Duration.ofHours(1));

    /** Longer ago than the time for which no capacity is reserved. */
    private static final Instant LONG_AGO = NOW.minus(Duration.ofMinutes(11));

    private static final long SLICE = Resources.STANDARD.memoryBytes();
    private static final Herd.Quota WIDE = new Herd.Quota(99, 200_000, 1L << 40, 1L << 40);

    /**
     * A case in which run {@code w} of herd {@code a} waits on node {@code n1}, which has capacity
     * for four slices.
     *
     * @param cause the cause of the wait
     * @param reason a fragment of the explanation
     * @param change a fragment of the suggested remedy
     * @param done the action that applies the remedy
     */
    private record Wait(
            String name,
            Consumer<Cluster> cause,
            Cause expected,
            String reason,
            String change,
            Consumer<Cluster> done) {}

    /** The state and services of a leader. */
    private static final class Cluster {
        private final InMemoryBarn barn = new InMemoryBarn();
        private Instant now = NOW;
        private final Dispatcher leader =
                new Dispatcher(
                        barn,
                        new SchedulerComponent(),
                        new AgentCapacity("n1", 4 * SLICE, 8000),
                        () -> now);

        private void does(BarnCommand command) {
            barn.submit(command);
        }

        private void waits(TestRun run) {
            does(run.queued());
        }

        private void works(TestRun run, String node) {
            BarnCommand.EnqueueRun queued = run.queued();
            does(queued);
            does(
                    new BarnCommand.PlaceRun(
                            queued.queued().run(),
                            NodeFit.capacity(
                                    Objects.requireNonNull(barn.image().nodes().get(node)).offer()),
                            now));
        }

        private void ends(String run) {
            does(Samples.end(run, RunStatus.COMPLETED));
        }

        private void cancels(String run) {
            does(new BarnCommand.CancelRun(run, "owner"));
        }

        private void quota(int slices, int cpuMillis, long memory, long storage) {
            does(herd("a", new Herd.Quota(slices, cpuMillis, memory, storage), null));
        }

        private RunStatus status() {
            leader.look(() -> true, true);
            return Objects.requireNonNull(barn.image().runs().get("w")).status();
        }
    }

    private static BarnCommand herd(
            String name, Herd.Quota quota, Herd.@Nullable Guarantee guaranteed) {
        return new BarnCommand.PutHerd(wide(name, guaranteed).within(quota));
    }

    /** Returns a herd whose quota is never exhausted. */
    static Herd wide(String name, Herd.@Nullable Guarantee guaranteed) {
        return new Herd(
                name,
                new TreeMap<>(),
                WIDE,
                IsolationLevel.PROCESS,
                false,
                List.of(),
                List.of(),
                null,
                null,
                guaranteed);
    }

    private static TestRun run() {
        return new TestRun("w").since(NOW);
    }

    private static Stream<Wait> ofTimeAndQuota() {
        return Stream.of(
                new Wait(
                        "the pause before its next attempt",
                        it -> {
                            it.works(new TestRun("r1"), "n1");
                            it.does(
                                    new BarnCommand.EndRun(
                                            "r1",
                                            RunStatus.FAILED,
                                            Samples.report("r1", RunStatus.FAILED),
                                            new Retry("w", NOW.plusSeconds(60))));
                        },
                        Cause.TOO_EARLY,
                        "attempt 2 (a retry of run 'r1') can start at 2026-01-01T01:01:00Z",
                        "it would start then",
                        it -> it.now = NOW.plusSeconds(60)),
                new Wait(
                        "slices of the quota are in use",
                        it -> {
                            it.quota(2, 200_000, 1L << 40, 1L << 40);
                            it.works(new TestRun("r1").slices(2), "n1");
                            it.waits(run());
                        },
                        Cause.QUOTA,
                        "herd 'a' is using 2 slices",
                        "with a quota of 3 slices",
                        it -> it.quota(3, 200_000, 1L << 40, 1L << 40)),
                new Wait(
                        "memory of the quota is in use",
                        it -> {
                            it.quota(99, 200_000, 2 * SLICE, 1L << 40);
                            it.works(new TestRun("r1").slices(2), "n1");
                            it.waits(run());
                        },
                        Cause.QUOTA,
                        "of its quota of 99 slices, 200 cores, 512 MiB",
                        "200 cores, 768 MiB",
                        it -> it.quota(99, 200_000, 3 * SLICE, 1L << 40)),
                new Wait(
                        "scratch space of the quota is in use",
                        it -> {
                            Resources sorting = Resources.STANDARD.withScratch(3L << 30);
                            it.quota(99, 200_000, 1L << 40, 4L << 30);
                            it.works(new TestRun("r1").each(sorting), "n1");
                            it.waits(run().each(sorting));
                        },
                        Cause.QUOTA,
                        "3072 MiB on disk of its quota of 99 slices",
                        "and 6144 MiB on disk",
                        it -> it.quota(99, 200_000, 1L << 40, 6L << 30)),
                new Wait(
                        "the quota became smaller than the run",
                        it -> {
                            it.waits(run().slices(3));
                            it.quota(99, 4000, 1L << 40, 1L << 40);
                        },
                        Cause.QUOTA,
                        "this run needs 3 slices, 6 cores",
                        "with a quota of 99 slices, 6 cores",
                        it -> it.quota(99, 6000, 1L << 40, 1L << 40)));
    }

    private static TestNode node() {
        return new TestNode("n1", 4);
    }

    private static Stream<Wait> ofWhatNodesOffer() {
        return Stream.of(
                new Wait(
                        "no node has its label",
                        it -> it.waits(run().labelled("zone=eu")),
                        Cause.NO_NODE,
                        "node 'n1' lacks the label 'zone=eu'",
                        "if node 'n1' had the label 'zone=eu'",
                        it -> it.does(node().label("zone", "eu").joins(1))),
                new Wait(
                        "no node has its plug-in",
                        it -> it.waits(run().needing("csv 1.0 00ff")),
                        Cause.NO_NODE,
                        "node 'n1' lacks the plugin 'csv 1.0'",
                        "if node 'n1' had the plugins",
                        it -> it.does(node().has("csv 1.0 00ff").joins(1))),
                new Wait(
                        "no node isolates so well",
                        it -> it.waits(run().isolated(IsolationLevel.FULL)),
                        Cause.NO_NODE,
                        "node 'n1' does not support isolation level 'full'",
                        "if node 'n1' supported isolation level 'full'",
                        it -> it.does(node().isolates(IsolationLevel.FULL).joins(1))),
                new Wait(
                        "no node sees its folder",
                        it -> it.waits(run().in("4f6a /shared")),
                        Cause.NO_NODE,
                        "node 'n1' cannot access '4f6a /shared', which stores the run's files",
                        "if node 'n1' had access to the run's files",
                        it -> it.does(node().sees("4f6a /shared").joins(1))),
                new Wait(
                        "it is larger than any node",
                        it -> it.waits(run().slices(5)),
                        Cause.NO_NODE,
                        "needs 10 cores and 1280 MiB: node 'n1' has 8 cores",
                        "if node 'n1' had 10 cores",
                        it -> it.does(new TestNode("n1", 5).joins(1))));
    }

    private static Stream<Wait> ofNodesThatAreAway() {
        return Stream.of(
                new Wait(
                        "the node is drained",
                        it -> {
                            it.waits(run());
                            it.does(new BarnCommand.DrainNode("n1", NOW, NOW));
                        },
                        Cause.NO_NODE,
                        "node 'n1' is drained",
                        "if node 'n1' accepted runs again ('runi nodes resume n1')",
                        it -> it.does(new BarnCommand.ResumeNode("n1", NOW))),
                new Wait(
                        "the node is lost",
                        it -> {
                            it.waits(run());
                            it.does(new BarnCommand.LoseNode("n1", 1, NOW));
                        },
                        Cause.NO_NODE,
                        "node 'n1' is lost",
                        "if node 'n1' rejoined the cluster",
                        it -> it.does(node().joins(2))),
                new Wait(
                        "its files lie on a node that is lost",
                        it -> {
                            it.does(new TestNode("n2", 4).joins(1));
                            it.waits(run().in("node n2"));
                            it.does(new BarnCommand.LoseNode("n2", 1, NOW));
                        },
                        Cause.NO_NODE,
                        "node 'n2' is lost; node 'n1' cannot access 'node n2', which stores the"
                                + " run's files",
                        "if node 'n2' rejoined the cluster",
                        it -> it.does(new TestNode("n2", 4).joins(2))),
                new Wait(
                        "the only node lacks two things",
                        it -> {
                            it.waits(run().labelled("gpu"));
                            it.does(new BarnCommand.DrainNode("n1", NOW, NOW));
                        },
                        Cause.NO_NODE,
                        "node 'n1' is drained",
                        "('runi nodes resume n1') and had the label 'gpu'",
                        it -> {
                            it.does(new BarnCommand.ResumeNode("n1", NOW));
                            it.does(node().label("gpu", "").joins(1));
                        }));
    }

    private static Stream<Wait> ofRoom() {
        return Stream.of(
                new Wait(
                        "the node is full",
                        it -> {
                            it.works(new TestRun("r1").of("b"), "n1");
                            it.works(new TestRun("r2").of("b").slices(2), "n1");
                            it.waits(run().slices(3));
                        },
                        Cause.NO_ROOM,
                        "of which 6 cores and 768 MiB are in use",
                        "if run 'r2' finished",
                        it -> it.ends("r2")),
                new Wait(
                        "several runs are in its way",
                        it -> {
                            it.works(new TestRun("r1").of("b"), "n1");
                            it.works(new TestRun("r2").of("b"), "n1");
                            it.waits(run().slices(4));
                        },
                        Cause.NO_ROOM,
                        "node 'n1' has 8 cores",
                        "if runs 'r1', 'r2' finished",
                        it -> {
                            it.ends("r1");
                            it.ends("r2");
                        }),
                new Wait(
                        "one that it must be apart from is on the only node",
                        it -> {
                            it.works(new TestRun("r1").apart("db"), "n1");
                            it.waits(run().apart("db"));
                        },
                        Cause.APART,
                        "must not share a node with other runs that specify 'db'",
                        "if run 'r1' finished",
                        it -> it.ends("r1")),
                new Wait(
                        "one node is full, and on the other is one that it must be apart from",
                        it -> {
                            it.does(new TestNode("n2", 4).joins(1));
                            it.works(new TestRun("r1").apart("db"), "n1");
                            it.works(new TestRun("r2").of("b").slices(4), "n2");
                            it.waits(run().apart("db").slices(2));
                        },
                        Cause.NO_ROOM,
                        "node 'n1' has a run that must not share a node with this one; node 'n2' has 8 cores",
                        "if run 'r1' finished",
                        it -> it.ends("r1")));
    }

    private static Stream<Wait> ofTheirTurn() {
        return Stream.of(
                new Wait(
                        "a more urgent one goes first",
                        it -> {
                            it.waits(
                                    new TestRun("u").slices(2).since(NOW).urgency(Priority.URGENT));
                            it.waits(run().slices(3));
                        },
                        Cause.ORDER,
                        "run 'u' is ahead in the queue: it has a higher priority",
                        "without run 'u'",
                        it -> it.cancels("u")),
                new Wait(
                        "one that waits longer goes first",
                        it -> {
                            it.waits(new TestRun("x").slices(2).since(NOW.minusSeconds(9)));
                            it.waits(run().slices(3));
                        },
                        Cause.ORDER,
                        "run 'x' is ahead in the queue: it has waited longer",
                        "without run 'x'",
                        it -> it.cancels("x")),
                new Wait(
                        "one that has to end in time goes first",
                        it -> {
                            Standing due = new Standing(NOW.plusSeconds(60), 0);
                            it.waits(new TestRun("x").slices(2).since(NOW).standing(due));
                            it.waits(run().slices(3).since(NOW.minusSeconds(9)));
                        },
                        Cause.ORDER,
                        "run 'x' is ahead in the queue: it must start sooner",
                        "without run 'x'",
                        it -> it.cancels("x")),
                new Wait(
                        "a herd that has less goes first",
                        it -> {
                            it.works(new TestRun("r1"), "n1");
                            it.waits(new TestRun("x").of("b").slices(2).since(NOW));
                            it.waits(run().slices(2));
                        },
                        Cause.ORDER,
                        "run 'x' is ahead in the queue: herd 'b' has lower current and recent usage than herd 'a'",
                        "without run 'x'",
                        it -> it.cancels("x")),
                new Wait(
                        "a herd takes what is guaranteed to it first",
                        it -> {
                            it.does(herd("b", WIDE, new Herd.Guarantee(3, 0, 0)));
                            it.works(new TestRun("r1").of("b"), "n1");
                            it.waits(new TestRun("x").of("b").slices(2).since(NOW));
                            it.waits(run().slices(2));
                        },
                        Cause.ORDER,
                        "run 'x' is ahead in the queue: herd 'b' is within its guaranteed capacity",
                        "without run 'x'",
                        it -> it.cancels("x")));
    }

    private static Stream<Wait> ofRoomThatIsKept() {
        return Stream.of(
                new Wait(
                        "room is kept for one that waits longer",
                        it -> {
                            it.works(new TestRun("r1").of("b"), "n1");
                            it.waits(new TestRun("p").slices(4).since(LONG_AGO));
                            it.waits(run());
                        },
                        Cause.RESERVED,
                        "the free capacity is reserved for run 'p', which has waited longer",
                        "without that run",
                        it -> it.cancels("p")),
                new Wait(
                        "the quota is kept for one that waits longer",
                        it -> {
                            it.quota(3, 200_000, 1L << 40, 1L << 40);
                            it.works(new TestRun("r1"), "n1");
                            it.waits(new TestRun("p").slices(3).since(LONG_AGO));
                            it.waits(run());
                        },
                        Cause.RESERVED,
                        "the free quota of herd 'a' is reserved for run 'p'",
                        "without that run",
                        it -> it.cancels("p")),
                new Wait(
                        "backfills leave room for a live run",
                        it -> {
                            it.works(new TestRun("r1").slices(2).urgency(Priority.BACKFILL), "n1");
                            it.waits(run().slices(2).urgency(Priority.BACKFILL));
                        },
                        Cause.ORDER,
                        "leave capacity for one more run",
                        "if run 'r1' finished",
                        it -> it.ends("r1")));
    }

    @TestFactory
    Stream<DynamicTest> theTrueCauseIsNamedAndTheRunStartsOnceThatIsDone() {
        return Stream.of(
                        ofTimeAndQuota(),
                        ofWhatNodesOffer(),
                        ofNodesThatAreAway(),
                        ofRoom(),
                        ofTheirTurn(),
                        ofRoomThatIsKept())
                .flatMap(it -> it)
                .map(it -> DynamicTest.dynamicTest(it.name(), () -> holds(it)));
    }

    private static Cluster prepared(Wait wait) {
        Cluster cluster = new Cluster();
        cluster.does(herd("a", WIDE, null));
        cluster.does(herd("b", WIDE, null));
        cluster.does(node().joins(1));
        wait.cause().accept(cluster);
        return cluster;
    }

    private static void holds(Wait wait) {
        Cluster cluster = prepared(wait);
        WaitReason why = cluster.leader.why("w").orElseThrow();

        assertThat(why.cause()).as(why.text()).isEqualTo(wait.expected());
        assertThat(why.reason()).contains(wait.reason());
        assertThat(why.change()).contains(wait.change());
        assertThat(cluster.status()).as("while nothing is done").isEqualTo(RunStatus.PENDING);

        Cluster changed = prepared(wait);
        wait.done().accept(changed);
        assertThat(changed.status()).as("once it is done").isEqualTo(RunStatus.RUNNING);
    }

    /**
     * The submitting node's clock is an hour ahead; the run must not wait for the leader's clock.
     */
    @Test
    void whatAPersonStartsMayStartAtOnceWhateverTheClockOfItsNodeSays() {
        Cluster cluster = new Cluster();
        cluster.does(herd("a", WIDE, null));
        cluster.does(node().joins(1));
        cluster.waits(run().since(NOW.plus(Duration.ofHours(1))));

        assertThat(cluster.leader.why("w").orElseThrow().cause()).isEqualTo(Cause.NONE);
        assertThat(cluster.status()).isEqualTo(RunStatus.RUNNING);
    }
}
