package io.runink.refresh.state;

import io.runink.dataset.DatasetChange;
import io.runink.dataset.WeakLayer;
import io.runink.service.history.RunGroup;
import io.runink.service.history.RunGroup.Period;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides what lost changes, lifted suppressions and weak masks mean for a branch. Has no side
 * effects.
 */
record StoredRowRules(Branch branch, JobGraph graph) {
    static final String LIFTED = "the suppression of an erased person was lifted";

    /** Returns the problems that its regular runs do not solve, including those solved since. */
    List<MissedRows> missed() {
        List<MissedRows> all = new ArrayList<>();
        for (DatasetChange it : branch.history.changes()) {
            if (it.cause() == DatasetChange.Cause.LOST_CHANGE && branch.footprint.hasBookmark()) {
                all.add(lost(it));
            }
        }
        Instant lifted = lifted();
        if (branch.footprint.hasBookmark()
                && job().built().isPresent()
                && job().firstRead().isBefore(lifted)) {
            all.add(
                    missed(
                            new Period(RunGroup.NEVER, lifted),
                            LIFTED,
                            separable(),
                            MissedRows.Kind.PASSED));
        }
        branch.history.weak().stream()
                .filter(it -> !rewritable(it))
                .forEach(it -> all.add(weak(it)));
        return all;
    }

    /** Returns why a regular run is needed, if one is. */
    Optional<String> outdated() {
        return branch.history.weak().stream()
                .filter(this::rewritable)
                .map(it -> "its rows " + it.problem())
                .findFirst()
                .or(() ->
                        Optional.of(LIFTED)
                                .filter(_ ->
                                        !branch.footprint.hasBookmark()
                                                && job().read().isBefore(lifted())));
    }

    /** Returns when a suppression in one of its inputs was last lifted. */
    Instant lifted() {
        return branch.history.overtaken()
                ? RunGroup.NEVER
                : branch.footprint.inputs().stream()
                        .flatMap(it -> graph.changes(branch, it).stream())
                        .filter(it -> it.cause() == DatasetChange.Cause.LIFT)
                        .map(DatasetChange::until)
                        .reduce(RunGroup.NEVER, RunGroup::later);
    }

    private Job job() {
        return branch.job;
    }

    /** Only a copy by key can fetch the rows without duplicating others. */
    private MissedRows lost(DatasetChange change) {
        return missed(
                new Period(RunGroup.created(change.reference()), change.until()),
                "it lacks changes that run "
                        + change.reference()
                        + " rejected, and that are not retained",
                separable() && !branch.footprint.appends(),
                MissedRows.Kind.LOST);
    }

    private MissedRows missed(
            Period period, String reason, boolean correctable, MissedRows.Kind kind) {
        return new MissedRows(
                period,
                reason,
                correctable,
                false,
                job().bookmarkUse().rereadAfter(period.until()),
                job().acceptedAfter(period.until()),
                kind);
    }

    private boolean separable() {
        return branch.shared() == null || job().footprint().upsertsSharedOutputs();
    }

    /** A layer that has outlasted a regular run will outlast the next one too. */
    private boolean rewritable(WeakLayer weak) {
        return !weak.layer().residual()
                && job().read().isBefore(weak.layer().until())
                && job().reported.isEmpty()
                && job().newest.equals(job())
                && !branch.footprint.appends()
                && (!branch.footprint.hasBookmark()
                        || branch.footprint.outputs().stream()
                                .allMatch(it -> it.effect().replaces()));
    }

    private MissedRows weak(WeakLayer weak) {
        Instant written = weak.layer().until();
        boolean reread = wasReread(job(), weak);
        DatasetChange acceptance = weak.acceptance();
        return new MissedRows(
                new Period(written, written),
                (reread
                                ? "rows that its last complete run did not overwrite may "
                                : "earlier rows ")
                        + weak.problem()
                        + advice(),
                !reread
                        && branch.footprint.hasBookmark()
                        && separable()
                        && (branch.shared() != null || job().newest.equals(job())),
                false,
                StateRules.OPEN,
                acceptance == null ? job().accepting : acceptance.until(),
                MissedRows.Kind.WEAK_MASK);
    }

    /** A refresh would repeat a manual run with its old code, and cannot rebuild a task's model. */
    private String advice() {
        if (!job().reported.isEmpty()) {
            return " (rebuild the model completely)";
        }
        return job().newest.equals(job())
                        || branch.footprint.outputs().stream()
                                .noneMatch(it -> it.effect().replaces())
                ? ""
                : " (run the current scenario with --partition "
                        + job().definition().partition()
                        + ")";
    }

    /** Returns whether a job has read all rows again since it wrote a layer. */
    static boolean wasReread(Job job, WeakLayer weak) {
        return weak.layer().residual()
                || job.bookmarkUse().restarted().isAfter(weak.layer().until());
    }
}
