package io.runink.schedule;

import io.runink.api.plan.Usage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the runs to preempt so that a queued run fits: runs of borrowing herds if its herd is
 * within its guarantee, or backfill runs of its own herd. The youngest runs are chosen first, and
 * no run is preempted unnecessarily.
 */
final class Preemption {

    private final NodeTable nodes;
    private final Reservations kept;

    /** Runs already preempted by the same decision. */
    private final Set<String> stopped;

    private final RunClass those;
    private final boolean guaranteed;

    /**
     * The node on which to free capacity.
     *
     * @param runs the runs to preempt; empty if enough runs are already stopping
     */
    record Choice(int node, List<ActiveRun> runs) {

        private static final Comparator<Choice> ORDER =
                Comparator.<Choice>comparingInt(it -> it.runs.size())
                        .thenComparing(Comparator.<Choice>comparingLong(Choice::oldest).reversed())
                        .thenComparingInt(Choice::node);

        /** Returns the smallest token. Tokens increase with the time of placement. */
        private long oldest() {
            return runs.stream().mapToLong(it -> it.assignment().token()).min().orElse(0);
        }
    }

    private Preemption(NodeTable nodes, Reservations kept, Set<String> stopped, RunClass those) {
        this.nodes = nodes;
        this.kept = kept;
        this.stopped = stopped;
        this.those = those;
        this.guaranteed = those.herd().counts(those.room());
    }

    /** Returns whether runs of the class may preempt others at all. */
    static boolean allowed(RunClass those) {
        return !those.backfill()
                && (!those.herd().backfills().isEmpty() || those.herd().counts(those.room()));
    }

    /** Returns the best choice; null if no permitted preemption frees enough capacity. */
    static @Nullable Choice of(
            NodeTable nodes, Reservations kept, Set<String> stopped, RunClass those) {
        Preemption preemption = new Preemption(nodes, kept, stopped, those);
        Choice best = null;
        for (int node : preemption.candidates()) {
            Choice choice = preemption.on(node);
            if (choice != null && (best == null || Choice.ORDER.compare(choice, best) < 0)) {
                best = choice;
            }
        }
        return best;
    }

    private int[] candidates() {
        IntStream all =
                guaranteed
                        ? IntStream.range(0, nodes.size())
                        : those.herd().backfills().stream()
                                .mapToInt(ActiveRun::node)
                                .filter(it -> it != NodeTable.NOWHERE)
                                .distinct();
        return all.filter(kept::isOpen)
                .filter(it -> nodes.everFits(those, it) && !nodes.meets(those, it))
                .toArray();
    }

    private @Nullable Choice on(int node) {
        if (isEnough(node, List.of())) {
            return new Choice(node, List.of());
        }
        List<ActiveRun> youngest =
                nodes.working(node).stream()
                        .filter(it -> it.stoppable() && !stopped.contains(it.run()))
                        .sorted(
                                Comparator.<ActiveRun>comparingLong(it -> it.assignment().token())
                                        .reversed()
                                        .thenComparing(ActiveRun::run))
                        .toList();
        for (ActiveRun it : youngest) {
            if (yields(it, Usage.NONE) && isEnough(node, List.of(it))) {
                return new Choice(node, List.of(it));
            }
        }
        List<ActiveRun> chosen = new ArrayList<>();
        Map<HerdQueue, Usage> given = new HashMap<>();
        for (ActiveRun it : youngest) {
            Usage gone = given.getOrDefault(it.herd(), Usage.NONE);
            if (yields(it, gone)) {
                chosen.add(it);
                given.put(it.herd(), gone.plus(it.need()));
                if (isEnough(node, chosen)) {
                    return new Choice(node, needed(node, chosen));
                }
            }
        }
        return null;
    }

    /** Drops the runs that need not be preempted, sparing the longest-running ones first. */
    private List<ActiveRun> needed(int node, List<ActiveRun> chosen) {
        List<ActiveRun> needed = chosen;
        for (ActiveRun it : chosen.reversed()) {
            List<ActiveRun> others = new ArrayList<>(needed);
            others.remove(it);
            needed = isEnough(node, others) ? others : needed;
        }
        return needed;
    }

    private boolean yields(ActiveRun run, Usage gone) {
        return run.herd().equals(those.herd())
                ? run.backfill()
                : guaranteed && run.herd().borrows(gone);
    }

    /** Returns whether the run fits after the chosen runs and the stopping runs have ended. */
    private boolean isEnough(int node, List<ActiveRun> chosen) {
        long memory = nodes.memory(node);
        long cpu = nodes.cpu(node);
        Usage own = Usage.NONE;
        for (ActiveRun it : nodes.working(node)) {
            if (it.stopping() || chosen.contains(it)) {
                memory += it.need().memoryBytes();
                cpu += it.need().cpuMillis();
                own = it.herd().equals(those.herd()) ? own.plus(it.need()) : own;
            }
        }
        return memory >= those.room().memoryBytes()
                && cpu >= those.room().cpuMillis()
                && those.herd().fits(those.room(), own);
    }
}
