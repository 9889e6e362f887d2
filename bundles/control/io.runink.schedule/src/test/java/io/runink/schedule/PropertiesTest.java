package io.runink.schedule;

import static io.runink.schedule.TestCluster.NOW;
import static io.runink.schedule.TestCluster.herd;
import static io.runink.schedule.TestCluster.node;
import static io.runink.schedule.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.herd.Herd;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Demands;
import io.runink.api.plan.Occupancy;
import io.runink.api.plan.Usage;
import io.runink.api.run.NodeFit;
import io.runink.api.run.Priority;
import io.runink.api.run.QueueScheduler.Decision;
import io.runink.api.run.QueueScheduler.Reservation;
import io.runink.api.run.QueueScheduler.View;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests properties that hold for every decision, whatever happens in a cluster. */
final class PropertiesTest {

    private static final boolean LONG = Boolean.getBoolean("runink.long");

    /** Each step grows the queue and slows the next, so more seeds are better than more steps. */
    private static final int STEPS = LONG ? 2_500 : 600;

    /** The limit on consecutive decisions without new input; more would be a livelock. */
    private static final int FOLLOWING_MAX = 3;

    private final TestCluster cluster = new TestCluster();
    private final SchedulerComponent follower = new SchedulerComponent();
    private final Map<String, Integer> stops = new HashMap<>();
    private int started;
    private int kept;
    private int followed;

    static LongStream seeds() {
        return LongStream.concat(
                LongStream.of(1, 7, 42, 20_270_301), LongStream.range(100, LONG ? 116 : 100));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void holdWhateverHappens(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (String name : List.of("a", "b", "c")) {
            cluster.put(herd(name, 6 + random.nextInt(20), 1 + random.nextInt(3), 0));
        }
        cluster.put(herd("g", 16, 1, 8));
        for (int i = 0; i < 5; i++) {
            cluster.put(node("n" + i, 3 + random.nextInt(6), "zone=" + (i % 2 == 0 ? "eu" : "us")));
        }
        for (int i = 0; i < STEPS; i++) {
            happens(random, i);
            View view = cluster.view();
            Decision decision = FairShare.decide(view, cluster.now);
            assertThat(follower.decide(view, cluster.now))
                    .as("step %d: an index that follows decides as one that is new", i)
                    .isEqualTo(decision);
            assertThat(FairShare.decide(shuffled(view, seed + i), cluster.now))
                    .as("step %d: the order of what is listed does not matter", i)
                    .isEqualTo(decision);
            noRoomIsLeftForWhoWaits(settle(decision, i));
            if (random.nextInt(3) == 0) {
                cluster.stopped();
            }
        }
        assertThat(stops.values()).as("seed %d", seed).isNotEmpty().allMatch(it -> it <= 2);
        assertThat(started).isGreaterThan(STEPS / 5);
        assertThat(kept).isPositive();
        assertThat(followed).as("decisions that left something to do").isLessThan(STEPS / 100);
    }

    /**
     * Applies decisions until none is left. Preemption may leave work for the next decision: a stop
     * determines when capacity becomes free, and a run can be stopped only after it is placed.
     */
    private Decision settle(Decision first, int step) {
        Decision decision = first;
        for (int i = 0; i <= FOLLOWING_MAX; i++) {
            eachPlacementPassesTheBarnsCheck(cluster.view(), decision);
            cluster.apply(decision);
            decision.stops().forEach(it -> stops.merge(it.run(), 1, Integer::sum));
            started += decision.placements().size();
            kept += decision.reservations().size();
            Decision next = cluster.decide();
            if (next.placements().isEmpty()) {
                return next;
            }
            followed++;
            decision = next;
        }
        throw new AssertionError("step " + step + ": decisions do not come to rest");
    }

    private void happens(SplittableRandom random, int step) {
        cluster.now = cluster.now.plusSeconds(random.nextInt(60));
        List<String> running = new ArrayList<>(cluster.running.keySet());
        running.removeAll(cluster.stopping);
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> {
                if (!running.isEmpty()) {
                    cluster.end(running.get(random.nextInt(running.size())));
                }
            }
            case 3 ->
                    cluster.status(
                            "n" + random.nextInt(5),
                            random.nextInt(3) == 0
                                    ? NodeState.Status.DRAINING
                                    : NodeState.Status.READY);
            case 4 -> cluster.put(herd("a", 6 + random.nextInt(20), 1 + random.nextInt(3), 0));
            case 5 -> {
                if (!cluster.waiting.isEmpty()) {
                    cluster.waiting.remove(cluster.waiting.keySet().iterator().next());
                }
            }
            default -> cluster.await(any(random, "r" + step));
        }
    }

    private QueuedRun any(SplittableRandom random, String id) {
        return run(
                id,
                List.of("a", "b", "c", "g").get(random.nextInt(4)),
                1 + random.nextInt(5),
                new Demands(
                        random.nextInt(4) == 0 ? List.of("zone=eu") : List.of(),
                        random.nextInt(8) == 0 ? List.of("db") : List.of()),
                List.of(Priority.URGENT, Priority.LIVE, Priority.BACKFILL).get(random.nextInt(3)),
                cluster.now.plusSeconds(random.nextInt(90) - 60),
                random.nextBoolean()
                        ? null
                        : new Standing(
                                random.nextBoolean() ? null : cluster.now.plusSeconds(3600),
                                60_000L * random.nextInt(30)));
    }

    private static View shuffled(View view, long seed) {
        Random random = new Random(seed);
        List<NodeState> nodes = new ArrayList<>(view.nodes());
        List<Assignment> running = new ArrayList<>(view.running());
        List<QueuedRun> waiting = new ArrayList<>(view.waiting());
        Collections.shuffle(nodes, random);
        Collections.shuffle(running, random);
        Collections.shuffle(waiting, random);
        return new View(
                nodes,
                view.herds(),
                running,
                waiting,
                view.past(),
                view.queue(),
                view.locks(),
                view.stopping());
    }

    /** Ensures that the Barn never rejects a proposal, which would then be repeated in vain. */
    private void eachPlacementPassesTheBarnsCheck(View view, Decision decision) {
        Occupancy used = Occupancy.of(view.running());
        for (QueuedRun run : decision.placements()) {
            Assignment placed = run.assignment();
            NodeState node = Objects.requireNonNull(cluster.nodes.get(placed.agent()));
            assertThat(NodeFit.refuses(run, List.of(), node, used)).isEmpty();
            assertThat(used.fits(Usage.of(placed.plan()), herdOf(run))).isTrue();
            used = used.plus(placed);
        }
    }

    private Herd herdOf(QueuedRun run) {
        return Objects.requireNonNull(cluster.herds.get(run.assignment().plan().herd()));
    }

    /** Capacity is idle only if no waiting run may use it: it is reserved, or for live runs. */
    private void noRoomIsLeftForWhoWaits(Decision decision) {
        Occupancy used = Occupancy.of(cluster.running.values());
        List<String> closed = decision.reservations().stream().map(Reservation::node).toList();
        for (QueuedRun run : cluster.waiting.values()) {
            if (run.notBefore().isAfter(cluster.now)
                    || run.priority() == Priority.BACKFILL
                    || closed.contains("")
                    || !used.fits(Usage.of(run.assignment().plan()), herdOf(run))) {
                continue;
            }
            assertThat(cluster.nodes.values())
                    .filteredOn(it -> !closed.contains(it.name()))
                    .allMatch(it -> NodeFit.refuses(run, List.of(), it, used).isPresent());
        }
    }

    /** Ten half-lives of full load; then a day is measured. */
    @ParameterizedTest
    @ValueSource(longs = {3, 20_270_301})
    void sharesFollowTheWeights(long seed) {
        Map<String, Integer> weights = Map.of("a", 1, "b", 2, "c", 4);
        LoadedCluster load = new LoadedCluster(seed, 8, 14, weights);
        load.runs(Duration.ofDays(10));
        load.measures();
        load.runs(Duration.ofDays(2));

        double all = load.used().values().stream().mapToDouble(it -> it).sum();
        weights.forEach((herd, weight) ->
                assertThat(load.used().getOrDefault(herd, 0.0) / all / (weight / 7.0))
                        .as("herd '%s' by its weight", herd)
                        .isBetween(0.95, 1.05));
    }

    /** Small runs of other herds are always waiting, and finish on time. */
    @ParameterizedTest
    @ValueSource(longs = {1, 7, 42})
    void whoFitsAnEmptyNodeStartsInBoundedTime(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int longest = 1200;
        cluster.put(herd("a", 99, 1, 0));
        cluster.put(herd("b", 99, 1, 0));
        for (int i = 0; i < 4; i++) {
            cluster.put(node("n" + i, 8));
        }
        cluster.nodes.keySet().forEach(it -> cluster.start(run("first on " + it, "b", 1), it));
        cluster.await(run("large", "a", 8));
        Map<String, Long> ends = new HashMap<>();
        cluster.running.keySet().forEach(it -> ends.put(it, (long) longest));
        for (int i = 0; cluster.waiting.containsKey("large"); i++) {
            long second = 15L * i;
            cluster.now = NOW.plusSeconds(second);
            ends.entrySet()
                    .removeIf(it -> {
                        if (it.getValue() <= second) {
                            cluster.end(it.getKey());
                        }
                        return it.getValue() <= second;
                    });
            for (int j = 0; j < 3; j++) {
                int timeout = 60 + random.nextInt(longest - 60);
                cluster.await(
                        run(
                                "s" + i + "-" + j,
                                "b",
                                1 + random.nextInt(3),
                                Demands.NONE,
                                Priority.LIVE,
                                cluster.now,
                                new Standing(null, timeout * 1000L)));
            }
            Decision decision = cluster.decide();
            cluster.apply(decision);
            for (QueuedRun it : decision.placements()) {
                long timeout = Standing.of(it).timeoutMillis() / 1000;
                ends.put(it.run(), second + (timeout == 0 ? 1 : 1 + random.nextLong(timeout)));
            }
            assertThat(cluster.now)
                    .isBefore(NOW.plus(FairShare.PATIENCE).plusSeconds(longest + 30));
        }
        assertThat(cluster.now).as("others came first").isAfter(NOW.plus(FairShare.PATIENCE));
    }

    /** Live runs start immediately although thousands of backfill partitions are waiting. */
    @ParameterizedTest
    @ValueSource(longs = {1, 7})
    void backfillsDoNotDelayLiveRuns(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        cluster.put(herd("a", 99, 1, 0));
        cluster.put(node("n1", 4));
        cluster.put(node("n2", 4));
        for (int i = 0; i < 2_000; i++) {
            cluster.await(run("p" + i, "a", 1, Demands.NONE, Priority.BACKFILL, NOW, null));
        }
        int delayed = 0;
        for (int i = 0; i < 200; i++) {
            cluster.now = cluster.now.plusSeconds(10);
            String live = "live" + i;
            cluster.await(run(live, "a", 1, Demands.NONE, Priority.LIVE, cluster.now, null));
            cluster.apply(cluster.decide());
            delayed += cluster.waiting.containsKey(live) ? 1 : 0;
            assertThat(cluster.queue.values())
                    .as("a backfill is at work too")
                    .anyMatch(it -> it.priority() == Priority.BACKFILL);
            cluster.stopped();
            List<String> running = List.copyOf(cluster.running.keySet());
            running.stream()
                    .filter(it -> it.startsWith("live") || random.nextInt(4) == 0)
                    .forEach(cluster::end);
        }
        assertThat(delayed).isZero();
    }
}
