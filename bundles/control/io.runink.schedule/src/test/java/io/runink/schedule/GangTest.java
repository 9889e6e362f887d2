package io.runink.schedule;

import static io.runink.schedule.TestCluster.NOW;
import static io.runink.schedule.TestCluster.herd;
import static io.runink.schedule.TestCluster.node;
import static io.runink.schedule.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Demands;
import io.runink.api.plan.Occupancy;
import io.runink.api.plan.Usage;
import io.runink.api.run.NodeFit;
import io.runink.api.run.Priority;
import io.runink.api.run.QueueScheduler.Decision;
import io.runink.api.run.QueueScheduler.Reservation;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.WaitReason;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs that fit on no single node start on several, with all their slices or none. */
final class GangTest {

    private final TestCluster cluster = new TestCluster();

    @BeforeEach
    void herds() {
        cluster.put(herd("a", 99, 1, 0));
    }

    /** Returns the run with all slices but the first two allowed on other nodes. */
    private static QueuedRun gang(QueuedRun run, String... storages) {
        TreeSet<String> portable =
                IntStream.range(2, run.assignment().plan().slices().size())
                        .mapToObj(it -> "s" + it)
                        .collect(Collectors.toCollection(TreeSet::new));
        return run.reaching(new Reach(new TreeSet<>(List.of(storages)), false, 0, portable));
    }

    private void nodes(int... slices) {
        for (int i = 0; i < slices.length; i++) {
            cluster.put(node("n" + (i + 1), slices[i]));
        }
    }

    /** Returns the number of slices per node of the one run that starts. */
    private Map<String, Long> slices() {
        List<QueuedRun> placed = cluster.decide().placements();
        assertThat(placed).hasSize(1);
        return placed.getFirst().assignment().shares().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().slices()));
    }

    private WaitReason why(QueuedRun run) {
        return Explanation.of(cluster.view(), cluster.now, run);
    }

    @Test
    void itTakesTheFewestNodes() {
        nodes(2, 4, 3, 2);
        cluster.await(gang(run("g", "a", 7)));

        assertThat(slices()).isEqualTo(Map.of("n2", 4L, "n3", 3L));
    }

    @Test
    void theNodeThatSeesItsFilesCoordinatesThoughOthersAreLarger() {
        nodes(2, 5);
        cluster.await(gang(run("g", "a", 5), NodeOffer.own("n1")));

        Assignment placed = cluster.decide().placements().getFirst().assignment();

        assertThat(placed.agent()).isEqualTo("n1");
        assertThat(placed.guests()).isEqualTo(Map.of("s2", "n2", "s3", "n2", "s4", "n2"));
    }

    @Test
    void aRunThatSomeNodeCouldHoldWaitsForItInPlaceOfSendingRows() {
        nodes(3, 3, 5);
        cluster.start(run("r", "a", 5), "n3");
        cluster.await(gang(run("g", "a", 5)));
        assertThat(cluster.decide().placements()).isEmpty();

        cluster.status("n3", NodeState.Status.LOST);
        assertThat(slices()).isEqualTo(Map.of("n1", 3L, "n2", 2L));
    }

    @Test
    void guestsGoOnlyWhereTheRunsLabelsAre() {
        cluster.put(node("n1", 3, "zone=eu"));
        cluster.put(node("n2", 4, "zone=us"));
        cluster.put(node("n3", 2, "zone=eu"));
        Demands eu = new Demands(List.of("zone=eu"), List.of());
        cluster.await(gang(run("g", "a", 5, eu, Priority.LIVE, NOW, null)));

        assertThat(slices()).isEqualTo(Map.of("n1", 3L, "n3", 2L));
    }

    /** Two that held half of the cluster each would deadlock. */
    @Test
    void ofTwoGangsOneStartsWholeAndTheOtherTakesNothing() {
        nodes(4, 4);
        cluster.await(gang(run("g1", "a", 6)));
        QueuedRun second = gang(run("g2", "a", 6));
        cluster.await(second);
        cluster.await(run("small", "a", 2));

        Decision decision = cluster.decide();
        assertThat(decision.placements()).extracting(QueuedRun::run).containsExactly("g1", "small");

        cluster.apply(decision);
        WaitReason reason = why(second);
        assertThat(reason.cause()).isEqualTo(WaitReason.Cause.NO_ROOM);
        assertThat(reason.text())
                .contains("must start on several nodes at once")
                .contains("it would start now if run 'g1' finished");
        cluster.end("g1");
        assertThat(slices()).isEqualTo(Map.of("n1", 4L, "n2", 2L));
    }

    @Test
    void itSaysWhichRunsOnSeveralNodesItWaitsFor() {
        nodes(4, 4);
        cluster.start(run("r1", "a", 2), "n1");
        cluster.start(run("r2", "a", 2), "n2");
        QueuedRun waiting = gang(run("g", "a", 7));
        cluster.await(waiting);

        assertThat(why(waiting).text()).contains("it would start now if runs 'r1', 'r2' finished");
    }

    @Test
    void itSaysWhichNodeItLacksForItsGuests() {
        nodes(4, 4);
        cluster.status("n2", NodeState.Status.LOST);
        QueuedRun waiting = gang(run("g", "a", 7));
        cluster.await(waiting);

        assertThat(why(waiting).cause()).isEqualTo(WaitReason.Cause.NO_NODE);
        assertThat(why(waiting).text())
                .endsWith("it would start now if node 'n2' rejoined the cluster");
    }

    @Test
    void roomIsKeptOnAllOfItsNodesOnceItHasWaitedLong() {
        nodes(4, 4);
        cluster.start(run("r1", "a", 2), "n1");
        cluster.await(
                gang(
                        run(
                                "g",
                                "a",
                                8,
                                Demands.NONE,
                                Priority.LIVE,
                                NOW.minus(FairShare.PATIENCE).minusSeconds(1),
                                null)));
        cluster.await(run("small", "a", 2));

        Decision decision = cluster.decide();

        assertThat(decision.placements()).isEmpty();
        assertThat(decision.reservations())
                .extracting(Reservation::node)
                .containsExactly("n1", "n2");
        cluster.end("r1");
        assertThat(slices()).isEqualTo(Map.of("n1", 4L, "n2", 4L));
    }

    @Test
    void underAnyLoadNoNodeIsOverbookedAndEveryGangStarts() {
        for (long seed = 0; seed < 100; seed++) {
            load(seed);
        }
    }

    /** A small run arrives each minute, and would starve gangs unless capacity were reserved. */
    private static void load(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TestCluster cluster = new TestCluster();
        cluster.put(herd("a", 99, 1, 0));
        int total = 0;
        for (int i = 0; i < 4; i++) {
            int slices = random.nextInt(3, 6);
            cluster.put(node("n" + i, slices));
            total += slices;
        }
        Set<String> gangs = Set.of("g1", "g2", "g3");
        SchedulerComponent following = new SchedulerComponent();
        for (int minute = 0; minute < 200; minute++) {
            cluster.now = NOW.plusSeconds(60L * minute);
            String id = gangs.contains("g" + minute) ? "g" + minute : "r" + minute;
            int slices = gangs.contains(id) ? random.nextInt(6, total + 1) : random.nextInt(1, 3);
            QueuedRun run = run(id, "a", slices, Demands.NONE, Priority.LIVE, cluster.now, null);
            cluster.await(gangs.contains(id) ? gang(run) : run);
            Decision decision = cluster.decide();
            assertThat(following.decide(cluster.view(), cluster.now))
                    .as("seed %d", seed)
                    .isEqualTo(decision);
            cluster.apply(decision);
            Occupancy used = Occupancy.of(cluster.running.values());
            for (NodeState node : cluster.nodes.values()) {
                assertThat(used.fits(Usage.NONE, NodeFit.capacity(node.offer())))
                        .as("seed %d", seed)
                        .isTrue();
            }
            List.copyOf(cluster.running.keySet()).stream()
                    .filter(_ -> random.nextInt(3) == 0)
                    .forEach(cluster::end);
        }
        assertThat(cluster.waiting.keySet()).as("seed %d", seed).noneMatch(gangs::contains);
    }
}
