package io.runink.schedule;

import io.runink.api.plan.Usage;
import io.runink.api.run.QueueScheduler.Decision;
import io.runink.api.run.QueueScheduler.Reservation;
import io.runink.api.run.QueueScheduler.Stop;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One scheduling decision. Each selected run takes its capacity in the index, so that later turns
 * see it. The capacity is returned at the end, since only the Barn places runs.
 */
final class SchedulingRound {

    /** The limit on concurrent reservations for long-waiting runs, and on preempting runs. */
    private static final int FAVOURED_MAX = 8;

    private final ClusterIndex index;
    private final NodeTable nodes;
    private final Instant now;

    /** Runs that have been ready since before this time count as long-waiting. */
    private final Instant patience;

    private final List<QueuedRun> placements = new ArrayList<>();
    private final List<ActiveRun> taken = new ArrayList<>();

    /** Runs that were placed ahead of their turn. */
    private final Set<String> decided = new HashSet<>();

    /** Runs for which others are being preempted. */
    private final Set<String> favoured = new HashSet<>();

    private final List<RunClass> contenders = new ArrayList<>();
    private final List<HerdQueue> keepers = new ArrayList<>();
    private final List<Stop> stops = new ArrayList<>();
    private final Set<String> stopped = new HashSet<>();
    private Reservations kept;

    /** The reservations of the last pass that had contenders. */
    private List<Reservation> told = List.of();

    private boolean backfilling;

    private SchedulingRound(ClusterIndex index, Instant now) {
        this.index = index;
        this.nodes = index.nodes();
        this.now = now;
        this.patience = now.minus(FairShare.PATIENCE);
        this.kept = new Reservations(nodes, now);
        this.backfilling = index.backfilling();
    }

    static Decision decide(ClusterIndex index, Instant now) {
        index.due(now);
        SchedulingRound round = new SchedulingRound(index, now);
        try {
            index.classes().forEach(it -> it.next = it.first());
            while (round.pass()) {
                // The placements may have changed which runs need reservations.
            }
            return round.decision();
        } finally {
            round.taken.reversed().forEach(index::end);
            round.keepers.forEach(HerdQueue::keepNothing);
        }
    }

    /**
     * Lets all classes compete. Returns whether another pass is needed, so that the next decision
     * has nothing to do other than what follows from preempting the runs placed now.
     */
    private boolean pass() {
        int before = placements.size();
        keepers.forEach(HerdQueue::keepNothing);
        keepers.clear();
        stops.clear();
        stopped.clear();
        favoured.clear();
        contenders.clear();
        kept = new Reservations(nodes, now);
        favour();
        gather();
        while (turn()) {
            // Each turn places a run or removes a contender.
        }
        return placements.size() > before && !kept.told().isEmpty();
    }

    /** Gives capacity freed by preemption to the run that it was freed for. */
    private void favour() {
        for (ClusterIndex.Waiting waiting : index.favoured()) {
            QueuedRun run = waiting.run();
            int node = nodes.number(Standing.of(run).room());
            RunClass those = waiting.those();
            if (those == null
                    || node == NodeTable.NOWHERE
                    || !nodes.everFits(those, node)
                    || placements.stream().anyMatch(it -> it.run().equals(run.run()))) {
                continue;
            }
            if (nodes.fits(those, node) && those.herd().fits(those)) {
                decided.add(run.run());
                place(those, on(node, run));
            } else if (nodes.working(node).stream().anyMatch(ActiveRun::stopping)) {
                favoured.add(run.run());
                kept.keep(those, run, node);
            }
        }
    }

    /** Finds the classes that can start or preempt, and reserves capacity for long-waiting runs. */
    private void gather() {
        for (RunClass it : index.classes()) {
            it.next = undecided(it.next);
            it.starts = it.next != null && mayStart(it);
            if (it.starts || (it.next != null && Preemption.allowed(it))) {
                contenders.add(it);
            }
        }
        // Reservations only restrict contenders, so skip them if there are none.
        if (!contenders.isEmpty()) {
            patient().forEach(this::keepRoom);
            told = kept.told();
            stay();
        }
    }

    /** Returns the few classes that have waited longest, past the patience, and cannot start. */
    private List<RunClass> patient() {
        List<RunClass> patient = new ArrayList<>();
        for (RunClass it : index.classes()) {
            RunSortKey next = it.next;
            if (next != null && !it.starts && !it.backfill() && next.waitsSinceBefore(patience)) {
                oldest(patient, it);
            }
        }
        return patient;
    }

    /** Removes the contenders that can neither start nor preempt any more. */
    private void stay() {
        contenders.removeIf(it -> {
            it.starts = it.starts && it.next != null && mayStart(it);
            return it.next == null || !(it.starts || Preemption.allowed(it));
        });
    }

    private @Nullable RunSortKey undecided(@Nullable RunSortKey from) {
        RunSortKey next = from;
        while (next != null && !decided.isEmpty() && decided.contains(next.id())) {
            next = next.following;
        }
        return next;
    }

    /** Inserts a class into the limited, sorted list of those that have waited longest. */
    private void oldest(List<RunClass> patient, RunClass added) {
        boolean late =
                patient.size() == FAVOURED_MAX && !added.turn().olderThan(patient.getLast().turn());
        if (late || !added.herd().everFits(added.room()) || !GangSearch.everFits(nodes, added)) {
            return;
        }
        int place = patient.size();
        while (place > 0 && added.turn().olderThan(patient.get(place - 1).turn())) {
            place--;
        }
        if (place < FAVOURED_MAX) {
            patient.add(place, added);
            if (patient.size() > FAVOURED_MAX) {
                patient.removeLast();
            }
        }
    }

    private void keepRoom(RunClass those) {
        HerdQueue herd = those.herd();
        if (herd.fits(those.room(), Usage.NONE)) {
            kept.keepSome(those);
        } else if (!herd.keeps()) {
            // A quota reservation only blocks runs of the same herd.
            herd.keep(those);
            keepers.add(herd);
            kept.keepQuota(those.turn().run());
        }
    }

    private boolean mayStart(RunClass those) {
        return GangSearch.fits(nodes, those) && those.herd().fits(those);
    }

    /** Gives one class its turn; returns false if no contender is left. */
    private boolean turn() {
        RunClass turn = Bid.best(contenders, nodes, now.toEpochMilli());
        if (turn == null) {
            return false;
        }
        QueuedRun run = turn.turn().run();
        QueuedRun placed = turn.starts ? placed(turn, run) : null;
        if (placed != null && place(turn, placed)) {
            turn.next = undecided(turn.turn().following);
        } else {
            contenders.remove(turn);
            if (Preemption.allowed(turn)) {
                makeRoom(turn, run);
            }
        }
        stay();
        return true;
    }

    private int nodeFor(RunClass those, QueuedRun run) {
        int node = preferred(those, run);
        if (kept.mayKeep(node)) {
            return nodeFor(those, run);
        }
        // Borrowing consumes a reservation, even for a backfill that is then rejected.
        return node == NodeTable.NOWHERE && !leavesRoom(those) ? kept.lend(those) : node;
    }

    /** Returns whether the run may start only if another of its size would fit an open node. */
    private boolean leavesRoom(RunClass those) {
        return those.backfill() && backfilling;
    }

    /**
     * Prefers the submitting node, which has the files and warm slices; otherwise, the fullest node
     * that fits, to leave capacity for large runs. A run that was lost with a node tries that node
     * last, because it may fail again.
     */
    private int preferred(RunClass those, QueuedRun run) {
        int asked = nodes.number(run.assignment().agent());
        boolean open = asked != NodeTable.NOWHERE && kept.isOpen(asked) && nodes.fits(those, asked);
        Reach reach = run.reach();
        if (open && reach != null && reach.lost() > 0) {
            int other = nodes.fullest(those, NodeSet.with(kept.closed(), asked, nodes.size()));
            return other == NodeTable.NOWHERE ? asked : other;
        }
        return open ? asked : nodes.fullest(those, kept.closed());
    }

    /** Returns the run with its assigned nodes; null if there are none. */
    private @Nullable QueuedRun placed(RunClass those, QueuedRun run) {
        GangSearch gang = GangSearch.of(nodes, those);
        if (gang != null) {
            kept.keepAll();
            return gang.now(kept.closed()).map(run::placedOn).orElse(null);
        }
        int node = nodeFor(those, run);
        return node == NodeTable.NOWHERE ? null : on(node, run);
    }

    private QueuedRun on(int node, QueuedRun run) {
        String name = nodes.state(node).name();
        return run.assignment().agent().equals(name) ? run : run.placedOn(name);
    }

    /** Takes the capacity; returns false for a backfill that would leave none for a live run. */
    private boolean place(RunClass those, QueuedRun placed) {
        long ends = ActiveRun.endOf(now, those.needs().timeoutMillis());
        ActiveRun working =
                ActiveRun.of(placed.assignment(), null, false, those.herd(), nodes, ends);
        index.start(working);
        boolean leaves = leavesRoom(those);
        if (leaves) {
            kept.keepAll();
        }
        if (leaves
                && !(those.herd().fits(those)
                        && nodes.fullest(those, kept.closed()) != NodeTable.NOWHERE)) {
            index.end(working);
            return false;
        }
        backfilling |= those.backfill();
        taken.add(working);
        placements.add(placed);
        return true;
    }

    private void makeRoom(RunClass those, QueuedRun run) {
        if (favoured.contains(run.run()) || favoured.size() == FAVOURED_MAX) {
            return;
        }
        Preemption.Choice choice = Preemption.of(nodes, kept, stopped, those);
        if (choice == null) {
            return;
        }
        String node = nodes.state(choice.node()).name();
        for (ActiveRun it : choice.runs()) {
            stopped.add(it.run());
            stops.add(new Stop(it.run(), run.run(), node));
        }
        favoured.add(run.run());
        kept.keep(those, run, choice.node());
    }

    private Decision decision() {
        Set<String> placed = new HashSet<>();
        placements.forEach(it -> placed.add(it.run()));
        return new Decision(
                placements,
                index.expired(now).stream().filter(it -> !placed.contains(it.run())).toList(),
                next(),
                stops,
                told);
    }

    /** Returns the next time at which the decision changes without any other event. */
    private @Nullable Instant next() {
        Instant youngest = youngest();
        Instant longer = youngest == null ? null : youngest.plus(FairShare.PATIENCE).plusMillis(1);
        return earlier(earlier(index.nextStart(), index.nextLimit(now)), longer);
    }

    /** Returns the earliest ready time among runs that are not long-waiting yet; null if none. */
    private @Nullable Instant youngest() {
        Instant youngest = null;
        for (RunClass it : index.classes()) {
            RunSortKey next = it.next;
            if (next != null && !next.waitsSinceBefore(patience)) {
                youngest = earlier(youngest, next.run().notBefore());
            }
        }
        return youngest;
    }

    private static @Nullable Instant earlier(@Nullable Instant one, @Nullable Instant other) {
        return one == null || (other != null && other.isBefore(one)) ? other : one;
    }
}
