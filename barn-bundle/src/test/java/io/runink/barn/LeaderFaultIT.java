package io.runink.barn;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.barn.state.testing.Samples;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeatedly injects faults into the leader of three nodes while clients write and read on all
 * nodes, and checks that the history is linearizable. By default it injects three faults once each.
 * With {@code -Plong} it sends SIGKILL fifty times, then injects fifty faults that the seed selects
 * from those available on this machine.
 */
final class LeaderFaultIT {

    private static final boolean LONG = Boolean.getBoolean("runink.long");
    private static final int ROUNDS = 50;

    /** Without a pause, the clients would use all CPU time and starve the build. */
    private static final Duration THINKING = LONG ? Duration.ZERO : Duration.ofMillis(10);

    private static final long SEED = Long.getLong("barn.seed", 20261217);

    /** A fault of the leader. */
    private enum Fault {
        /** SIGKILL. */
        KILLED,
        /** The leader resumes and still considers itself the leader. */
        PAUSED,
        /** The leader can neither send nor receive. */
        CUT_OFF,
        /** Every write to a file fails, as on a full disk. */
        FULL,
        /** Every file sync fails. */
        UNSYNCED,
        /** The leader receives messages, but its own messages are lost. */
        UNHEARD,
        /** The leader is partitioned from one node; the third node reaches both. */
        APART;

        /** Returns whether the other nodes need a new leader. */
        boolean deposes() {
            return this != APART;
        }

        boolean possible(boolean network) {
            return switch (this) {
                case CUT_OFF, UNHEARD, APART -> network;
                case UNSYNCED -> NodeProcess.traces();
                case KILLED, PAUSED, FULL -> true;
            };
        }
    }

    private final NodeProcess[] nodes = new NodeProcess[3];
    private final Map<Fault, List<Long>> recoveries = new EnumMap<>(Fault.class);

    @TempDir Path home;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void noFaultOfALeaderLosesAWriteOrShowsAnOldOne() throws Exception {
        System.out.println("seed " + SEED);
        Optional<TestNetwork> network = TestNetwork.of(nodes.length);
        try {
            TestCluster cluster = TestCluster.of(home, Samples.farm(), nodes.length, network);
            for (int i = 0; i < nodes.length; i++) {
                nodes[i] = cluster.start(i + 1);
            }
            for (NodeProcess node : nodes) {
                node.awaitReady();
            }
            try (Clients clients = new Clients(nodes, THINKING, SEED)) {
                for (Fault fault : faults(network.isPresent())) {
                    suffer(fault, cluster, network, clients);
                }
                System.out.println("| leader | times | ms to the next write, p50 | p99 |");
                recoveries.forEach(LeaderFaultIT::print);
                assertThat(clients.written()).isGreaterThan(100);
                clients.judge();
            }
        } finally {
            for (NodeProcess node : nodes) {
                if (node != null) {
                    node.close();
                }
            }
            if (network.isPresent()) {
                network.get().close();
            }
        }
    }

    private static List<Fault> faults(boolean network) {
        List<Fault> possible =
                Stream.of(Fault.values()).filter(it -> it.possible(network)).toList();
        if (!LONG) {
            return possible.stream().filter(it -> it.compareTo(Fault.CUT_OFF) <= 0).toList();
        }
        List<Fault> faults = new ArrayList<>(Collections.nCopies(ROUNDS, Fault.KILLED));
        new Random(SEED)
                .ints(ROUNDS, 0, possible.size())
                .forEach(drawn -> faults.add(possible.get(drawn)));
        return List.copyOf(faults);
    }

    private void suffer(
            Fault fault, TestCluster cluster, Optional<TestNetwork> network, Clients clients)
            throws Exception {
        int leader = leader(-1);
        List<int[]> cuts = cuts(fault, leader);
        long millis =
                clients.recovery(() -> {
                    switch (fault) {
                        case KILLED -> nodes[leader].kill();
                        case PAUSED -> nodes[leader].pause();
                        case FULL -> nodes[leader].fillDisk();
                        case UNSYNCED -> nodes[leader].failSyncs();
                        case CUT_OFF, UNHEARD, APART -> {
                            for (int[] cut : cuts) {
                                network.orElseThrow().cut(cut[0], cut[1]);
                            }
                        }
                    }
                });
        recoveries.computeIfAbsent(fault, _ -> new ArrayList<>()).add(millis);
        if (fault.deposes()) {
            // The test proves nothing unless the leader was replaced.
            leader(leader);
        }
        switch (fault) {
            case KILLED, FULL, UNSYNCED -> {
                nodes[leader].kill();
                nodes[leader] = cluster.start(leader + 1);
                nodes[leader].awaitReady();
            }
            case PAUSED -> nodes[leader].resume();
            case CUT_OFF, UNHEARD, APART -> {
                for (int[] cut : cuts) {
                    network.orElseThrow().mend(cut[0], cut[1]);
                }
            }
        }
    }

    private List<int[]> cuts(Fault fault, int leader) {
        int other = (leader + 1) % nodes.length;
        int third = (leader + 2) % nodes.length;
        return switch (fault) {
            case KILLED, PAUSED, FULL, UNSYNCED -> List.of();
            case CUT_OFF ->
                    List.of(
                            cut(leader, other),
                            cut(leader, third),
                            cut(other, leader),
                            cut(third, leader));
            case UNHEARD -> List.of(cut(leader, other), cut(leader, third));
            case APART -> List.of(cut(leader, other), cut(other, leader));
        };
    }

    /** Converts two indexes into {@link #nodes} to the network's node numbers. */
    private static int[] cut(int from, int to) {
        return new int[] {from + 1, to + 1};
    }

    /**
     * Returns the index of a leader other than the former one, which must first learn that it was
     * deposed.
     */
    private int leader(int former) throws InterruptedException {
        for (int i = 0; i < 600; i++) {
            int[] leaders =
                    IntStream.range(0, nodes.length)
                            .filter(at -> at != former && nodes[at].leads())
                            .toArray();
            if (leaders.length == 1) {
                return leaders[0];
            }
            Thread.sleep(20);
        }
        throw new AssertionError("no node leads");
    }

    private static void print(Fault fault, List<Long> millis) {
        List<Long> sorted = millis.stream().sorted().toList();
        System.out.printf(
                "| %s | %d | %d | %d |%n",
                fault.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                sorted.size(),
                sorted.get((sorted.size() - 1) / 2),
                sorted.get((int) Math.ceil(0.99 * sorted.size()) - 1));
    }
}
