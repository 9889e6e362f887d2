package io.runink.schedule;

import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Gang;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Usage;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Standing;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A herd's queued runs that have the same needs. If the first does not fit, none does, so the
 * others are not examined.
 */
final class RunClass {

    /**
     * The needs that the runs have in common.
     *
     * @param room the total usage of a run's slices
     * @param apart the anti-affinity names, by which runs are kept on separate nodes
     * @param timeoutMillis the time limit of a run; 0 for none
     * @param gang how a run may be split across nodes; null if it may not
     */
    record Needs(
            String herd,
            Priority priority,
            Usage room,
            List<String> apart,
            long timeoutMillis,
            Terms terms,
            @Nullable Gang gang) {

        static Needs of(QueuedRun run, List<String> lock) {
            Plan plan = run.assignment().plan();
            return new Needs(
                    plan.herd(),
                    run.priority(),
                    Usage.of(plan),
                    plan.demanded().apart(),
                    Standing.of(run).timeoutMillis(),
                    Terms.of(run, lock),
                    run.portable().isEmpty() ? null : Gang.of(plan, run.portable()));
        }
    }

    /** The properties that determine which nodes are eligible for a run, regardless of load. */
    record Terms(
            IsolationLevel isolation,
            List<String> labels,
            Collection<String> storages,
            List<String> lock) {

        static Terms of(QueuedRun run, List<String> lock) {
            Plan plan = run.assignment().plan();
            return new Terms(plan.isolation(), plan.demanded().labels(), run.storages(), lock);
        }
    }

    private final Needs needs;
    private final HerdQueue herd;
    private final CapacitySearch search;
    private final boolean gang;

    /** The runs in scheduling order. Each also links to its successor. */
    private final NavigableSet<RunSortKey> runs = new TreeSet<>();

    private @Nullable RunSortKey first;
    private @Nullable RunSortKey last;

    /** The run whose turn is next in the current decision; null if there is none. */
    @Nullable RunSortKey next;

    /** Whether that run is believed to fit in the current decision. */
    boolean starts;

    RunClass(Needs needs, HerdQueue herd, CapacitySearch search) {
        this.needs = needs;
        this.herd = herd;
        this.search = search;
        this.gang = needs.gang() != null;
    }

    /** Returns the next run of a competing class. */
    RunSortKey turn() {
        return Objects.requireNonNull(next);
    }

    Needs needs() {
        return needs;
    }

    Usage room() {
        return needs.room();
    }

    boolean backfill() {
        return needs.priority() == Priority.BACKFILL;
    }

    HerdQueue herd() {
        return herd;
    }

    /** Returns the eligible nodes, ignoring their current load. */
    NodeSet nodes() {
        return search.nodes();
    }

    /** Returns the cached capacity search for the class. */
    CapacitySearch search() {
        return search;
    }

    /** Returns whether the runs may be split across nodes. */
    boolean gang() {
        return gang;
    }

    /**
     * Adds a run. The common case, adding at the tail and removing at the head, needs no search.
     */
    void add(QueuedRun run) {
        RunSortKey added = new RunSortKey(run);
        RunSortKey before = last != null && last.compareTo(added) < 0 ? last : runs.lower(added);
        if (before == null) {
            added.following = first;
            first = added;
        } else {
            added.following = before.following;
            before.following = added;
        }
        last = added.following == null ? added : last;
        runs.add(added);
    }

    void remove(QueuedRun run) {
        RunSortKey head = Objects.requireNonNull(first);
        if (head.id().equals(run.run())) {
            runs.removeFirst();
            first = head.following;
            last = first == null ? null : last;
            return;
        }
        RunSortKey before = Objects.requireNonNull(runs.lower(new RunSortKey(run)));
        RunSortKey gone = Objects.requireNonNull(before.following);
        runs.remove(gone);
        before.following = gone.following;
        last = before.following == null ? before : last;
    }

    @Nullable RunSortKey first() {
        return first;
    }
}
