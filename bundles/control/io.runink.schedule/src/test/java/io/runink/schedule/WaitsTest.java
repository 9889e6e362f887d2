package io.runink.schedule;

import static io.runink.schedule.TestCluster.NOW;
import static io.runink.schedule.TestCluster.SLICE;
import static io.runink.schedule.TestCluster.herd;
import static io.runink.schedule.TestCluster.node;
import static io.runink.schedule.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Demands;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.Standing;
import io.runink.api.run.WaitReason;
import io.runink.api.run.WaitReason.Cause;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests every reason for a run to wait: the cause is reported, and removing only that cause starts
 * the run.
 */
final class WaitsTest {

    /**
     * A case in which run {@code w} of herd {@code a} waits on a cluster of one node, {@code n1},
     * with capacity for four slices.
     *
     * @param cause the cause of the wait
     * @param reason a fragment of the explanation
     * @param change a fragment of the suggested remedy; empty if there is none
     * @param removal the action that removes the cause
     */
    private record Wait(
            String name,
            Consumer<TestCluster> cause,
            Cause expected,
            String reason,
            String change,
            Consumer<TestCluster> removal) {}

    private static final Instant LONG_AGO = NOW.minus(FairShare.PATIENCE).minusSeconds(1);

    private static QueuedRun waits(int slices) {
        return run("w", "a", slices);
    }

    private static QueuedRun demanding(Demands demands) {
        return run("w", "a", 1, demands, Priority.LIVE, NOW, null);
    }

    private static QueuedRun later(int attempt) {
        return new QueuedRun(
                waits(1).assignment(),
                Priority.LIVE,
                NOW.plusSeconds(60),
                null,
                attempt,
                attempt == 1 ? "" : "w0",
                "",
                "",
                "",
                TestCluster.ANYWHERE,
                null);
    }

    private static void passes(TestCluster cluster) {
        cluster.now = NOW.plusSeconds(60);
    }

    private static void offers(
            TestCluster cluster, SortedSet<IsolationLevel> levels, String... plugins) {
        NodeOffer offer = node("n1", 4).offer();
        cluster.put(
                new NodeState(
                        new NodeOffer(
                                "n1",
                                offer.memoryBytes(),
                                offer.cpuMillis(),
                                new TreeMap<>(),
                                levels,
                                new TreeSet<>(List.of(plugins)),
                                new TreeSet<>()),
                        1,
                        NodeState.Status.READY,
                        NOW));
    }

    private static void quota(TestCluster cluster, int slices, int cpuMillis, long memory) {
        cluster.put(
                Objects.requireNonNull(cluster.herds.get("a"))
                        .within(new Herd.Quota(slices, cpuMillis, memory)));
    }

    private static Stream<Wait> ofItsOwn() {
        return Stream.of(
                new Wait(
                        "its moment has not come",
                        it -> it.await(later(1)),
                        Cause.TOO_EARLY,
                        "it cannot start before 2027-03-01T12:01:00Z",
                        "it would start then",
                        WaitsTest::passes),
                new Wait(
                        "the pause before its next attempt",
                        it -> it.await(later(2)),
                        Cause.TOO_EARLY,
                        "attempt 2 (a retry of run 'w0')",
                        "it would start then",
                        WaitsTest::passes),
                new Wait(
                        "its herd is not registered",
                        it -> it.herds.clear(),
                        Cause.QUOTA,
                        "not registered",
                        "",
                        it -> it.put(herd("a", 9, 1, 0))),
                new Wait(
                        "slices of the quota are in use",
                        it -> {
                            quota(it, 2, 100_000, 1L << 40);
                            it.start(run("r1", "a", 2), "n1");
                        },
                        Cause.QUOTA,
                        "is using 2 slices",
                        "with a quota of 3 slices",
                        it -> quota(it, 3, 100_000, 1L << 40)),
                new Wait(
                        "memory of the quota is in use",
                        it -> {
                            quota(it, 99, 100_000, 2 * SLICE);
                            it.start(run("r1", "a", 2), "n1");
                        },
                        Cause.QUOTA,
                        "512 MiB",
                        "768 MiB",
                        it -> it.end("r1")),
                new Wait(
                        "the quota is smaller than the run",
                        it -> {
                            it.await(waits(3));
                            quota(it, 99, 4000, 1L << 40);
                        },
                        Cause.QUOTA,
                        "this run needs 3 slices, 6 cores",
                        "with a quota of 99 slices, 6 cores",
                        it -> quota(it, 99, 6000, 1L << 40)));
    }

    private static SortedSet<String> micromamba() {
        return new TreeSet<>(List.of(NodeOffer.tool("micromamba")));
    }

    private static NodeState withMicromamba(NodeState node) {
        NodeOffer it = node.offer();
        NodeOffer offer =
                new NodeOffer(
                        it.name(),
                        it.memoryBytes(),
                        it.cpuMillis(),
                        it.labels(),
                        it.isolation(),
                        it.plugins(),
                        micromamba());
        return new NodeState(offer, node.life(), node.status(), TestCluster.NOW);
    }

    private static Stream<Wait> ofNodes() {
        return Stream.of(
                new Wait(
                        "no node has its label",
                        it -> it.await(demanding(new Demands(List.of("zone=eu"), List.of()))),
                        Cause.NO_NODE,
                        "node 'n1' lacks the label 'zone=eu'",
                        "if node 'n1' had the label 'zone=eu'",
                        it -> it.put(node("n1", 4, "zone=eu"))),
                new Wait(
                        "no node has its plug-in",
                        it -> it.locks.put("w", List.of("csv 1.0 00ff")),
                        Cause.NO_NODE,
                        "node 'n1' lacks the plugin 'csv 1.0'",
                        "if node 'n1' had the plugins",
                        it ->
                                offers(
                                        it,
                                        new TreeSet<>(List.of(IsolationLevel.FULL)),
                                        "csv 1.0 00ff")),
                new Wait(
                        "no node isolates so well",
                        it -> offers(it, new TreeSet<>(List.of(IsolationLevel.PROCESS))),
                        Cause.NO_NODE,
                        "node 'n1' does not support isolation level 'full'",
                        "if node 'n1' supported isolation level 'full'",
                        it -> offers(it, new TreeSet<>(List.of(IsolationLevel.FULL)))),
                new Wait(
                        "no node sees its files",
                        it ->
                                it.await(
                                        waits(1).reaching(
                                                        new Reach(
                                                                new TreeSet<>(List.of("node n2")),
                                                                false))),
                        Cause.NO_NODE,
                        "node 'n1' cannot access 'node n2'",
                        "if node 'n1' had access to the run's files",
                        it -> it.put(node("n2", 1))),
                new Wait(
                        "no node can build its runtime",
                        it -> it.await(waits(1).reaching(new Reach(micromamba(), false))),
                        Cause.NO_NODE,
                        "node 'n1' lacks the tool micromamba",
                        "if node 'n1' had the tool micromamba",
                        it -> it.put(withMicromamba(node("n2", 1)))),
                new Wait(
                        "it is larger than any node",
                        it -> it.await(waits(5)),
                        Cause.NO_NODE,
                        "needs 10 cores and 1280 MiB: node 'n1' has 8 cores",
                        "if node 'n1' had 10 cores",
                        it -> it.put(node("n2", 5))),
                new Wait(
                        "the node is drained",
                        it -> it.status("n1", NodeState.Status.DRAINING),
                        Cause.NO_NODE,
                        "node 'n1' is drained",
                        "if node 'n1' accepted runs again ('runi nodes resume n1')",
                        it -> it.status("n1", NodeState.Status.READY)),
                new Wait(
                        "the node is lost",
                        it -> it.status("n1", NodeState.Status.LOST),
                        Cause.NO_NODE,
                        "node 'n1' is lost",
                        "if node 'n1' rejoined the cluster",
                        it -> it.status("n1", NodeState.Status.READY)),
                new Wait(
                        "there is no node",
                        it -> it.nodes.clear(),
                        Cause.NO_NODE,
                        "there are no nodes",
                        "",
                        it -> it.put(node("n1", 1))));
    }

    private static Stream<Wait> ofOthers() {
        Demands apart = new Demands(List.of(), List.of("db"));
        return Stream.of(
                new Wait(
                        "the nodes are full",
                        it -> {
                            it.await(waits(3));
                            it.start(run("r1", "b", 1), "n1");
                            it.start(run("r2", "b", 2), "n1");
                        },
                        Cause.NO_ROOM,
                        "of which 6 cores and 768 MiB are in use",
                        "if run 'r2' finished",
                        it -> it.end("r2")),
                new Wait(
                        "one that must be apart is on the only node",
                        it -> {
                            it.await(demanding(apart));
                            it.start(run("r1", "a", 1, apart, Priority.LIVE, NOW, null), "n1");
                        },
                        Cause.APART,
                        "must not share a node with other runs that specify 'db'",
                        "if run 'r1' finished",
                        it -> it.put(node("n2", 1))),
                new Wait(
                        "a more urgent one goes first",
                        it -> {
                            it.await(waits(3));
                            it.await(run("u", "a", 2, Demands.NONE, Priority.URGENT, NOW, null));
                        },
                        Cause.ORDER,
                        "run 'u' is ahead in the queue: it has a higher priority",
                        "without run 'u'",
                        it -> it.waiting.remove("u")),
                new Wait(
                        "a herd that has less goes first",
                        it -> {
                            it.start(run("r1", "a", 1), "n1");
                            it.await(waits(2));
                            it.await(run("x", "b", 2));
                        },
                        Cause.ORDER,
                        "run 'x' is ahead in the queue: herd 'b' has lower current and recent usage than herd 'a'",
                        "without run 'x'",
                        it -> it.put(node("n2", 2))),
                new Wait(
                        "room is kept for one that waits longer",
                        it -> {
                            it.start(run("r1", "b", 1), "n1");
                            it.await(run("p", "a", 4, Demands.NONE, Priority.LIVE, LONG_AGO, null));
                        },
                        Cause.RESERVED,
                        "reserved for run 'p'",
                        "without that run",
                        it -> it.waiting.remove("p")),
                new Wait(
                        "the quota is kept for one that waits longer",
                        it -> {
                            quota(it, 3, 100_000, 1L << 40);
                            it.start(run("r1", "a", 1), "n1");
                            it.await(run("p", "a", 3, Demands.NONE, Priority.LIVE, LONG_AGO, null));
                        },
                        Cause.RESERVED,
                        "reserved for run 'p'",
                        "without that run",
                        it -> it.waiting.remove("p")),
                new Wait(
                        "room was made for another",
                        it -> {
                            it.start(run("r1", "b", 3), "n1");
                            it.stopping.add("r1");
                            it.await(
                                    TestCluster.with(run("x", "b", 4), Standing.NONE.roomOn("n1")));
                        },
                        Cause.RESERVED,
                        "reserved for run 'x', for which other runs were preempted",
                        "without that run",
                        it -> it.waiting.remove("x")),
                new Wait(
                        "backfills leave room for a live run",
                        it -> {
                            it.start(backfill("r1", 2), "n1");
                            it.await(backfill("w", 2));
                        },
                        Cause.ORDER,
                        "leave capacity for one more run",
                        "if run 'r1' finished",
                        it -> it.end("r1")));
    }

    private static QueuedRun backfill(String id, int slices) {
        return run(id, "a", slices, Demands.NONE, Priority.BACKFILL, NOW, null);
    }

    @TestFactory
    Stream<DynamicTest> whoWaitsIsToldWhyAndStartsOnceThatIsGone() {
        return Stream.of(ofItsOwn(), ofNodes(), ofOthers())
                .flatMap(it -> it)
                .map(it -> DynamicTest.dynamicTest(it.name(), () -> holds(it)));
    }

    private static void holds(Wait wait) {
        TestCluster cluster = new TestCluster();
        cluster.put(node("n1", 4));
        cluster.put(herd("a", 9, 1, 0));
        cluster.put(herd("b", 9, 1, 0));
        cluster.await(waits(1));
        wait.cause().accept(cluster);

        QueuedRun run = Objects.requireNonNull(cluster.waiting.get("w"));
        WaitReason why = Explanation.of(cluster.view(), cluster.now, run);
        assertThat(why.cause()).as(why.text()).isEqualTo(wait.expected());
        assertThat(why.reason()).contains(wait.reason());
        if (wait.change().isEmpty()) {
            assertThat(why.change()).isEmpty();
        } else {
            assertThat(why.change()).contains(wait.change());
        }
        assertThat(started(cluster)).as("while the cause is there").doesNotContain("w");

        wait.removal().accept(cluster);
        assertThat(started(cluster)).as("once it is gone").contains("w");
        assertThat(Explanation.of(cluster.view(), cluster.now, run).cause()).isEqualTo(Cause.NONE);
    }

    private static List<String> started(TestCluster cluster) {
        return cluster.decide().placements().stream().map(QueuedRun::run).toList();
    }
}
