package io.runink.schedule;

import io.runink.api.herd.Herd;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.run.QueueScheduler.View;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The cluster state, indexed for scheduling decisions. It is updated incrementally, with the same
 * result as a rebuild.
 */
final class ClusterIndex {

    /** The stage in which a run waits in the queue. */
    private static final String WAITED = "schedule";

    private static final Comparator<QueuedRun> BY_START =
            Comparator.comparing(QueuedRun::notBefore).thenComparing(QueuedRun::run);

    private static final Comparator<QueuedRun> BY_LIMIT =
            Comparator.comparing((QueuedRun it) -> Objects.requireNonNull(it.until()))
                    .thenComparing(QueuedRun::run);

    private final NodeTable nodes;
    private final Map<String, HerdQueue> herds = new HashMap<>();
    private final Map<String, ActiveRun> working = new HashMap<>();
    private final Map<String, Waiting> waiting = new HashMap<>();

    private final Map<RunClass.Needs, RunClass> classes = new LinkedHashMap<>();

    /** The classes as a list, for fast iteration in each decision; null when invalidated. */
    private @Nullable List<RunClass> listed;

    /** Runs for which others were preempted, by ID. */
    private final Map<String, Waiting> favoured = new TreeMap<>();

    /** Runs that may not start yet. */
    private final NavigableSet<QueuedRun> later = new TreeSet<>(BY_START);

    /** Runs that expire if they wait too long. */
    private final NavigableSet<QueuedRun> limited = new TreeSet<>(BY_LIMIT);

    private List<RunRecord> past = List.of();
    private boolean backfilling;
    private int backfills;
    private Instant time = Instant.MIN;

    /** A queued run. */
    static final class Waiting {
        private final QueuedRun run;
        private final List<String> lock;

        /** The run's class; null while the run may not start yet. */
        private @Nullable RunClass those;

        private Waiting(QueuedRun run, List<String> lock) {
            this.run = run;
            this.lock = lock;
        }

        QueuedRun run() {
            return run;
        }

        /** Returns the plugin builds that the run needs. */
        List<String> lock() {
            return lock;
        }

        /** Returns the class of runs with the same needs; null if the run may not start yet. */
        @Nullable RunClass those() {
            return those;
        }
    }

    /** Creates an index without runs. The nodes must be sorted by name. */
    ClusterIndex(List<NodeState> nodes) {
        this.nodes = new NodeTable(nodes);
    }

    /** Builds the index of a view. */
    static ClusterIndex of(View view) {
        ClusterIndex index = new ClusterIndex(view.nodes());
        index.follow(view);
        return index;
    }

    /** Returns whether this index can be updated to a view, rather than being rebuilt. */
    boolean leadsTo(View view, Instant now) {
        return nodes.isOf(view.nodes()) && !now.isBefore(time);
    }

    /** Updates the index to match a view. */
    void follow(View view) {
        for (int i = 0; i < nodes.size(); i++) {
            nodes.put(i, view.nodes().get(i));
        }
        herds.forEach((name, it) -> it.put(view.herds().get(name)));
        view.herds().forEach((name, it) -> herd(name).put(it));
        backfilling = view.backfilling();
        for (Assignment it : view.running()) {
            start(it, view.queue().get(it.run()), view.stopping().contains(it.run()));
        }
        if (working.size() > view.running().size()) {
            Set<String> left = ids(view.running().stream().map(Assignment::run).toList());
            working.values().stream()
                    .filter(it -> !left.contains(it.run()))
                    .toList()
                    .forEach(this::end);
        }
        for (QueuedRun it : view.waiting()) {
            await(it, view.locks().getOrDefault(it.run(), List.of()));
        }
        if (waiting.size() > view.waiting().size()) {
            Set<String> left = ids(view.waiting().stream().map(QueuedRun::run).toList());
            waiting.values().stream()
                    .filter(it -> !left.contains(it.run().run()))
                    .toList()
                    .forEach(this::leave);
        }
        if (!past.equals(view.past())) {
            past = view.past();
            herds.values().forEach(it -> it.past().clear());
            past.forEach(this::ended);
        }
    }

    private static Set<String> ids(Collection<String> runs) {
        return new HashSet<>(runs);
    }

    NodeTable nodes() {
        return nodes;
    }

    HerdQueue herd(String name) {
        return herds.computeIfAbsent(name, HerdQueue::new);
    }

    void put(Herd herd) {
        herd(herd.name()).put(herd);
    }

    /** Adds or updates a running run. */
    void start(Assignment assignment, @Nullable QueuedRun queued, boolean stopping) {
        ActiveRun known = working.get(assignment.run());
        if (known != null) {
            if (known.assignment().equals(assignment)
                    && Objects.equals(known.queued(), queued)
                    && known.stopping() == stopping) {
                return;
            }
            end(known);
        }
        Standing standing = queued == null ? Standing.NONE : Standing.of(queued);
        start(
                ActiveRun.of(
                        assignment,
                        queued,
                        stopping,
                        herd(assignment.plan().herd()),
                        nodes,
                        stopping
                                ? 0
                                : ActiveRun.endOf(standing.placed(), standing.timeoutMillis())));
    }

    void start(ActiveRun run) {
        working.put(run.run(), run);
        run.herd().start(run);
        nodes.start(run);
        for (ActiveRun guest : run.guests()) {
            run.herd().start(guest);
            nodes.start(guest);
        }
        backfills += run.backfill() ? 1 : 0;
    }

    void end(ActiveRun run) {
        working.remove(run.run());
        run.herd().end(run);
        nodes.end(run);
        for (ActiveRun guest : run.guests()) {
            run.herd().end(guest);
            nodes.end(guest);
        }
        backfills -= run.backfill() ? 1 : 0;
    }

    Collection<ActiveRun> working() {
        return working.values();
    }

    @Nullable ActiveRun working(String run) {
        return working.get(run);
    }

    /** Returns whether a backfill run is running. */
    boolean backfilling() {
        return backfilling || backfills > 0;
    }

    /** Adds or updates a queued run. */
    void await(QueuedRun run, List<String> lock) {
        Waiting known = waiting.get(run.run());
        if (known != null) {
            if (known.run().equals(run) && known.lock().equals(lock)) {
                return;
            }
            leave(known);
        }
        await(new Waiting(run, lock));
    }

    void await(Waiting added) {
        QueuedRun run = added.run();
        waiting.put(run.run(), added);
        if (run.until() != null) {
            limited.add(run);
        }
        if (!Standing.of(run).room().isEmpty()) {
            favoured.put(run.run(), added);
        }
        if (run.notBefore().isAfter(time)) {
            later.add(run);
        } else {
            queue(added);
        }
    }

    private void queue(Waiting due) {
        RunClass.Needs needs = RunClass.Needs.of(due.run, due.lock);
        RunClass those =
                classes.computeIfAbsent(
                        needs,
                        _ -> new RunClass(needs, herd(needs.herd()), nodes.search(due.run, needs)));
        if (those.first() == null) {
            listed = null;
        }
        those.add(due.run);
        due.those = those;
    }

    /** Removes a queued run. */
    void leave(Waiting gone) {
        QueuedRun run = gone.run;
        waiting.remove(run.run());
        favoured.remove(run.run());
        if (run.until() != null) {
            limited.remove(run);
        }
        RunClass those = gone.those;
        if (those == null) {
            later.remove(run);
            return;
        }
        those.remove(run);
        gone.those = null;
        if (those.first() == null) {
            classes.remove(those.needs());
            listed = null;
        }
    }

    @Nullable Waiting waiting(String run) {
        return waiting.get(run);
    }

    /** Admits the runs whose earliest start time has been reached. */
    void due(Instant now) {
        time = now;
        while (!later.isEmpty() && !later.first().notBefore().isAfter(now)) {
            QueuedRun run = later.removeFirst();
            queue(Objects.requireNonNull(waiting.get(run.run())));
        }
    }

    List<RunClass> classes() {
        if (listed == null) {
            listed = new ArrayList<>(classes.values());
        }
        return listed;
    }

    Collection<Waiting> favoured() {
        return favoured.values();
    }

    /** Returns the next time at which a deferred run may start. */
    @Nullable Instant nextStart() {
        return later.isEmpty() ? null : later.first().notBefore();
    }

    /** Returns the runs that expire unless they start now, oldest first. */
    List<QueuedRun> expired(Instant now) {
        List<QueuedRun> expired = new ArrayList<>();
        for (QueuedRun run : limited) {
            if (Objects.requireNonNull(run.until()).isAfter(now)) {
                break;
            }
            expired.add(run);
        }
        return expired;
    }

    /** Returns the next time at which a queued run expires. */
    @Nullable Instant nextLimit(Instant now) {
        for (QueuedRun run : limited) {
            Instant until = run.until();
            if (until != null && until.isAfter(now)) {
                return until;
            }
        }
        return null;
    }

    private void ended(RunRecord run) {
        RunReport report = run.report();
        if (report != null) {
            long waited =
                    report.stages().stream()
                            .filter(it -> it.name().equals(WAITED))
                            .mapToLong(it -> it.micros() / 1000)
                            .sum();
            long until = run.started().toEpochMilli() + report.millis();
            long worked = Math.max(0, report.millis() - waited);
            herd(run.herd())
                    .past()
                    .add(
                            report.steps().stream()
                                    .map(RunReport.StepFigures::slice)
                                    .distinct()
                                    .count(),
                            until - worked,
                            until);
        }
    }
}
