package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Trigger;
import io.runink.api.herd.Herd;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeState;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunStatus;
import io.runink.api.run.Standing;
import io.runink.barn.state.testing.Samples;
import io.runink.control.backfill.BackfillRuns;
import io.runink.trigger.TriggersComponent;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests two nodes that decide concurrently, and a node that crashes between two commands. */
final class LeaderFaultsTest {

    private static final int MOMENTS = 100;

    /** A node with access to the workspace manages the deployment while its owner, n1, is lost. */
    private static BarnCommand deploys(SimulatedCluster cluster) {
        return new BarnCommand.PutDeployment(
                Samples.deployment("a", "d", new Trigger("every 2m", Trigger.UTC, Duration.ZERO)),
                cluster.now());
    }

    /** Returns the runs by scheduled time. */
    private static Map<String, Set<String>> runs(SimulatedCluster cluster) {
        Map<String, Set<String>> runs = new HashMap<>();
        cluster.holds =
                image -> {
                    List<QueuedRun> open = List.copyOf(image.automation().queue().values());
                    assertThat(open).as("runs at a time").hasSizeLessThanOrEqualTo(1);
                    open.forEach(it ->
                            runs.computeIfAbsent(it.moment(), _ -> new TreeSet<>()).add(it.run()));
                };
        return runs;
    }

    /**
     * A node crashes at each scheduled time: the deployment's node before or after it opens the
     * run, or the leader before or after it places the run.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aHundredDeathsAtDueMomentsLeaveOneRunForEach(long seed) {
        SimulatedCluster cluster = new SimulatedCluster(seed, 4);
        cluster.spread = 5;
        Map<String, Set<String>> runs = runs(cluster);
        cluster.submit(deploys(cluster));
        cluster.nodes.values().forEach(SimulatedNode::automates);
        int[] deaths = new int[1];
        for (int i = 0; i < MOMENTS; i++) {
            cluster.until(121, () -> cluster.seconds % 120 == 119);
            SimulatedNode victim =
                    cluster.random.nextBoolean() ? cluster.leading() : cluster.node("n1");
            Runnable death =
                    () -> {
                        victim.kill();
                        deaths[0]++;
                    };
            if (cluster.random.nextBoolean()) {
                victim.before = death;
            } else {
                victim.after = death;
            }
            cluster.seconds(20 + cluster.random.nextInt(40));
            victim.before = null;
            victim.after = null;
            cluster.mend();
        }
        cluster.seconds(60);

        assertThat(deaths[0]).as("deaths").isGreaterThan(MOMENTS * 3 / 4);
        assertThat(runs).hasSize(MOMENTS);
        assertThat(runs.values()).allMatch(it -> it.size() == 1);
        assertThat(cluster.ended()).isTrue();
    }

    /** Returns how often a node tried to start a run automatically. */
    private static long starts(SimulatedCluster cluster) {
        return cluster.barn.submitted().stream()
                .filter(it ->
                        it instanceof BarnCommand.Fire fire
                                ? fire.run() != null
                                : it instanceof BarnCommand.Fill fill && fill.run() != null)
                .count();
    }

    /** The owning node is declared lost just before it starts the run that is due. */
    @Test
    void twoNodesThatStartTheSameMomentStartOneRun() {
        SimulatedCluster cluster = new SimulatedCluster(1, 4);
        Map<String, Set<String>> runs = runs(cluster);
        cluster.submit(deploys(cluster));
        SimulatedNode own = cluster.node("n1");
        SimulatedNode other = cluster.node("n2");
        own.automates();
        cluster.until(121, () -> cluster.seconds % 120 == 119);
        own.before =
                () -> {
                    NodeState known =
                            Objects.requireNonNull(cluster.barn.image().nodes().get("n1"));
                    cluster.submit(new BarnCommand.LoseNode("n1", known.life(), cluster.now()));
                    cluster.due(other, cluster::now).look();
                };
        cluster.second();

        assertThat(starts(cluster)).as("starts").isEqualTo(2);
        assertThat(runs.values()).singleElement().satisfies(it -> assertThat(it).hasSize(1));
    }

    /** Whenever one node starts a partition, the other one does too. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void twoNodesThatFillPartitionsKeepToWhatMayRunTogether(long seed) {
        int together = 3;
        int days = 40;
        SimulatedCluster cluster = new SimulatedCluster(seed, 4);
        cluster.spread = 3;
        Deployment daily = Samples.daily("a", "d");
        cluster.submit(new BarnCommand.PutDeployment(daily, cluster.now()));
        PartitionKey last = new PartitionKey("2025-12-31");
        cluster.submit(
                new BarnCommand.OpenBackfill(
                        new Backfill(
                                "b1",
                                daily,
                                last.plus(1 - days),
                                last,
                                together,
                                false,
                                cluster.now())));
        Map<String, Integer> started = new HashMap<>();
        Set<String> seen = new HashSet<>();
        cluster.holds =
                image -> {
                    List<QueuedRun> open = image.automation().open(backfill(image));
                    assertThat(open).hasSizeLessThanOrEqualTo(together);
                    open.stream()
                            .filter(it -> seen.add(it.run()))
                            .forEach(it -> started.merge(it.moment(), 1, Integer::sum));
                };
        SimulatedNode own = cluster.node("n1");
        BackfillRuns one = filling(cluster, own);
        BackfillRuns other = filling(cluster, own);
        while (!backfill(cluster.barn.image()).decided()) {
            own.before = other::look;
            one.look();
            cluster.second();
        }
        cluster.until(60, cluster::ended);

        assertThat(starts(cluster)).as("starts of the same partition").isGreaterThan(days + 9);
        assertThat(started).hasSize(days);
        assertThat(started.values()).containsOnly(1);
    }

    private static Backfill backfill(BarnImage image) {
        return Objects.requireNonNull(image.automation().backfills().get("b1"));
    }

    private static BackfillRuns filling(SimulatedCluster cluster, SimulatedNode node) {
        return new BackfillRuns(
                node,
                new TriggersComponent().partitions(),
                (backfill, _, partition, run, _) ->
                        new TestRun(run)
                                .in(SimulatedCluster.SHARED)
                                .filling(partition.text(), backfill.id())
                                .queued(),
                cluster::now,
                cluster.random);
    }

    /** Each run needs more than half of the only eligible node, and two leaders place them. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void twoLargeRunsThatTwoLeadersPlaceRunOneAfterTheOther(long seed) {
        SimulatedCluster cluster = new SimulatedCluster(seed, 4);
        cluster.spread = 3;
        SimulatedNode node = cluster.node("n5");
        node.offer = new TestNode("n5", 6).sees(SimulatedCluster.SHARED).offer();
        cluster.until(3, () -> offer(cluster, "n5").equals(node.offer));
        for (int i = 0; i < 10; i++) {
            cluster.run(new TestRun("r" + i).slices(5).since(cluster.now()));
        }
        SimulatedNode leader = cluster.leading();
        SimulatedNode former = cluster.node(leader.name.equals("n1") ? "n2" : "n1");
        int refused = cluster.refused;
        for (int i = 0; i < 120 && !cluster.ended(); i++) {
            leader.before =
                    () -> {
                        former.leads = true;
                        former.dispatch();
                    };
            cluster.second();
        }

        assertThat(cluster.refused).as("placements that came second").isGreaterThan(refused);
        assertThat(cluster.ended()).isTrue();
        assertThat(cluster.begun).hasSize(10);
        assertThat(cluster.begun.values()).containsOnly(1);
    }

    private static NodeOffer offer(SimulatedCluster cluster, String node) {
        return Objects.requireNonNull(cluster.barn.image().nodes().get(node)).offer();
    }

    /** A herd reclaims its guarantee, and live runs reclaim capacity from backfills. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void roomGoesToTheRunForWhichOthersWereStopped(long seed) {
        SimulatedCluster cluster = new SimulatedCluster(seed, 4);
        cluster.least = 20;
        cluster.spread = 200;
        cluster.submit(new BarnCommand.PutHerd(WhyTest.wide("g", new Herd.Guarantee(8, 0, 0))));
        Random random = cluster.random;
        Map<String, Integer> most = new HashMap<>();
        cluster.holds =
                image ->
                        image.automation()
                                .queue()
                                .values()
                                .forEach(it ->
                                        most.merge(
                                                it.run(), Standing.of(it).preempted(), Math::max));
        int stops = 0;
        int read = 0;
        for (int i = 0; i < 600; i++) {
            if (random.nextInt(3) == 0) {
                cluster.run(
                        new TestRun("r" + i)
                                .of(List.of("a", "b", "g").get(random.nextInt(3)))
                                .slices(1 + random.nextInt(3))
                                .urgency(random.nextBoolean() ? Priority.BACKFILL : Priority.LIVE)
                                .since(cluster.now()));
            }
            cluster.second();
            List<BarnCommand> submitted = cluster.barn.submitted();
            Set<String> favoured = new TreeSet<>();
            for (; read < submitted.size(); read++) {
                if (submitted.get(read) instanceof BarnCommand.RequeueRun stop
                        && stop.beneficiary() != null) {
                    favoured.add(stop.beneficiary());
                    stops++;
                }
            }
            if (!favoured.isEmpty()) {
                cluster.leading().dispatch();
                assertThat(favoured)
                        .as("seed %d, second %d", seed, i)
                        .allMatch(it -> cluster.status(it) != RunStatus.PENDING);
            }
        }
        assertThat(stops).as("runs that were stopped").isGreaterThan(5);
        assertThat(most.values()).allMatch(it -> it <= 2);
    }
}
