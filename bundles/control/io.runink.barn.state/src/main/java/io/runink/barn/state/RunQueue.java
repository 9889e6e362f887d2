package io.runink.barn.state;

import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnCommand.CancelRun;
import io.runink.api.barn.BarnCommand.EndRun;
import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnCommand.PlaceRun;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.Assigned;
import io.runink.api.barn.BarnRecord.RunCancelling;
import io.runink.api.barn.BarnRecord.RunEnded;
import io.runink.api.barn.BarnRecord.RunOpened;
import io.runink.api.barn.BarnRecord.RunQueued;
import io.runink.api.barn.Retry;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Occupancy;
import io.runink.api.plan.Usage;
import io.runink.api.run.NodeFit;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.run.Standing;
import io.runink.api.task.TaskChange;
import io.runink.api.task.TaskState;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import io.runink.barn.state.task.TaskRules;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Decides and replays the queuing, cancellation and retrying of runs. All methods are pure. */
final class RunQueue {

    private RunQueue() {}

    static Decision decide(EnqueueRun enqueue, BarnImage image) {
        Decision opened = Decider.decide(enqueue.opened(), image);
        if (opened.refusal() != null) {
            return opened;
        }
        RunRecord run = ((RunOpened) opened.records().getFirst()).run();
        QueuedRun queued = enqueue.queued();
        if (!run.run().equals(queued.run())) {
            return Decision.refuse(
                    BarnError.FOREIGN_ASSIGNMENT.problem(
                            "the assignment belongs to run '%s', expected '%s'"
                                    .formatted(queued.run(), run.run()),
                            "queue a run with its own assignment"));
        }
        return Decider.foreign(queued.assignment(), run)
                .or(() -> TaskRules.refusal(run, image).map(Decision::refuse))
                .or(() -> undecided(run, queued, image))
                .orElseGet(() -> Decision.change(new RunQueued(queued)).after(opened.records()));
    }

    /**
     * A manual run of a partition has a new key, but would repeat an unknown effect all the same.
     */
    private static Optional<Decision> undecided(RunRecord run, QueuedRun queued, BarnImage image) {
        String work = TaskState.work(run);
        return work.isEmpty() || !queued.moment().isEmpty()
                ? Optional.empty()
                : image.automation().tasks().values().stream()
                        .filter(it ->
                                it.phase() == TaskState.Phase.UNKNOWN && it.work().equals(work))
                        .findFirst()
                        .map(it -> Decision.refuse(it.unknown()));
    }

    /** A canceled run may still record a task's outcome, but may neither begin nor wait. */
    static Decision decide(TaskChange change, BarnImage image) {
        Optional<Decision> refused = Optional.empty();
        if (change instanceof TaskChange.Advance it) {
            TaskState.Phase phase = it.next().phase();
            boolean continues =
                    it.until() != null
                            || phase == TaskState.Phase.BEGUN
                            || phase == TaskState.Phase.BEGUN_REPEATABLE;
            refused =
                    Decider.fenced(it.run(), it.token(), "advance", image)
                            .or(() -> refused(it.run(), image).filter(_ -> continues));
        }
        return refused.orElseGet(() ->
                switch (TaskRules.decide(change, image)) {
                    case Outcome.Done<List<BarnRecord>> done -> new Decision(done.value(), null);
                    case Outcome.Refused<List<BarnRecord>> it ->
                            Decision.refuse(it.problems().getFirst());
                });
    }

    static Decision decide(PlaceRun place, BarnImage image) {
        RunRecord run = image.runs().get(place.run());
        if (run == null) {
            return Decider.unknownRun(place.run());
        }
        QueuedRun queued = image.automation().queue().get(place.run());
        if (run.status() != RunStatus.PENDING || queued == null) {
            return Decider.notPending(run);
        }
        Herd herd = image.herds().get(run.herd());
        if (herd == null) {
            return Decider.unknownHerd(run.herd());
        }
        Occupancy used = Occupancy.of(image.running());
        Assignment assignment =
                queued.assignment()
                        .placedOn(place.agent().name())
                        .withGuests(Objects.requireNonNullElseGet(place.guests(), TreeMap::new))
                        .committedAt(0);
        NodeState node = image.nodes().get(place.agent().name());
        Optional<Decision> unfit =
                Optional.ofNullable(node)
                        .flatMap(it -> Nodes.refused(queued, run.lock(), it, used))
                        .or(() -> guestsRefused(assignment, queued, run.lock(), image, used));
        if (unfit.isPresent()) {
            return unfit.get();
        }
        Usage share = assignment.shares().getOrDefault(assignment.agent(), Usage.NONE);
        if (!used.fits(Usage.of(assignment.plan()), herd) || !used.fits(share, place.agent())) {
            return Decision.refuse(
                    BarnError.NO_ROOM.problem(
                            ("run '%s' needs capacity that is in use by other runs of herd '%s' or"
                                            + " on agent '%s'")
                                    .formatted(run.run(), run.herd(), place.agent().name()),
                            "no action is required; it waits until another run finishes"));
        }
        Decision placed = Decision.change(new Assigned(assignment));
        Instant now = place.now();
        // Older nodes, which do not accept runs from other nodes, cannot read the standing.
        return now == null || image.nodes().isEmpty()
                ? placed
                : placed.after(
                        List.of(new RunQueued(queued.standing(Standing.of(queued).placedAt(now)))));
    }

    /** Returns a rejection if any slice of a gang cannot execute on its assigned node. */
    private static Optional<Decision> guestsRefused(
            Assignment placed,
            QueuedRun queued,
            List<String> lock,
            BarnImage image,
            Occupancy used) {
        for (Map.Entry<String, String> guest : placed.guests().entrySet()) {
            String name = guest.getValue();
            NodeState node = image.nodes().get(name);
            if (node == null) {
                return Optional.of(Nodes.unknown(name));
            }
            Usage share = placed.shares().getOrDefault(name, Usage.NONE);
            Optional<String> why =
                    queued.portable().contains(guest.getKey())
                            ? NodeFit.refuses(queued.asGuest(), lock, node, used, share)
                            : Optional.of(
                                    "cannot host slice '"
                                            + guest.getKey()
                                            + "', which is not portable");
            if (why.isPresent()) {
                return Nodes.unfit(queued, node, why.get());
            }
        }
        return Optional.empty();
    }

    static Decision decide(CancelRun cancel, BarnImage image) {
        RunRecord run = image.runs().get(cancel.run());
        if (run == null) {
            return Decider.unknownRun(cancel.run());
        }
        return switch (run.status()) {
            case PENDING ->
                    Decision.change(
                            new RunEnded(
                                    run.run(),
                                    RunStatus.CANCELLED,
                                    report(run, image, cancelled(run.run(), cancel.who()))));
            case RUNNING ->
                    image.automation().cancelling().containsKey(run.run())
                            ? Decision.nothing()
                            : Decision.change(new RunCancelling(run.run(), cancel.who()));
            case DISCARDING, CANCELLED -> Decision.nothing();
            case HELD ->
                    cannotCancel(run, "discard its outputs with 'runi runs discard " + run.run());
            case COMMITTING ->
                    cannotCancel(
                            run,
                            "wait for it to finish, or abandon it with 'runi runs discard "
                                    + run.run());
            case COMPLETED, FAILED ->
                    cannotCancel(run, "view it with 'runi runs show " + run.run());
        };
    }

    private static Decision cannotCancel(RunRecord run, String command) {
        return Decision.refuse(
                BarnError.CANNOT_CANCEL.problem(
                        "run '%s' is '%s', but must be 'pending' or 'running' to cancel it"
                                .formatted(run.run(), run.status().text()),
                        command + "'"));
    }

    private static Problem cancelled(String run, String who) {
        return BarnError.CANCELLED.problem(
                "run '" + run + "' was cancelled by " + who, "nothing was published; run it again");
    }

    /** Returns the report for a run that never started. */
    private static RunReport report(RunRecord run, BarnImage image, Problem problem) {
        QueuedRun queued = image.automation().queue().get(run.run());
        return RunReport.neverStarted(
                run,
                queued == null ? "" : queued.assignment().plan().isolation().text(),
                List.of(problem));
    }

    /** Returns the final record, with no row counts, for a run whose node is gone. */
    static RunEnded end(
            RunRecord run, @Nullable QueuedRun queued, RunStatus status, Problem problem) {
        RunReport report =
                new RunReport(
                        run.run(),
                        run.herd(),
                        status.text(),
                        run.dagDigest(),
                        queued == null ? "" : queued.assignment().plan().isolation().text(),
                        RunReport.Rows.NONE,
                        List.of(),
                        List.of(),
                        null,
                        0,
                        List.of(problem));
        return new RunEnded(run.run(), status, report);
    }

    /** Returns a rejection if the run was canceled and so cannot be committed or held. */
    static Optional<Decision> refused(String run, BarnImage image) {
        return Optional.ofNullable(image.automation().cancelling().get(run))
                .map(who -> Decision.refuse(cancelled(run, who)));
    }

    /** Finishes a run, and queues its next attempt if there is one. */
    static Decision ended(EndRun end, RunRecord run, BarnImage image) {
        Decision ended = Decision.change(new RunEnded(end.run(), end.status(), end.report()));
        Retry retry = end.retry();
        QueuedRun queued = image.automation().queue().get(end.run());
        if (retry == null
                || queued == null
                || end.status() != RunStatus.FAILED
                || Deployments.outlived(queued, image)
                || TaskRules.unsafe(end.run(), image)
                || image.automation().cancelling().containsKey(end.run())) {
            return ended;
        }
        if (image.runs().containsKey(retry.run())) {
            return Decider.taken(retry.run());
        }
        RunRecord next =
                new RunRecord(
                        retry.run(),
                        run.herd(),
                        run.scenario(),
                        run.dagDigest(),
                        run.lock(),
                        retry.notBefore(),
                        RunStatus.PENDING,
                        List.of(),
                        null,
                        run.origin());
        // Queue the retry first, so that watchers of the run know that it is not the last attempt.
        return ended.after(
                List.of(
                        new RunOpened(next),
                        new RunQueued(
                                elsewhere(
                                        queued.next(retry.run(), retry.notBefore()), run, image))));
    }

    /**
     * Returns the next attempt, which prefers another node if one can execute it. The failure may
     * have been specific to the node, such as a full disk.
     */
    private static QueuedRun elsewhere(QueuedRun next, RunRecord failed, BarnImage image) {
        Assignment placed = image.assignments().get(failed.run());
        return placed == null || next.reach() == null
                ? next
                : image.nodes().values().stream()
                        .filter(it -> !it.name().equals(placed.agent()))
                        .filter(it -> NodeFit.lacks(next, failed.lock(), it).isEmpty())
                        .findFirst()
                        .map(it -> next.placedOn(it.name()))
                        .orElse(next);
    }

    static BarnImage queued(BarnImage image, long index, RunQueued record) {
        QueuedRun queued = record.queued();
        return with(
                image,
                index,
                image.automation()
                        .runs(
                                Replay.persistent(image.automation().queue())
                                        .plus(queued.run(), queued),
                                image.automation().cancelling()));
    }

    static BarnImage cancelling(BarnImage image, long index, RunCancelling record) {
        return with(
                image,
                index,
                image.automation()
                        .runs(
                                image.automation().queue(),
                                Replay.persistent(image.automation().cancelling())
                                        .plus(record.run(), record.who())));
    }

    static BarnImage task(BarnImage image, long index, TaskState task) {
        SortedMap<String, TaskState> all = image.automation().tasks();
        String evicted = all.containsKey(task.key()) ? "" : TaskRules.evicted(image);
        return with(
                image,
                index,
                image.automation()
                        .withTasks(Replay.persistent(all).minus(evicted).plus(task.key(), task)));
    }

    /** Removes a finished run from the queue and from the pending cancellations. */
    static BarnImage settled(BarnImage image, long index, String run) {
        Automation now = image.automation();
        return now.queue().containsKey(run) || now.cancelling().containsKey(run)
                ? with(
                        image,
                        index,
                        now.runs(
                                Replay.persistent(now.queue()).minus(run),
                                Replay.persistent(now.cancelling()).minus(run)))
                : image;
    }

    static BarnImage with(BarnImage image, long index, Automation automation) {
        return new BarnImage(
                index,
                image.herds(),
                image.contracts(),
                image.dags(),
                image.runs(),
                image.assignments(),
                image.recorded(),
                image.governance(),
                image.bookmarks(),
                image.progress(),
                automation,
                image.nodes());
    }
}
