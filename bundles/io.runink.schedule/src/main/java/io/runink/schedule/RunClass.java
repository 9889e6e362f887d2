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
 * Runs of a herd that wait and need the same: where the first does not fit, none does, so nobody
 * looks at the others.
 */
final class RunClass {

    /**
     * What they have in common.
     *
     * @param room what their slices use together
     * @param apart names by which they are kept apart from others
     * @param timeoutMillis how long they may take; 0 for as long as it takes
     * @param gang how they may be parted among nodes; null if they stay together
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

    /** What decides which nodes can take a run, whatever works there. */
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
    private final RoomSearch search;
    private final boolean gang;

    /** In their order, in which each also names the next. */
    private final NavigableSet<Turn> runs = new TreeSet<>();

    private @Nullable Turn first;
    private @Nullable Turn last;

    /** The run whose turn is next in the present decision; null if there is none. */
    @Nullable Turn next;

    /** Whether there is room for that run in the present decision, as far as is known. */
    boolean starts;

    RunClass(Needs needs, HerdQueue herd, RoomSearch search) {
        this.needs = needs;
        this.herd = herd;
        this.search = search;
        this.gang = needs.gang() != null;
    }

    /** The run whose turn it is, of a class that competes. */
    Turn turn() {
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

    /** The nodes that could take them if nothing else worked there. */
    NodeSet nodes() {
        return search.nodes();
    }

    /** What is known of the room for them. */
    RoomSearch search() {
        return search;
    }

    /** Whether they may be parted among nodes. */
    boolean gang() {
        return gang;
    }

    /** Most runs come last and go first: nobody is searched for then. */
    void add(QueuedRun run) {
        Turn added = new Turn(run);
        Turn before = last != null && last.compareTo(added) < 0 ? last : runs.lower(added);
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
        Turn head = Objects.requireNonNull(first);
        if (head.id().equals(run.run())) {
            runs.removeFirst();
            first = head.following;
            last = first == null ? null : last;
            return;
        }
        Turn before = Objects.requireNonNull(runs.lower(new Turn(run)));
        Turn gone = Objects.requireNonNull(before.following);
        runs.remove(gone);
        before.following = gone.following;
        last = before.following == null ? before : last;
    }

    @Nullable Turn first() {
        return first;
    }
}
