package io.runink.schedule;

import static io.runink.schedule.TestCluster.NOW;
import static io.runink.schedule.TestCluster.herd;
import static io.runink.schedule.TestCluster.node;
import static io.runink.schedule.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Demands;
import io.runink.api.plan.Resources;
import io.runink.api.run.Priority;
import io.runink.api.run.QueueScheduler.Decision;
import io.runink.api.run.QueueScheduler.Reservation;
import io.runink.api.run.QueueScheduler.Stop;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests placement and preemption on several nodes. */
final class PlacementTest {

    private static final long GIB = 1L << 30;
    private static final Instant LONG_AGO = NOW.minus(FairShare.PATIENCE).minusSeconds(1);

    private final TestCluster cluster = new TestCluster();

    @BeforeEach
    void herds() {
        cluster.put(herd("a", 99, 1, 0));
        cluster.put(herd("b", 99, 1, 0));
    }

    private List<String> placed() {
        return cluster.decide().placements().stream()
                .map(it -> it.run() + " on " + it.assignment().agent())
                .toList();
    }

    private static QueuedRun timed(String id, int slices, Instant notBefore, Duration timeout) {
        return run(
                id,
                "a",
                slices,
                Demands.NONE,
                Priority.LIVE,
                notBefore,
                new Standing(null, timeout.toMillis()));
    }

    /** Ghodsi et al. 2011, section 4.1: 9 CPUs and 18 GB, tasks of 1 and 4, or of 3 and 1. */
    @Test
    void dominantSharesAreEqualAsInThePaper() {
        cluster.put(node("n", 36));
        cluster.put(new Herd("a", new TreeMap<>(), wide(), IsolationLevel.FULL, false));
        cluster.put(new Herd("b", new TreeMap<>(), wide(), IsolationLevel.FULL, false));
        NodeOffer offer = Objects.requireNonNull(cluster.nodes.get("n")).offer();
        cluster.put(
                new NodeState(
                        new NodeOffer(
                                "n",
                                18 * GIB,
                                9000,
                                offer.labels(),
                                offer.isolation(),
                                offer.plugins(),
                                offer.storages()),
                        1,
                        NodeState.Status.READY,
                        NOW));
        for (int i = 0; i < 9; i++) {
            cluster.await(task("a" + i, "a", new Resources(4 * GIB, 1000, 16)));
            cluster.await(task("b" + i, "b", new Resources(GIB, 3000, 16)));
        }

        assertThat(placed())
                .containsExactlyInAnyOrder("a0 on n", "a1 on n", "a2 on n", "b0 on n", "b1 on n");
    }

    private static Herd.Quota wide() {
        return new Herd.Quota(1000, 1_000_000, 1L << 50);
    }

    private static QueuedRun task(String id, String herd, Resources resources) {
        return run(
                id,
                TestCluster.plan(herd, List.of(TestCluster.slice(0, resources)), Demands.NONE),
                Priority.LIVE,
                NOW,
                null);
    }

    @Test
    void theFullestNodeThatFitsTakesARun() {
        cluster.put(node("n1", 8));
        cluster.put(node("n2", 8));
        cluster.put(node("n3", 8));
        cluster.start(run("r1", "a", 3), "n2");
        cluster.start(run("r2", "a", 6), "n3");
        cluster.await(run("w", "a", 3));

        assertThat(placed()).containsExactly("w on n2");
    }

    @Test
    void theNodeThatWasAskedComesFirst() {
        cluster.put(node("n1", 8));
        cluster.put(node("n2", 8));
        cluster.start(run("r1", "a", 3), "n2");
        cluster.await(run("w", "a", 3).placedOn("n1"));
        assertThat(placed()).containsExactly("w on n1");

        cluster.start(run("r2", "a", 6), "n1");
        assertThat(placed()).containsExactly("w on n2");
    }

    /** The node's server may be in a crash loop. */
    @Test
    void whoLostANodeAsksTheSameOneLast() {
        cluster.put(node("n1", 4));
        cluster.put(node("n2", 4));
        cluster.await(
                run("w", "a", 3).placedOn("n1").reaching(new Reach(new TreeSet<>(), false, 1)));
        assertThat(placed()).containsExactly("w on n2");

        cluster.start(run("r1", "a", 3), "n2");
        assertThat(placed()).containsExactly("w on n1");
    }

    @Test
    void labelsAreObeyedAndRunsKeptApart() {
        cluster.put(node("n1", 8, "zone=us"));
        cluster.put(node("n2", 8, "zone=eu"));
        cluster.put(node("n3", 8, "zone=eu"));
        Demands demands = new Demands(List.of("zone=eu"), List.of("db"));
        for (String id : List.of("r1", "r2", "r3")) {
            cluster.await(run(id, "a", 1, demands, Priority.LIVE, NOW, null));
        }
        cluster.await(run("other", "b", 1, demands, Priority.LIVE, NOW, null));

        assertThat(placed())
                .as("names are those of a herd")
                .containsExactlyInAnyOrder("r1 on n2", "r2 on n3", "other on n2");
    }

    /** A run is not spread: no node ever holds a part of one. */
    @Test
    void aRunThatFitsNoNodeWholeWaits() {
        cluster.put(node("n1", 2));
        cluster.put(node("n2", 2));
        cluster.await(run("w", "a", 3));
        assertThat(placed()).isEmpty();
    }

    @Test
    void whoMustStartSoonerGoesFirst() {
        cluster.put(node("n1", 1));
        cluster.await(run("old", "a", 1, Demands.NONE, Priority.LIVE, NOW.minusSeconds(300), null));
        cluster.await(
                run(
                        "due",
                        "a",
                        1,
                        Demands.NONE,
                        Priority.LIVE,
                        NOW,
                        new Standing(NOW.plusSeconds(60), 0)));
        assertThat(placed()).containsExactly("due on n1");
    }

    @Test
    void runsThatWereQueuedTogetherGoByTheirWholeIds() {
        String prefix = "0123456789abcdefghijklmn";
        List<String> ids =
                List.of(
                        "0",
                        "01234567",
                        "012345678",
                        "0123456789abcdefg",
                        prefix,
                        prefix + "a",
                        prefix + "b",
                        "1");
        cluster.put(node("n1", ids.size()));
        ids.reversed()
                .forEach(id ->
                        cluster.await(run(id, "a", 1, Demands.NONE, Priority.LIVE, NOW, null)));
        assertThat(cluster.decide().placements()).extracting(QueuedRun::run).isEqualTo(ids);
    }

    @Test
    void keptRoomIsLentToWhoEndsInTime() {
        cluster.put(node("n1", 4));
        cluster.start(timed("r1", 2, NOW, Duration.ofMinutes(30)), "n1");
        cluster.await(run("large", "a", 4, Demands.NONE, Priority.LIVE, LONG_AGO, null));
        cluster.await(timed("long", 1, NOW, Duration.ofMinutes(31)));
        cluster.await(run("endless", "a", 1, Demands.NONE, Priority.LIVE, NOW, null));
        cluster.await(timed("short", 1, NOW, Duration.ofMinutes(30)));

        Decision decision = cluster.decide();
        assertThat(decision.placements()).extracting(QueuedRun::run).containsExactly("short");
        assertThat(decision.reservations())
                .containsExactly(new Reservation("large", "n1", NOW.plus(Duration.ofMinutes(30))));
    }

    /** One slice is free outside the reservation, and the backfill's herd goes first. */
    @Test
    void aBackfillThatMayNotStartTakesNoKeptRoomFromALiveRun() {
        cluster.put(node("n1", 6));
        cluster.start(timed("r1", 3, NOW, Duration.ofMinutes(30)), "n1");
        cluster.start(run("p1", "b", 1, Demands.NONE, Priority.BACKFILL, NOW, null), "n1");
        cluster.await(run("large", "a", 4, Demands.NONE, Priority.LIVE, LONG_AGO, null));
        cluster.await(run("p2", "b", 1, Demands.NONE, Priority.BACKFILL, NOW, null));
        cluster.await(run("live", "a", 1, Demands.NONE, Priority.LIVE, NOW, null));

        assertThat(placed()).containsExactly("live on n1");
    }

    @Test
    void roomIsKeptWhereItIsFreeFirst() {
        cluster.put(node("n1", 4));
        cluster.put(node("n2", 4));
        cluster.start(timed("r1", 1, NOW, Duration.ofMinutes(30)), "n1");
        cluster.start(timed("r2", 2, NOW, Duration.ofMinutes(20)), "n2");
        cluster.await(run("large", "a", 4, Demands.NONE, Priority.LIVE, LONG_AGO, null));
        cluster.await(run("small", "a", 1));

        Decision decision = cluster.decide();
        assertThat(decision.reservations()).extracting(Reservation::node).containsExactly("n2");
        assertThat(decision.placements())
                .extracting(it -> it.assignment().agent())
                .containsExactly("n1");
    }

    @Test
    void aGuaranteeIsGivenBackByTheYoungestWhoBorrows() {
        cluster.put(node("n1", 4));
        cluster.put(herd("a", 9, 1, 2));
        cluster.start(run("old", "b", 2), "n1");
        cluster.start(run("young", "b", 2), "n1");
        cluster.await(run("w", "a", 2));
        cluster.await(run("x", "b", 1));

        Decision decision = cluster.decide();
        assertThat(decision.placements()).isEmpty();
        assertThat(decision.stops()).containsExactly(new Stop("young", "w", "n1"));

        cluster.apply(decision);
        assertThat(cluster.decide().stops()).as("while it is being stopped").isEmpty();
        cluster.stopped();
        assertThat(placed())
                .as("the room is that of whom it was made for")
                .containsExactly("w on n1");
    }

    @Test
    void whoAsksForMoreThanItsGuaranteeStopsNobody() {
        cluster.put(node("n1", 4));
        cluster.put(herd("a", 9, 1, 1));
        cluster.start(run("r1", "b", 4), "n1");
        cluster.await(run("w", "a", 2));
        assertThat(cluster.decide().stops()).isEmpty();
    }

    @Test
    void oneIsStoppedWhereOneWouldDo() {
        cluster.put(node("n1", 4));
        cluster.put(herd("a", 9, 1, 2));
        cluster.start(run("large", "b", 2), "n1");
        cluster.start(run("small", "b", 1), "n1");
        cluster.start(run("smaller", "b", 1), "n1");
        cluster.await(run("w", "a", 2));
        assertThat(cluster.decide().stops()).extracting(Stop::run).containsExactly("large");
    }

    @Test
    void aLiveRunStopsABackfillOfItsHerdAndNoOther() {
        cluster.put(node("n1", 2));
        cluster.start(run("past", "b", 2, Demands.NONE, Priority.BACKFILL, NOW, null), "n1");
        cluster.await(run("w", "a", 2));
        assertThat(cluster.decide().stops()).isEmpty();

        cluster.await(run("live", "b", 2));
        assertThat(cluster.decide().stops()).containsExactly(new Stop("past", "live", "n1"));
    }

    /** The Barn would not stop this run, so proposing it would block other candidates. */
    @Test
    void whoHasEffectsOutsideIsNotStopped() {
        cluster.put(node("n1", 4));
        cluster.put(herd("a", 9, 1, 2));
        cluster.start(run("inside", "b", 2), "n1");
        cluster.start(run("outside", "b", 2).reaching(new Reach(new TreeSet<>(), true)), "n1");
        cluster.await(run("w", "a", 2));

        assertThat(cluster.decide().stops()).extracting(Stop::run).containsExactly("inside");
    }

    @Test
    void whoWasStoppedTwiceWorksOn() {
        cluster.put(node("n1", 2));
        cluster.put(herd("a", 9, 1, 2));
        QueuedRun victim = run("r1", "b", 2);
        cluster.start(TestCluster.with(victim, Standing.NONE.stopped()), "n1");
        cluster.await(run("w", "a", 2));
        assertThat(cluster.decide().stops()).hasSize(1);

        cluster.end("r1");
        cluster.start(TestCluster.with(victim, Standing.NONE.stopped().stopped()), "n1");
        assertThat(cluster.decide().stops()).isEmpty();
    }

    /** With equal sizes, first fit is as good as an exhaustive search. */
    @Test
    void threeNodesAndSixRunsAreFilledAsWellAsTryingAllWays() {
        SplittableRandom random = new SplittableRandom(11);
        for (int i = 0; i < 300; i++) {
            TestCluster small = new TestCluster();
            int size = 1 + random.nextInt(3);
            int quota = 1 + random.nextInt(14);
            small.put(herd("a", quota, 1, 0));
            int[] room = new int[3];
            for (int n = 0; n < room.length; n++) {
                room[n] = 1 + random.nextInt(6);
                small.put(node("n" + n, room[n]));
            }
            for (int r = 0; r < 6; r++) {
                small.await(run("r" + r, "a", size));
            }
            assertThat(small.decide().placements()).hasSize(most(room, size, quota, 6));
        }
    }

    /** Returns the maximum number of runs that can be placed, by exhaustive search. */
    private static int most(int[] room, int size, int quota, int runs) {
        int best = 0;
        for (int n = 0; runs > 0 && size <= quota && n < room.length; n++) {
            if (room[n] >= size) {
                room[n] -= size;
                best = Math.max(best, 1 + most(room, size, quota - size, runs - 1));
                room[n] += size;
            }
        }
        return best;
    }

    /** Reusing the index of the previous request must not affect the result. */
    @Test
    void anAnswerDoesNotDependOnThoseBefore() {
        cluster.put(node("n1", 2));
        cluster.await(run("w", "a", 3));
        SchedulerComponent one = new SchedulerComponent();
        QueuedRun run = Objects.requireNonNull(cluster.waiting.get("w"));
        String first = one.why(cluster.view(), NOW, run).text();
        one.decide(cluster.view(), NOW);
        assertThat(one.why(cluster.view(), NOW, run).text())
                .isEqualTo(first)
                .isEqualTo(new SchedulerComponent().why(cluster.view(), NOW, run).text());
    }
}
