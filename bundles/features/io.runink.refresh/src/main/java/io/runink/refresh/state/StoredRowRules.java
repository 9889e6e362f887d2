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

    private static final String DECLARES =
            " (delete or mask them first, because an acceptance declares"
                    + " to their readers that they are masked)";

    /** Returns the problems that its regular runs do not solve, including those solved since. */
    List<MissedRows> missed() {
        List<MissedRows> all = new ArrayList<>();
        for (DatasetChange it : branch.history.changes()) {
            if (it.cause() == DatasetChange.Cause.LOST_CHANGE && branch.footprint.hasBookmark()) {
                all.add(lost(it));
            }
        }
        Instant lifted = lastLift();
        if (job().built().isPresent() && branch.firstRead().isBefore(lifted)) {
            Period period = new Period(RunGroup.NEVER, lifted);
            if (branch.footprint.hasBookmark()) {
                all.add(missed(period, LIFTED, separable(), MissedRows.Kind.PASSED));
            } else if (!repeatable()) {
                all.add(
                        new MissedRows(
                                period,
                                LIFTED + obstacle(),
                                false,
                                false,
                                job().firstBuildAfter(lifted),
                                job().acceptedAfter(lifted)));
            }
        }
        // The layers have left the record, but the readers must still receive the correction.
        branch.history.changes().stream()
                .filter(WeakLayer::removes)
                .forEach(it -> all.add(removed(it.until())));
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

    /** Returns the time of the last lift, if a run of its job is the remedy. */
    Instant lifted() {
        Instant lifted = lastLift();
        return lifted.equals(RunGroup.NEVER) || repeatable() ? lifted : RunGroup.NEVER;
    }

    private boolean repeatable() {
        return job().obstacle().isEmpty();
    }

    private String obstacle() {
        return " (" + job().obstacle() + ")";
    }

    private MissedRows removed(Instant at) {
        return new MissedRows(
                new Period(at, at),
                "",
                false,
                false,
                branch.rereadAfter(at),
                at,
                MissedRows.Kind.WEAK_MASK);
    }

    /** Returns when a suppression in one of its inputs was last lifted. */
    private Instant lastLift() {
        return branch.history.overtaken() || branch.onlyHasEffects()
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
                branch.rereadAfter(period.until()),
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
                                .allMatch(it -> it.effect().replaces()))
                && inPartition(branch, weak)
                && repeatable();
    }

    private static boolean inPartition(Branch branch, WeakLayer weak) {
        return branch.footprint.outputs().stream().anyMatch(it -> OutputHistory.overlaps(weak, it));
    }

    private MissedRows weak(WeakLayer weak) {
        Instant written = weak.layer().until();
        boolean reread = wasReread(branch, weak);
        DatasetChange acceptance = weak.acceptance();
        return new MissedRows(
                new Period(written, written),
                (reread
                                ? "rows that its last complete run did not overwrite may "
                                : "earlier rows ")
                        + weak.problem()
                        + advice(weak)
                        + (reread && inPartition(branch, weak) ? DECLARES : ""),
                !reread
                        && inPartition(branch, weak)
                        && branch.footprint.hasBookmark()
                        && separable()
                        && (branch.shared() != null || job().newest.equals(job())),
                false,
                StateRules.OPEN,
                acceptance == null ? job().accepting : acceptance.until(),
                MissedRows.Kind.WEAK_MASK);
    }

    /** A refresh would repeat a manual run with its old code, and cannot rebuild a task's model. */
    private String advice(WeakLayer weak) {
        if (!inPartition(branch, weak)) {
            List<String> ranges = weak.layer().periods().describe();
            return " (rebuild %s%s with 'runi %s')"
                    .formatted(
                            ranges.getFirst(),
                            ranges.size() > 1 ? " and later partitions" : "",
                            job().deployed().isPresent() ? "backfill --again" : "run --partition");
        }
        if (!job().reported.isEmpty()) {
            return " (rebuild the model completely)";
        }
        if (!branch.footprint.hasBookmark()
                && !weak.layer().residual()
                && !branch.footprint.appends()
                && !repeatable()) {
            return obstacle();
        }
        return job().newest.equals(job())
                        || branch.footprint.outputs().stream()
                                .noneMatch(it -> it.effect().replaces())
                ? ""
                : " (run the current scenario with --partition "
                        + job().definition().partition()
                        + ")";
    }

    /** Returns whether a branch has read all rows again since it wrote a layer. */
    static boolean wasReread(Branch branch, WeakLayer weak) {
        return weak.layer().residual()
                || (inPartition(branch, weak)
                        && !branch.rereadAfter(weak.layer().until().plusNanos(1))
                                .equals(StateRules.OPEN));
    }
}
