package io.runink.refresh.state;

import io.runink.dataset.DatasetChange;
import io.runink.dataset.ErasureChanges;
import io.runink.refresh.footprint.Footprint;
import io.runink.service.history.RunGroup.Period;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Follows erasures downstream. Unlike a repair, a deletion concerns all partitions that have read
 * the rows, and no run that only adds or updates rows applies it.
 */
final class Erasures {

    /**
     * An erasure in a dataset.
     *
     * @param applied when its rows were last removed; {@link StateRules#OPEN} if they remain
     */
    private record Deletion(String erasure, Instant applied) {}

    private final JobGraph graph;
    private final Map<Branch, Set<Deletion>> deletions = new HashMap<>();
    private final Map<Branch, String> outdated = new HashMap<>();

    /** The first build after a time among the partitions that share a bookmark with a job. */
    private final Map<List<Object>, Instant> sharedBuilds = new HashMap<>();

    /** The latest partitions of the bookmarks behind which only a user can remove erased rows. */
    private final Set<Job> blocked = new HashSet<>();

    Erasures(JobGraph graph) {
        this.graph = graph;
    }

    /** Returns why a run of its job must remove erased rows from a branch, if it must. */
    Optional<String> outdated(Branch branch) {
        return Optional.ofNullable(outdated.get(branch));
    }

    /** Returns whether a branch may still have rows that were erased upstream. */
    boolean pending(Branch branch) {
        return of(branch).stream().anyMatch(it -> it.applied().equals(StateRules.OPEN));
    }

    /**
     * Returns whether a reread would hide the erased rows of any partition with a job's bookmark.
     */
    boolean blocksReread(Job job) {
        return blocked.contains(job.representative());
    }

    boolean concern(Branch branch) {
        return !of(branch).isEmpty();
    }

    private Set<Deletion> of(Branch branch) {
        return deletions.getOrDefault(branch, Set.of());
    }

    /** Adds a branch after its writers, and returns the erasures that its runs do not apply. */
    List<MissedRows> add(Branch branch) {
        List<MissedRows> missed = new ArrayList<>();
        for (DatasetChange own : erasures(branch.history.changes())) {
            Deletion deletion = new Deletion(own.reference(), own.until());
            passOn(branch, deletion);
            if (!cleaned(branch, deletion)) {
                follow(branch, null, false, deletion).ifPresent(missed::add);
            }
        }
        Set<Footprint.Input> written = Collections.newSetFromMap(new IdentityHashMap<>());
        for (JobGraph.Edge edge : graph.edges(branch)) {
            Footprint.Input input = edge.input();
            if (input != null) {
                written.add(input);
                List.copyOf(of(edge.writer()))
                        .forEach(it -> follow(branch, input, true, it).ifPresent(missed::add));
            }
        }
        // Runs suppress the person in a source that others write, so a rebuild has other rows.
        for (Footprint.Input input : branch.footprint.inputs()) {
            if (!written.contains(input)) {
                erasures(graph.changes(branch, input)).stream()
                        .map(it -> new Deletion(it.reference(), it.until()))
                        .filter(it -> !cleaned(branch, it))
                        .forEach(it -> follow(branch, input, false, it).ifPresent(missed::add));
            }
        }
        if (missed.stream().anyMatch(it -> it.open() && !it.correctable())) {
            blocked.add(branch.job.representative());
        }
        return missed;
    }

    private static List<DatasetChange> erasures(List<DatasetChange> changes) {
        return changes.isEmpty()
                ? changes
                : changes.stream().filter(it -> ErasureChanges.affects(it)).toList();
    }

    private static boolean cleaned(Branch branch, Deletion deletion) {
        return branch.history.changes().stream()
                        .anyMatch(it -> ErasureChanges.cleans(it, deletion.erasure()))
                || branch.history.combinedUntil().isAfter(deletion.applied());
    }

    private void passOn(Branch branch, Deletion deletion) {
        deletions.computeIfAbsent(branch, _ -> new HashSet<>()).add(deletion);
    }

    /**
     * Applies a deletion to a branch.
     *
     * @param input null if the erasure has left the rows in the branch's own outputs
     * @param deleted whether the rows are gone from the input, so that its change log has that
     */
    private Optional<MissedRows> follow(
            Branch branch, Footprint.@Nullable Input input, boolean deleted, Deletion deletion) {
        Instant at = deletion.applied();
        if (branch.job.built().isEmpty()
                || !branch.firstRead().isBefore(at)
                || branch.history.overtaken()
                || branch.onlyHasEffects()) {
            return Optional.empty();
        }
        boolean retains = retains(branch, input, deleted, deletion);
        if (at.equals(StateRules.OPEN)) {
            if (!retains || !cleaned(branch, deletion)) {
                passOn(branch, deletion);
            }
            return Optional.empty();
        }
        // One reason suffices if the erasure concerns both an input and the output.
        boolean own =
                erasures(branch.history.changes()).stream()
                        .anyMatch(it -> it.reference().equals(deletion.erasure()));
        String reason =
                (input == null || (own && retains)
                                ? "it was built before erasure "
                                : "it has read input '" + input.uri() + "' before erasure ")
                        + deletion.erasure();
        Optional<MissedRows> missed =
                retains
                        ? retained(branch, input, deletion, reason)
                        : rebuilt(branch, deletion, reason);
        missed.ifPresent(it -> passOn(branch, new Deletion(deletion.erasure(), it.gap().until())));
        return missed;
    }

    /** Applies a deletion to a branch whose next run removes the rows, if it can be repeated. */
    private Optional<MissedRows> rebuilt(Branch branch, Deletion deletion, String reason) {
        Job job = branch.job;
        Instant at = deletion.applied();
        if (branch.shared() != null && mirrors(branch)) {
            // The next run of any partition reads the deletion from the change log.
            Instant received =
                    sharedBuilds.computeIfAbsent(
                            List.of(job.representative(), at),
                            _ -> job.bookmarkUse().buildAfter(at));
            passOn(branch, new Deletion(deletion.erasure(), received));
            if (received.equals(StateRules.OPEN) && !branch.superseded()) {
                outdated.putIfAbsent(branch, reason);
            }
            return Optional.empty();
        }
        // The time must not advance as runs expire, or it would overtake acceptances downstream.
        Instant rebuilt = job.firstRead().isBefore(at) ? job.firstBuildAfter(at) : at;
        String obstacle = rebuilt.equals(StateRules.OPEN) ? job.obstacle() : "";
        if (obstacle.isEmpty()) {
            passOn(branch, new Deletion(deletion.erasure(), rebuilt));
            if (rebuilt.equals(StateRules.OPEN)) {
                outdated.putIfAbsent(branch, reason);
            }
            return Optional.empty();
        }
        return cleaned(branch, deletion)
                ? Optional.empty()
                : Optional.of(
                        new MissedRows(
                                new Period(at, at),
                                reason + " (" + obstacle + ")",
                                false,
                                false,
                                rebuilt,
                                job.acceptedAfter(at)));
    }

    /** Applies a deletion to a branch whose regular runs may leave the rows in its outputs. */
    private Optional<MissedRows> retained(
            Branch branch, Footprint.@Nullable Input input, Deletion deletion, String reason) {
        if (cleaned(branch, deletion)) {
            return Optional.empty();
        }
        Job job = branch.job;
        Instant at = deletion.applied();
        boolean reported = !job.reported.isEmpty();
        boolean task = branch.footprint.task() != null;
        // A run may still replace a model that a retry has reused, and updates upserted totals.
        boolean reused =
                branch.history.kept().stream()
                        .anyMatch(it ->
                                it.written().isBefore(at)
                                        && it.mayHave(deletion.erasure(), at, input));
        if ((reused || job.firstBuildAfter(at).equals(StateRules.OPEN))
                && (reported
                        || ((!job.past || (task && writesOwnPeriod(branch)))
                                && !branch.footprint.hasBookmark()
                                && !branch.footprint.appends()
                                && job.obstacle().isEmpty()))) {
            outdated.putIfAbsent(branch, reason);
        }
        return Optional.of(
                new MissedRows(
                        new Period(at, at),
                        reason
                                + (task && !reported ? ", and may retain" : ", and retains")
                                + " its earlier rows",
                        mirrors(branch) && job.shared == null,
                        false,
                        reported ? StateRules.OPEN : branch.rereadAfter(at),
                        job.acceptedAfter(at)));
    }

    /** Returns whether a regular run leaves the erased rows in the outputs of a branch. */
    private static boolean retains(
            Branch branch, Footprint.@Nullable Input input, boolean deleted, Deletion deletion) {
        if (!branch.job.reported.isEmpty()) {
            return branch.history.kept().stream()
                    .anyMatch(it -> it.mayHave(deletion.erasure(), deletion.applied(), input));
        }
        if (branch.footprint.outputs().stream()
                .allMatch(it -> it.effect().replaces() || it.emptied())) {
            return false;
        }
        return !mirrors(branch)
                || (branch.footprint.hasBookmark()
                        && !(deleted && input != null && !input.source().changes().isEmpty()));
    }

    private static boolean writesOwnPeriod(Branch branch) {
        return branch.footprint.outputs().stream().anyMatch(it -> it.hours() != null);
    }

    private static boolean mirrors(Branch branch) {
        return branch.footprint.outputs().stream().allMatch(it -> it.route().mirrors());
    }
}
