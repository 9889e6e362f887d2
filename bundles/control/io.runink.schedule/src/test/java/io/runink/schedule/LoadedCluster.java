package io.runink.schedule;

import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Demands;
import io.runink.api.run.Priority;
import io.runink.api.run.QueueScheduler.Decision;
import io.runink.api.run.QueuedRun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A discrete-event simulation of a cluster in which every herd always has more work than capacity.
 */
final class LoadedCluster {

    /** The number of waiting runs per herd at any time. */
    private static final int BACKLOG = 12;

    private final SplittableRandom random;
    private final ClusterIndex index;
    private final Map<String, Integer> weights;
    private final PriorityQueue<End> ends =
            new PriorityQueue<>(Comparator.comparing(End::at).thenComparing(it -> it.run().run()));
    private final Map<String, Double> used = new HashMap<>();
    private Instant now = TestCluster.NOW;
    private int runs;

    private record End(Instant at, Instant started, ActiveRun run) {}

    LoadedCluster(long seed, int nodes, int slices, Map<String, Integer> weights) {
        this.random = new SplittableRandom(seed);
        this.weights = new TreeMap<>(weights);
        List<NodeState> all = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            all.add(TestCluster.node("n" + i, slices));
        }
        this.index = new ClusterIndex(all);
        weights.forEach((name, weight) -> index.put(TestCluster.herd(name, 100_000, weight, 0)));
        for (String herd : this.weights.keySet()) {
            for (int i = 0; i < BACKLOG; i++) {
                more(herd);
            }
        }
    }

    private void more(String herd) {
        runs++;
        index.await(
                TestCluster.run(
                        "r" + runs,
                        herd,
                        1 + random.nextInt(2),
                        Demands.NONE,
                        Priority.LIVE,
                        now,
                        null),
                List.of());
    }

    /** Starts measuring the usage of the herds. */
    void measures() {
        used.clear();
    }

    /** Returns the slice-seconds by herd. */
    Map<String, Double> used() {
        return used;
    }

    void runs(Duration time) {
        Instant until = now.plus(time);
        while (now.isBefore(until)) {
            Decision decision = SchedulingRound.decide(index, now);
            decision.placements().forEach(this::start);
            Instant next = Objects.requireNonNull(ends.peek()).at();
            double seconds = Duration.between(now, next).toMillis() / 1000.0;
            for (ActiveRun it : index.working()) {
                used.merge(it.herd().name(), it.need().slices() * seconds, Double::sum);
            }
            now = next;
            end(Objects.requireNonNull(ends.poll()));
        }
    }

    private void start(QueuedRun run) {
        index.leave(Objects.requireNonNull(index.waiting(run.run())));
        Assignment placed = run.assignment();
        index.start(placed, run, false);
        ends.add(
                new End(
                        now.plusSeconds(1800 + random.nextInt(9000)),
                        now,
                        Objects.requireNonNull(index.working(run.run()))));
        more(placed.plan().herd());
    }

    private void end(End end) {
        index.end(end.run());
        end.run()
                .herd()
                .past()
                .add(
                        end.run().need().slices(),
                        end.started().toEpochMilli(),
                        end.at().toEpochMilli());
    }
}
