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
 * Room that is kept for runs, where it can be foreseen first. Meanwhile others may use it that end
 * in time, or leave enough of it.
 */
final class KeptRoom {

    /** Nodes that are compared for one run; which ones, its id decides. */
    private static final int NODES_MAX = 32;

    private final NodeTable nodes;
    private final long now;
    private final List<Slot> slots = new ArrayList<>();
    private final List<Reservation> told = new ArrayList<>();

    /** Those for which it is still open where. */
    private final List<RunClass> pending = new ArrayList<>();

    /** The nodes of the slots; null for none. */
    private @Nullable NodeSet closed;

    /** Room on a node: when it is free at the latest, and what is left beside the run. */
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

        /** The first to be free; where nobody can tell, the one that lacks least. */
        private static final Comparator<Slot> ORDER =
                Comparator.<Slot>comparingLong(it -> it.from)
                        .thenComparing(Comparator.<Slot>comparingDouble(Slot::left).reversed())
                        .thenComparingInt(it -> it.node);

        /** In standard slices; below 0 as long as something is lacking. */
        private double left() {
            return Math.min(
                    memory / (double) Resources.STANDARD.memoryBytes(),
                    cpu / (double) Resources.STANDARD.cpuMillis());
        }
    }

    KeptRoom(NodeTable nodes, Instant now) {
        this.nodes = nodes;
        this.now = now.toEpochMilli();
    }

    /** Nodes with such room; null for none. */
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
     * Keeps room for the next run of a class, which waits long. Where is decided only once somebody
     * would take a node that might be it: most who start do not, on a large cluster.
     */
    void keepSome(RunClass those) {
        GangSearch gang = GangSearch.of(nodes, those);
        if (gang == null) {
            pending.add(those);
            return;
        }
        // Those that wait longer choose first.
        keepAll();
        gang.ever(closed)
                .map(Gang.Layout::shares)
                .orElseGet(TreeMap::new)
                .forEach((node, share) ->
                        keep(those.turn().run(), foreseen(those, nodes.number(node), share)));
    }

    /** Decides where room is kept if that could be a node; false if it is decided already. */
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

    /** Decides where all of the room is kept. */
    void keepAll() {
        pending.forEach(this::keep);
        pending.clear();
    }

    /** The first of the nodes that are compared for a run. */
    private int start(RunClass those) {
        return Math.floorMod(those.turn().id().hashCode(), Math.max(1, nodes.size()));
    }

    /** The nodes that are compared for a run. */
    private IntStream candidates(RunClass those) {
        int from = start(those);
        return IntStream.range(0, nodes.size())
                .map(it -> (from + it) % nodes.size())
                .filter(it -> nodes.everFits(those, it))
                .limit(NODES_MAX);
    }

    /** Whether a node is one of them. Asked for each placement, so it makes no list. */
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

    /** Keeps the room of a node for a run. */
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
                        slot.from == Working.NEVER ? null : Instant.ofEpochMilli(slot.from)));
    }

    /** The quota of a herd is kept for a run. */
    void keepQuota(QueuedRun run) {
        told.add(new Reservation(run.run(), "", null));
    }

    /** When a node has that much room, if those at work take as long as they may. */
    private Slot foreseen(RunClass those, int node, Usage room) {
        long memory = nodes.memory(node) - room.memoryBytes();
        long cpu = nodes.cpu(node) - room.cpuMillis();
        if (memory >= 0 && cpu >= 0) {
            return new Slot(those, node, now, memory, cpu);
        }
        List<Working> working = new ArrayList<>(nodes.working(node));
        working.removeIf(it -> it.ends() == Working.NEVER);
        working.sort(Comparator.comparingLong(Working::ends).thenComparing(Working::run));
        long freeMemory = memory;
        long freeCpu = cpu;
        for (Working it : working) {
            freeMemory += it.need().memoryBytes();
            freeCpu += it.need().cpuMillis();
            if (freeMemory >= 0 && freeCpu >= 0) {
                return new Slot(those, node, Math.max(now, it.ends()), freeMemory, freeCpu);
            }
        }
        return new Slot(those, node, Working.NEVER, memory, cpu);
    }

    /**
     * A node with kept room that such a run may use; {@link NodeTable#NOWHERE} for none. What is
     * more urgent to a herd need not wait for what is less.
     */
    int lend(RunClass those) {
        long timeout = those.needs().timeoutMillis();
        for (Slot slot : slots) {
            boolean inTime =
                    timeout > 0 && slot.from != Working.NEVER && now + timeout <= slot.from;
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
