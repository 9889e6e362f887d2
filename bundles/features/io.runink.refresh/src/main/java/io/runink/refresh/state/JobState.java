package io.runink.refresh.state;

import io.runink.api.error.PlainText;
import io.runink.service.refresh.DatasetState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The state of a branch, or the most severe state among the branches of a job.
 *
 * @param reason a clause that explains it; empty if there is nothing to explain
 * @param missed the changes behind its bookmark that are neither applied nor accepted, newest first
 */
public record JobState(Cause cause, String reason, List<MissedRows> missed) {
    static final JobState CURRENT = new JobState(Cause.NONE, "");

    public JobState {
        reason = PlainText.withAsterisks(reason);
    }

    JobState(Cause cause, String reason) {
        this(cause, reason, List.of());
    }

    /** The reasons for a state. */
    public enum Cause {
        NONE(DatasetState.CURRENT),
        /** Its own rows or those of an input are in quarantine, or a run waits for a user. */
        ROWS_MISSING(DatasetState.INCOMPLETE),
        /** An input is outdated, and only a user can correct it. */
        UPSTREAM_BLOCKED(DatasetState.OUTDATED),
        /** It has missed rows that only a user can correct. */
        UNCORRECTABLE(DatasetState.INCOMPLETE),
        /** Likewise, and they have weaker masks than it now applies. */
        UNMASKED(DatasetState.OUTDATED),
        UPSTREAM_MISSING(DatasetState.INCOMPLETE),
        NEVER_BUILT(DatasetState.INCOMPLETE),
        UPSTREAM(DatasetState.OUTDATED),
        DEFINITION(DatasetState.OUTDATED),
        INPUT(DatasetState.OUTDATED),
        /** An input was repaired or erased, or its own rows must be masked again. */
        REPAIR(DatasetState.OUTDATED),
        /** It lacks rejected changes that are not retained, so all rows must be read again. */
        LOST_CHANGE(DatasetState.INCOMPLETE),
        /** A bookmark may have passed repaired rows, so all rows must be read again. */
        REPAIR_BEHIND_BOOKMARK(DatasetState.OUTDATED),
        FAILURE(DatasetState.FAILED);

        private final DatasetState state;

        Cause(DatasetState state) {
            this.state = state;
        }
    }

    /**
     * Returns the states of the jobs, in the order of their dependencies.
     *
     * @param wanted the branches that can make a job run. The missed rows of the others still
     *     count, because a run or an acceptance affects them too
     */
    static Map<Job, JobState> ofJobs(
            JobGraph graph, Map<Branch, JobState> branches, Predicate<Branch> wanted) {
        Map<Job, JobState> states = new LinkedHashMap<>();
        for (Job job : graph.ordered()) {
            if (!job.retired) {
                states.put(job, of(job, branches, wanted));
            }
        }
        return states;
    }

    private static JobState of(Job job, Map<Branch, JobState> branches, Predicate<Branch> wanted) {
        JobState worst = CURRENT;
        List<MissedRows> missed = new ArrayList<>();
        for (Branch branch : job.branches) {
            JobState state = branches.getOrDefault(branch, CURRENT);
            missed.addAll(state.missed);
            if (wanted.test(branch)
                    && (state.cause.compareTo(worst.cause) > 0 || worst.reason.isEmpty())) {
                worst = state;
            }
        }
        missed.sort(MissedRows.NEWEST_FIRST);
        return new JobState(
                worst.cause,
                worst.needsUser() ? uncorrectable(missed).reason : worst.reason,
                missed);
    }

    static JobState uncorrectable(List<MissedRows> open) {
        return new JobState(
                open.stream().anyMatch(it -> it.kind() == MissedRows.Kind.WEAK_MASK)
                        ? Cause.UNMASKED
                        : Cause.UNCORRECTABLE,
                MissedRows.reasons(open) + ", which a refresh cannot correct");
    }

    public DatasetState state() {
        return cause.state;
    }

    /** Returns whether the job or one that it depends on must run. */
    public boolean pending() {
        return cause != Cause.NONE
                && cause != Cause.ROWS_MISSING
                && cause != Cause.UPSTREAM_BLOCKED
                && !needsUser();
    }

    /** Returns whether only a user can correct or accept its rows. */
    public boolean needsUser() {
        return cause == Cause.UNCORRECTABLE || cause == Cause.UNMASKED;
    }

    /** Returns whether its next regular run would meet rows that it has already read. */
    public boolean imminent() {
        return missed.stream().anyMatch(MissedRows::imminent);
    }

    /**
     * Returns whether its next run must ignore its bookmarks. Rewritten rows can cause failures.
     */
    public boolean needsReread() {
        return cause == Cause.REPAIR_BEHIND_BOOKMARK
                || cause == Cause.LOST_CHANGE
                || (cause == Cause.FAILURE
                        && imminent()
                        && missed.stream().allMatch(MissedRows::correctable));
    }

    /** Returns whether a user can accept its missed rows. */
    public boolean acceptable() {
        return missed.stream().anyMatch(it -> !it.imminent());
    }

    /** Returns whether the job must run even if no other does. */
    public boolean due() {
        return pending() && cause != Cause.UPSTREAM && cause != Cause.UPSTREAM_MISSING;
    }
}
