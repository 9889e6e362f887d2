package io.runink.schedule;

import io.runink.api.plan.Gang;
import io.runink.api.plan.Resources;
import io.runink.api.plan.Usage;
import io.runink.api.run.QueueScheduler.Reservation;
import io.runink.api.run.QueuedRun;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reserves capacity for runs on the nodes where it is expected to be free first. Meanwhile, other
 * runs may use it if they finish in time or leave enough of it.
 */
final class Reservations {

    /** The number of nodes compared for one run. The run's ID determines which ones. */
    private static final int NODES_MAX = 32;

    private final NodeTable nodes;
    private final long now;
    private final List<Slot> slots = new ArrayList<>();
    private final List<Reservation> told = new ArrayList<>();

    /** Classes whose reservation has not been assigned to a node yet. */
    private final List<RunClass> pending = new ArrayList<>();

    /** The nodes that have a reservation; null for none. */
    private @Nullable NodeSet closed;

    /** A reservation on a node: the latest time it becomes free, and the capacity left over. */
    private static final class Slot {
        private final RunClass owner;
        private final int node;
        private final long from;
        private long memory;
        private long cpu;

        private Slot(RunClass owner, int node, long from, long memory, long cpu) {
            this.owner = owner;
            this.node = node;
            this.from = from;
            this.memory = memory;
            this.cpu = cpu;
        }

        /** Earliest first; if the times are unknown, the smallest shortfall first. */
        private static final Comparator<Slot> ORDER =
                Comparator.<Slot>comparingLong(it -> it.from)
                        .thenComparing(Comparator.<Slot>comparingDouble(Slot::left).reversed())
                        .thenComparingInt(it -> it.node);

        /** Returns the leftover capacity in standard slices; negative if there is a shortfall. */
        private double left() {
            return Math.min(
                    memory / (double) Resources.STANDARD.memoryBytes(),
                    cpu / (double) Resources.STANDARD.cpuMillis());
        }
    }

    Reservations(NodeTable nodes, Instant now) {
        this.nodes = nodes;
        this.now = now.toEpochMilli();
    }

    /** Returns the nodes that have a reservation; null for none. */
    @Nullable NodeSet closed() {
        return closed;
    }

    boolean isOpen(int node) {
        return closed == null || !closed.has(node);
    }

    List<Reservation> told() {
        return told;
    }

    /**
     * Reserves capacity for the long-waiting next run of a class. The node is chosen lazily, when
     * another run would take a candidate node, which is rare on a large cluster.
     */
    void keepSome(RunClass those) {
        GangSearch gang = GangSearch.of(nodes, those);
        if (gang == null) {
            pending.add(those);
            return;
        }
        // Runs that have waited longer choose first.
        keepAll();
        gang.ever(closed)
                .map(Gang.Layout::shares)
                .orElseGet(TreeMap::new)
                .forEach((node, share) ->
                        keep(those.turn().run(), foreseen(those, nodes.number(node), share)));
    }

    /** Resolves pending reservations if the node is a candidate; returns whether it did. */
    boolean mayKeep(int node) {
        if (node != NodeTable.NOWHERE) {
            for (RunClass it : pending) {
                if (isCandidate(node, it)) {
                    keepAll();
                    return true;
                }
            }
        }
        return false;
    }

    /** Resolves all pending reservations. */
    void keepAll() {
        pending.forEach(this::keep);
        pending.clear();
    }

    /** Returns the first node of a run's candidate range. */
    private int start(RunClass those) {
        return Math.floorMod(those.turn().id().hashCode(), Math.max(1, nodes.size()));
    }

    /** Returns the candidate nodes for a run. */
    private IntStream candidates(RunClass those) {
        int from = start(those);
        return IntStream.range(0, nodes.size())
                .map(it -> (from + it) % nodes.size())
                .filter(it -> nodes.everFits(those, it))
                .limit(NODES_MAX);
    }

    /** Returns whether a node is a candidate. Called for each placement, so it builds no list. */
    private boolean isCandidate(int node, RunClass those) {
        if (!nodes.everFits(those, node)) {
            return false;
        }
        int left = NODES_MAX;
        for (int it = start(those); it != node && left > 0; it = (it + 1) % nodes.size()) {
            left -= nodes.everFits(those, it) ? 1 : 0;
        }
        return left > 0;
    }

    private void keep(RunClass those) {
        candidates(those)
                .filter(it -> isOpen(it) && !nodes.meets(those, it))
                .mapToObj(it -> foreseen(those, it, those.room()))
                .min(Slot.ORDER)
                .ifPresent(it -> keep(those.turn().run(), it));
    }

    /** Reserves capacity on the given node for a run. */
    void keep(RunClass those, QueuedRun run, int node) {
        keep(run, foreseen(those, node, those.room()));
    }

    private void keep(QueuedRun run, Slot slot) {
        if (closed == null) {
            closed = new NodeSet(nodes.size());
        }
        closed.put(slot.node, true);
        slots.add(slot);
        told.add(
                new Reservation(
                        run.run(),
                        nodes.state(slot.node).name(),
                        slot.from == ActiveRun.NEVER ? null : Instant.ofEpochMilli(slot.from)));
    }

    /** Records that a herd's quota is reserved for a run. */
    void keepQuota(QueuedRun run) {
        told.add(new Reservation(run.run(), "", null));
    }

    /** Predicts when a node has the capacity, assuming that its runs last until their timeouts. */
    private Slot foreseen(RunClass those, int node, Usage room) {
        long memory = nodes.memory(node) - room.memoryBytes();
        long cpu = nodes.cpu(node) - room.cpuMillis();
        if (memory >= 0 && cpu >= 0) {
            return new Slot(those, node, now, memory, cpu);
        }
        List<ActiveRun> working = new ArrayList<>(nodes.working(node));
        working.removeIf(it -> it.ends() == ActiveRun.NEVER);
        working.sort(Comparator.comparingLong(ActiveRun::ends).thenComparing(ActiveRun::run));
        long freeMemory = memory;
        long freeCpu = cpu;
        for (ActiveRun it : working) {
            freeMemory += it.need().memoryBytes();
            freeCpu += it.need().cpuMillis();
            if (freeMemory >= 0 && freeCpu >= 0) {
                return new Slot(those, node, Math.max(now, it.ends()), freeMemory, freeCpu);
            }
        }
        return new Slot(those, node, ActiveRun.NEVER, memory, cpu);
    }

    /**
     * Returns a reserved node that a run of the class may use, or {@link NodeTable#NOWHERE}. A run
     * need not wait for a lower-priority run of its own herd.
     */
    int lend(RunClass those) {
        long timeout = those.needs().timeoutMillis();
        for (Slot slot : slots) {
            boolean inTime =
                    timeout > 0 && slot.from != ActiveRun.NEVER && now + timeout <= slot.from;
            boolean beside =
                    slot.memory >= those.room().memoryBytes()
                            && slot.cpu >= those.room().cpuMillis();
            boolean urgent =
                    slot.owner.herd().equals(those.herd())
                            && those.needs().priority().compareTo(slot.owner.needs().priority())
                                    < 0;
            if ((inTime || beside || urgent) && nodes.fits(those, slot.node)) {
                if (!inTime) {
                    slot.memory -= those.room().memoryBytes();
                    slot.cpu -= those.room().cpuMillis();
                }
                return slot.node;
            }
        }
        return NodeTable.NOWHERE;
    }
}
