package io.runink.schedule;

import static io.runink.schedule.TestCluster.herd;
import static io.runink.schedule.TestCluster.node;
import static io.runink.schedule.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.run.QueueScheduler.Decision;
import io.runink.api.run.QueueScheduler.Stop;
import io.runink.api.run.QueuedRun;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Compares the runs stopped on small clusters with an exhaustive search. */
final class StopsTest {

    private static final int CASES = Boolean.getBoolean("runink.long") ? 100_000 : 2_000;
    private static final int NODES = 3;

    /** The slice counts of the runs on each node, and the node's capacity. */
    private final List<List<Integer>> sizes = new ArrayList<>();

    private final int[] room = new int[NODES];

    /** Fills the nodes with runs that borrow. */
    private TestCluster filled(SplittableRandom random) {
        TestCluster cluster = new TestCluster();
        cluster.put(herd("g", 99, 1, 99));
        cluster.put(herd("a", 99, 1, 0));
        cluster.put(herd("b", 99, 1, 0));
        sizes.clear();
        for (int n = 0; n < NODES; n++) {
            room[n] = 2 + random.nextInt(6);
            cluster.put(node("n" + n, room[n]));
            List<Integer> there = new ArrayList<>();
            int free = room[n];
            while (free > 0 && random.nextInt(8) > 0) {
                int size = 1 + random.nextInt(Math.min(3, free));
                String id = n + "-" + there.size();
                cluster.start(run(id, random.nextBoolean() ? "a" : "b", size), "n" + n);
                there.add(size);
                free -= size;
            }
            sizes.add(there);
        }
        return cluster;
    }

    private int free(int node) {
        return room[node] - sizes.get(node).stream().mapToInt(it -> it).sum();
    }

    /**
     * Returns the fewest runs to stop to free capacity on a node; more than exist if impossible.
     */
    private int fewest(int need) {
        int fewest = Integer.MAX_VALUE;
        for (int n = 0; n < NODES; n++) {
            List<Integer> there = sizes.get(n);
            for (int chosen = 0; chosen < 1 << there.size(); chosen++) {
                int sum = free(n);
                for (int i = 0; i < there.size(); i++) {
                    sum += (chosen >> i & 1) * there.get(i);
                }
                if (sum >= need) {
                    fewest = Math.min(fewest, Integer.bitCount(chosen));
                }
            }
        }
        return fewest;
    }

    private int size(Stop stop) {
        String[] place = stop.run().split("-", 2);
        return sizes.get(Integer.parseInt(place[0])).get(Integer.parseInt(place[1]));
    }

    @Test
    void nobodyIsStoppedInVainAndOneIsWhereOneWouldDo() {
        SplittableRandom random = new SplittableRandom(20_270_301);
        int one = 0;
        int several = 0;
        for (int i = 0; i < CASES; i++) {
            TestCluster cluster = filled(random);
            int need = 1 + random.nextInt(7);
            cluster.await(run("w", "g", need));
            Decision decision = cluster.decide();
            List<Stop> stops = decision.stops();
            int fewest = fewest(need);
            assertThat(decision.placements())
                    .extracting(QueuedRun::run)
                    .isEqualTo(fewest == 0 ? List.of("w") : List.of());
            if (fewest == 0 || fewest == Integer.MAX_VALUE) {
                assertThat(stops).as("case %d", i).isEmpty();
                continue;
            }
            assertThat(stops).as("case %d", i).isNotEmpty();
            int node = Integer.parseInt(stops.getFirst().node().substring(1));
            int freed = free(node) + stops.stream().mapToInt(this::size).sum();
            assertThat(freed).as("room in case %d", i).isGreaterThanOrEqualTo(need);
            assertThat(stops)
                    .as("none can be left out in case %d", i)
                    .allMatch(it -> it.node().equals("n" + node) && freed - size(it) < need);
            if (fewest == 1) {
                assertThat(stops).as("one is enough in case %d", i).hasSize(1);
                one++;
            } else {
                several++;
            }
        }
        assertThat(one).isPositive();
        assertThat(several).isPositive();
    }
}
