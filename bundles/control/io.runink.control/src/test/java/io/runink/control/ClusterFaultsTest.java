package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.herd.Herd;
import io.runink.api.node.NodeState;
import io.runink.api.node.NodeState.Status;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.run.WaitReason.Cause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests runs whose node fails, is partitioned, drains, or has a wrong clock. */
final class ClusterFaultsTest {

    private static final int SEEDS = Boolean.getBoolean("runink.long") ? 400 : 6;

    /** A temporary fault of a node. */
    private enum Fault {
        KILLED,
        FROZEN,
        CUT,
        DEAF,
        MUTE,
        DRAINED,
        FLAPPING
    }

    /** Returns a cluster in which the submitting node executes run {@code r} for the given time. */
    private static SimulatedCluster working(long seed, int seconds, String node) {
        SimulatedCluster cluster = new SimulatedCluster(seed, 4);
        cluster.least = seconds;
        cluster.spread = 1;
        cluster.run(new TestRun("r").asking(node).slices(2).since(cluster.now()));
        cluster.until(5, () -> cluster.begun.containsKey("r"));
        return cluster;
    }

    private static QueuedRun queued(SimulatedCluster cluster, String run) {
        return Objects.requireNonNull(cluster.barn.image().automation().queue().get(run));
    }

    private static Status status(SimulatedCluster cluster, String node) {
        return Objects.requireNonNull(cluster.barn.image().nodes().get(node)).status();
    }

    /** The replacement starts while the old attempt is still running, and writes the same file. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aNodeThatIsCutOffWorksOnAndPublishesNothing(long seed) {
        SimulatedCluster cluster = working(seed, 40, "n1");
        cluster.least = 5;
        cluster.spread = 60;
        SimulatedNode former = cluster.node(cluster.placed("r"));
        former.hears = false;
        former.heard = false;

        long anew =
                cluster.until(40, () -> !List.of("", former.name).contains(cluster.placed("r")));
        assertThat(anew).as("seconds until it is begun anew").isLessThanOrEqualTo(25);
        SimulatedNode next = cluster.node(cluster.placed("r"));
        cluster.until(2, () -> next.worksOn("r"));
        assertThat(former.worksOn("r")).as("both work on it").isTrue();

        cluster.seconds(30);
        cluster.mend();
        cluster.until(70, cluster::ended);
        cluster.seconds(60);

        assertThat(cluster.status("r")).isEqualTo(RunStatus.COMPLETED);
        assertThat(cluster.published("r")).as("attempts that published").hasSize(1);
        assertThat(cluster.staged).isEmpty();
        assertThat(cluster.begun).as("a node that returns starts nothing").containsEntry("r", 2);
        assertThat(status(cluster, former.name)).isEqualTo(Status.READY);
    }

    /** By the leader, by the next leader, and by the node itself once it is back. */
    @Test
    void oneDeathCostsOneAttemptHoweverManyNoticeIt() {
        SimulatedCluster cluster = working(1, 600, "n4");
        SimulatedNode node = cluster.node(cluster.placed("r"));
        NodeState dead = Objects.requireNonNull(cluster.barn.image().nodes().get(node.name));
        node.kill();
        cluster.until(30, () -> status(cluster, node.name) == Status.LOST);
        cluster.until(5, () -> !cluster.placed("r").isEmpty());
        int elections = cluster.elections;
        SimulatedNode leader = cluster.leading();
        leader.frozen = true;
        cluster.until(10, () -> cluster.elections > elections);
        leader.frozen = false;
        for (int i = 0; i < 3; i++) {
            cluster.submit(new BarnCommand.LoseNode(node.name, dead.life(), cluster.now()));
        }
        cluster.mend();
        cluster.seconds(30);

        Reach reach = Objects.requireNonNull(queued(cluster, "r").reach());
        assertThat(reach.lost()).isEqualTo(1);
        assertThat(queued(cluster, "r").attempt()).isEqualTo(1);
        assertThat(cluster.begun).containsEntry("r", 2);
    }

    @Test
    void aDrainedNodeHasItsTimeAndItsRunGoesOnElsewhere() {
        SimulatedCluster cluster = working(1, 600, "n4");
        String node = cluster.placed("r");
        cluster.submit(
                new BarnCommand.DrainNode(node, cluster.now(), cluster.now().plusSeconds(60)));
        cluster.seconds(58);
        assertThat(cluster.placed("r")).as("within its time").isEqualTo(node);
        cluster.least = 3;

        cluster.until(6, () -> !List.of("", node).contains(cluster.placed("r")));
        assertThat(queued(cluster, "r").attempt()).isEqualTo(1);
        assertThat(Objects.requireNonNull(queued(cluster, "r").reach()).lost()).isZero();
        cluster.until(10, cluster::ended);

        assertThat(cluster.published("r")).hasSize(1);
        cluster.submit(new BarnCommand.ResumeNode(node, cluster.now()));
        assertThat(status(cluster, node)).isEqualTo(Status.READY);
    }

    @Test
    void aRunThatFindsADiskFullIsTriedElsewhere() {
        SimulatedCluster cluster = working(1, 3, "n4");
        String node = cluster.placed("r");
        cluster.node(node).full = true;

        cluster.until(10, () -> cluster.status("r") == RunStatus.FAILED);
        cluster.until(20, () -> cluster.begun.containsKey("r+"));

        assertThat(cluster.placed("r+")).isNotEqualTo(node);
        cluster.until(10, cluster::ended);
        assertThat(cluster.status("r+")).isEqualTo(RunStatus.COMPLETED);
        assertThat(cluster.published("r")).isEmpty();
        assertThat(cluster.staged).isEmpty();
    }

    @Test
    void aNodeThatNoLongerSeesTheFolderGetsNoRunThatNeedsIt() {
        SimulatedCluster cluster = new SimulatedCluster(1, 4);
        for (SimulatedNode it : cluster.nodes.values()) {
            it.offer = new TestNode(it.name, 4).offer();
        }
        cluster.until(2, () -> seeing(cluster) == 0);
        cluster.run(new TestRun("r").since(cluster.now()));
        cluster.seconds(5);
        assertThat(cluster.leading().why("r").reason())
                .contains("node 'n1' cannot access '" + SimulatedCluster.SHARED + "'");

        SimulatedNode mounted = cluster.node("n4");
        mounted.offer = new TestNode("n4", 4).sees(SimulatedCluster.SHARED).offer();
        cluster.until(5, () -> cluster.placed("r").equals("n4"));
    }

    private static long seeing(SimulatedCluster cluster) {
        return cluster.barn.image().nodes().values().stream()
                .filter(it -> it.offer().storages().contains(SimulatedCluster.SHARED))
                .count();
    }

    /** First an arbitrary node's clock is off by an hour, then the leader's. */
    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void aWrongClockLosesNoNodeAndDelaysNoRun(int hours) {
        SimulatedCluster cluster = new SimulatedCluster(1, 4);
        cluster.spread = 5;
        List<SimulatedNode> wrong = new ArrayList<>();
        wrong.add(cluster.node(cluster.leading() == cluster.node("n1") ? "n2" : "n1"));
        wrong.add(cluster.leading());
        for (SimulatedNode it : wrong) {
            it.off = Duration.ofHours(hours);
            cluster.run(new TestRun("there" + it.name).since(cluster.now().plus(it.off)));
            cluster.run(new TestRun("elsewhere" + it.name).since(cluster.now()));
            cluster.second();
            assertThat(cluster.barn.image().waiting()).as("runs that wait").isEmpty();
            cluster.seconds(60);
            it.off = Duration.ZERO;
        }
        assertThat(cluster.barn.image().nodes().values())
                .allMatch(it -> it.status() == Status.READY);
        assertThat(cluster.begun.values()).containsOnly(1);
        assertThat(cluster.ended()).isTrue();
    }

    /** Quotas shrink below what is in use, and nodes drain while runs start. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void nothingIsStoppedByAQuotaAndWhatWaitsHasACause(long seed) {
        SimulatedCluster cluster = new SimulatedCluster(seed, 4);
        SplittableRandom random = new SplittableRandom(seed);
        int waits = 0;
        int over = 0;
        for (int i = 0; i < 150; i++) {
            cluster.run(new TestRun("r" + i).slices(1 + random.nextInt(3)).since(cluster.now()));
            if (random.nextInt(5) == 0) {
                List<?> before = cluster.barn.image().running();
                int slices = 1 + random.nextInt(30);
                cluster.submit(
                        new BarnCommand.PutHerd(
                                cluster.herd("a")
                                        .within(new Herd.Quota(slices, 200_000, 1L << 40))));
                assertThat(cluster.barn.image().running()).isEqualTo(before);
                over += before.size() > slices ? 1 : 0;
            }
            if (random.nextInt(10) == 0) {
                String node = cluster.any().name;
                cluster.submit(new BarnCommand.DrainNode(node, cluster.now(), cluster.now()));
            } else {
                cluster.submit(new BarnCommand.ResumeNode(cluster.any().name, cluster.now()));
            }
            cluster.leading().dispatch();
            List<QueuedRun> waiting = cluster.barn.image().waiting();
            if (!waiting.isEmpty()) {
                String run = waiting.get(random.nextInt(waiting.size())).run();
                assertThat(cluster.leading().why(run).cause()).isNotEqualTo(Cause.NONE);
                waits++;
            }
            cluster.seconds(random.nextInt(8));
        }
        assertThat(waits).as("runs that waited").isPositive();
        assertThat(over).as("quotas below what was in use").isPositive();
    }

    /** Injects all faults at random; once they stop, the runs must finish. */
    @Test
    void eachRunIsPublishedOnceWhateverHappens() {
        Map<Fault, Integer> happened = new EnumMap<>(Fault.class);
        int anew = 0;
        int fenced = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedCluster cluster = new SimulatedCluster(seed, 4);
            strikes(cluster, happened);
            cluster.mend();
            cluster.nodes
                    .keySet()
                    .forEach(it -> cluster.submit(new BarnCommand.ResumeNode(it, cluster.now())));
            cluster.until(900, cluster::ended);
            for (RunRecord run : cluster.barn.image().runs().values()) {
                boolean complete = run.status() == RunStatus.COMPLETED;
                assertThat(cluster.published(run.run()))
                        .as("run %s of seed %d, %s", run.run(), seed, run.report())
                        .hasSize(complete ? 1 : 0);
                assertThat(complete || lostTooOften(run)).isTrue();
            }
            anew += (int) cluster.begun.values().stream().filter(it -> it > 1).count();
            fenced += cluster.fenced;
        }
        assertThat(happened).containsOnlyKeys(Fault.values());
        assertThat(anew).as("runs that were begun anew").isPositive();
        assertThat(fenced).as("attempts that could not commit").isPositive();
    }

    private static boolean lostTooOften(RunRecord run) {
        return Objects.requireNonNull(run.report())
                .problems()
                .getFirst()
                .code()
                .equals("RNK-BARN-052");
    }

    private static void strikes(SimulatedCluster cluster, Map<Fault, Integer> happened) {
        Map<SimulatedNode, Long> until = new HashMap<>();
        Map<SimulatedNode, Fault> struck = new HashMap<>();
        for (int i = 0; i < 900; i++) {
            if (cluster.random.nextInt(6) == 0) {
                cluster.run(
                        new TestRun("r" + i)
                                .slices(1 + cluster.random.nextInt(2))
                                .since(cluster.now()));
            }
            SimulatedNode node = cluster.any();
            if (cluster.random.nextInt(15) == 0 && !struck.containsKey(node)) {
                Fault fault = Fault.values()[cluster.random.nextInt(Fault.values().length)];
                happened.merge(fault, 1, Integer::sum);
                struck.put(node, fault);
                until.put(node, cluster.seconds + 5 + cluster.random.nextInt(65));
                strike(cluster, node, fault, true);
            }
            for (SimulatedNode it : List.copyOf(struck.keySet())) {
                Fault fault = Objects.requireNonNull(struck.get(it));
                if (Objects.requireNonNull(until.get(it)) <= cluster.seconds) {
                    strike(cluster, it, fault, false);
                    struck.remove(it);
                } else if (fault == Fault.FLAPPING && cluster.seconds % 10 == 0) {
                    strike(cluster, it, fault, it.up);
                }
            }
            cluster.second();
        }
    }

    private static void strike(
            SimulatedCluster cluster, SimulatedNode node, Fault fault, boolean begins) {
        switch (fault) {
            case KILLED, FLAPPING -> {
                if (begins) {
                    node.kill();
                } else if (!node.up) {
                    node.start();
                }
            }
            case FROZEN -> node.frozen = begins;
            case CUT -> {
                node.hears = !begins;
                node.heard = !begins;
            }
            case DEAF -> node.hears = !begins;
            case MUTE -> node.heard = !begins;
            case DRAINED -> {
                if (!begins) {
                    cluster.submit(new BarnCommand.ResumeNode(node.name, cluster.now()));
                } else if (status(cluster, node.name) != Status.LOST) {
                    cluster.submit(
                            new BarnCommand.DrainNode(
                                    node.name, cluster.now(), cluster.now().plusSeconds(20)));
                }
            }
        }
    }
}
