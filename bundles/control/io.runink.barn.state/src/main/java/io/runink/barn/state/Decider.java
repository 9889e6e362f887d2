package io.runink.barn.state;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.As;
import io.runink.api.barn.BarnCommand.Assign;
import io.runink.api.barn.BarnCommand.CallHook;
import io.runink.api.barn.BarnCommand.CancelRun;
import io.runink.api.barn.BarnCommand.CommitRun;
import io.runink.api.barn.BarnCommand.EndRun;
import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnCommand.Fill;
import io.runink.api.barn.BarnCommand.Fire;
import io.runink.api.barn.BarnCommand.HoldRun;
import io.runink.api.barn.BarnCommand.OpenBackfill;
import io.runink.api.barn.BarnCommand.OpenRun;
import io.runink.api.barn.BarnCommand.PauseDeployment;
import io.runink.api.barn.BarnCommand.PlaceRun;
import io.runink.api.barn.BarnCommand.PutContract;
import io.runink.api.barn.BarnCommand.PutDag;
import io.runink.api.barn.BarnCommand.PutDataKey;
import io.runink.api.barn.BarnCommand.PutDeployment;
import io.runink.api.barn.BarnCommand.PutHerd;
import io.runink.api.barn.BarnCommand.PutPolicy;
import io.runink.api.barn.BarnCommand.PutSecret;
import io.runink.api.barn.BarnCommand.ReleaseRun;
import io.runink.api.barn.BarnCommand.RemoveDeployment;
import io.runink.api.barn.BarnCommand.RemoveSecret;
import io.runink.api.barn.BarnCommand.ResetBookmarks;
import io.runink.api.barn.BarnCommand.StopBackfill;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import io.runink.barn.state.decision.DuplicateWork;
import io.runink.barn.state.failover.RunRelease;
import io.runink.barn.state.output.OpenOutputs;
import io.runink.barn.state.task.TaskRules;
import io.runink.barn.state.workflow.WorkflowDecisions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides commands as a pure function of the command and the image, with no clock or randomness.
 */
final class Decider {

    private Decider() {}

    /** Decides a command against an image. */
    static Decision decide(BarnCommand command, BarnImage image) {
        return switch (command) {
            case PutHerd put -> herd(put, image);
            case PutContract put -> contract(put, image);
            case PutDag put -> dag(put, image);
            case OpenRun open -> open(open, image);
            case EnqueueRun enqueue -> RunQueue.decide(enqueue, image);
            case PlaceRun place -> RunQueue.decide(place, image);
            case CancelRun cancel -> RunQueue.decide(cancel, image);
            case BarnCommand.JoinNode join -> Nodes.decide(join, image);
            case BarnCommand.DrainNode drain -> Nodes.decide(drain, image);
            case BarnCommand.ResumeNode resume -> Nodes.decide(resume, image);
            case BarnCommand.LoseNode lose -> Nodes.decide(lose, image);
            case BarnCommand.ForgetNode forget -> Nodes.decide(forget, image);
            case BarnCommand.RequeueRun requeue ->
                    TaskRules.unsafe(requeue.run(), image)
                            ? Decision.nothing()
                            : Nodes.decide(requeue, image);
            case BarnCommand.ChangeTask task -> RunQueue.decide(task.change(), image);
            case PutDeployment put -> Deployments.decide(put, image);
            case PauseDeployment pause -> Deployments.decide(pause, image);
            case RemoveDeployment remove -> Deployments.decide(remove, image);
            case BarnCommand.ApplyProject apply -> Projects.decide(apply, image);
            case Fire fire -> Deployments.decide(fire, image);
            case OpenBackfill open -> Backfills.decide(open, image);
            case StopBackfill stop -> Backfills.decide(stop, image);
            case Fill fill -> Backfills.decide(fill, image);
            case BarnCommand.RaiseNotice raise -> Alerts.decide(raise, image);
            case BarnCommand.AcknowledgeNotices acknowledge -> Alerts.decide(acknowledge, image);
            case BarnCommand.ReportDelivery report -> Alerts.decide(report, image);
            case BarnCommand.PutReceiver put -> Alerts.decide(put, image);
            case BarnCommand.RemoveReceiver remove -> Alerts.decide(remove, image);
            case CallHook call -> TriggerEvents.decide(call, image);
            case Assign assign -> assign(assign.assignment(), image);
            case CommitRun commit ->
                    fenced(commit.run(), commit.token(), "commit", image)
                            .or(() -> RunQueue.refused(commit.run(), image))
                            .or(() -> Bookmarks.refused(commit.run(), commit.bookmarks(), image))
                            .or(() -> awaited(commit.run(), commit.publications(), image))
                            .orElseGet(() -> committed(commit));
            case HoldRun hold -> hold(hold, image);
            case ReleaseRun release -> release(release, image);
            case ResetBookmarks reset -> Bookmarks.decide(reset, image);
            case BarnCommand.DiscardRows discard -> Bookmarks.decide(discard, image);
            case EndRun end -> end(end, image);
            case PutDataKey put -> Vaults.decide(put, image);
            case PutSecret put -> Vaults.decide(put, image);
            case RemoveSecret remove -> Vaults.decide(remove, image);
            case PutPolicy put -> Policies.decide(put, image);
            case BarnCommand.PutSession put -> Sessions.decide(put, image);
            case BarnCommand.EndSessions end -> Sessions.decide(end, image);
            case BarnCommand.PutFacts put -> FactChanges.decide(put, image);
            // PolicyEnforcement adds the changes of datasets.
            case BarnCommand.RecordDecision _, BarnCommand.RecordDatasets _ -> Decision.nothing();
            // These need the time, so PolicyEnforcement passes them to the method below.
            case BarnCommand.ChangeWorkflow _ -> throw new IllegalArgumentException("no time");
            case As as -> throw new IllegalArgumentException("unauthorized command of " + as.who());
        };
    }

    /** Decides a command at the leader's time, which only workflows record. */
    static Decision decide(BarnCommand command, BarnImage image, Instant now) {
        if (!(command instanceof BarnCommand.ChangeWorkflow(WorkflowChange change))) {
            return decide(command, image);
        }
        try {
            return new Decision(
                    new WorkflowDecisions(image, now, it -> decide(it, image).orThrow())
                            .decide(change),
                    null);
        } catch (RuninkException e) {
            return Decision.refuse(e.problems().getFirst());
        }
    }

    private static Decision herd(PutHerd put, BarnImage image) {
        return put.herd().equals(image.herds().get(put.herd().name()))
                ? Decision.nothing()
                : Decision.change(new BarnRecord.HerdPut(put.herd()));
    }

    private static Decision contract(PutContract put, BarnImage image) {
        if (!image.herds().containsKey(put.herd())) {
            return unknownHerd(put.herd());
        }
        String known =
                image.contracts().get(Replay.contractKey(put.herd(), put.id(), put.version()));
        if (known == null) {
            return Decision.change(
                    new BarnRecord.ContractPut(
                            put.herd(), put.id(), put.version(), put.hash(), put.recorded()));
        }
        if (known.equals(put.hash())) {
            return Decision.nothing();
        }
        return Decision.refuse(
                BarnError.CONTRACT_CHANGED.problem(
                        ("contract '%s' version '%s' of herd '%s' is already recorded with hash"
                                        + " '%s', not '%s'")
                                .formatted(put.id(), put.version(), put.herd(), known, put.hash()),
                        "give the contract a new version, because versions are immutable"));
    }

    private static Decision dag(PutDag put, BarnImage image) {
        if (!image.herds().containsKey(put.herd())) {
            return unknownHerd(put.herd());
        }
        return put.scenario().equals(image.dags().get(Replay.dagKey(put.herd(), put.digest())))
                ? Decision.nothing()
                : Decision.change(new BarnRecord.DagPut(put.herd(), put.scenario(), put.digest()));
    }

    private static Decision open(OpenRun open, BarnImage image) {
        if (!image.herds().containsKey(open.herd())) {
            return unknownHerd(open.herd());
        }
        if (image.runs().containsKey(open.run())) {
            return taken(open.run());
        }
        Optional<Decision> duplicate = DuplicateWork.refusal(open, image).map(Decision::refuse);
        if (duplicate.isPresent()) {
            return duplicate.get();
        }
        return Decision.change(
                new BarnRecord.RunOpened(
                        new RunRecord(
                                open.run(),
                                open.herd(),
                                open.scenario(),
                                open.dagDigest(),
                                open.lock(),
                                open.started(),
                                RunStatus.PENDING,
                                List.of(),
                                null,
                                open.origin() == null
                                        ? null
                                        : DuplicateWork.unmarked(open.origin()))));
    }

    private static Decision assign(Assignment assignment, BarnImage image) {
        RunRecord run = image.runs().get(assignment.run());
        if (run == null) {
            return unknownRun(assignment.run());
        }
        if (run.status() != RunStatus.PENDING) {
            return notPending(run);
        }
        return foreign(assignment, run)
                .orElseGet(
                        () -> Decision.change(new BarnRecord.Assigned(assignment.committedAt(0))));
    }

    /** Returns a rejection if the assignment's plan belongs to another herd or DAG. */
    static Optional<Decision> foreign(Assignment assignment, RunRecord run) {
        if (run.herd().equals(assignment.plan().herd())
                && run.dagDigest().equals(assignment.plan().dagDigest())) {
            return Optional.empty();
        }
        return Optional.of(
                Decision.refuse(
                        BarnError.FOREIGN_ASSIGNMENT.problem(
                                ("the plan is for herd '%s' and DAG '%s', but run '%s' has herd"
                                                + " '%s' and DAG '%s'")
                                        .formatted(
                                                assignment.plan().herd(),
                                                assignment.plan().dagDigest(),
                                                run.run(),
                                                run.herd(),
                                                run.dagDigest()),
                                "assign a plan that was created for this run")));
    }

    /**
     * Checks an attempt's fencing token. Returns a rejection if it may not commit or hold the run.
     */
    static Optional<Decision> fenced(String id, long token, String to, BarnImage image) {
        RunRecord run = image.runs().get(id);
        if (run == null) {
            return Optional.of(unknownRun(id));
        }
        Assignment assignment = image.assignments().get(id);
        if (run.status() != RunStatus.RUNNING || assignment == null) {
            return Optional.of(
                    Decision.refuse(
                            BarnError.NOT_RUNNING.problem(
                                    "run '%s' is '%s', but must be 'running' to %s it"
                                            .formatted(run.run(), run.status().text(), to),
                                    "its outputs were not published; start the run again")));
        }
        // Indexes start at 1, so a command in the batch that places the run cannot guess its token.
        if (token < 1 || token != assignment.token()) {
            return Optional.of(stale(run, token, assignment.token()));
        }
        return Optional.empty();
    }

    private static Decision stale(RunRecord run, long token, long expected) {
        return Decision.refuse(
                BarnError.STALE_TOKEN.problem(
                        "fencing token '%d' is not valid for run '%s', expected '%d'"
                                .formatted(token, run.run(), expected),
                        "another attempt owns the run; discard the outputs of this attempt"));
    }

    /**
     * Logs a commit that has a report as a hold followed by a release. These records retain the
     * report, and nodes of every version replay them identically.
     */
    private static Decision committed(CommitRun commit) {
        RunReport report = commit.report();
        Decision decision =
                report == null
                        ? Decision.change(
                                new BarnRecord.RunCommitting(commit.run(), commit.publications()))
                        : Decision.change(
                                new BarnRecord.RunHeld(commit.run(), commit.publications(), report),
                                new BarnRecord.RunReleased(commit.run(), true));
        return decision.after(Bookmarks.read(commit.run(), commit.bookmarks()));
    }

    /** Returns a rejection if another run is currently publishing one of the same outputs. */
    private static Optional<Decision> awaited(
            String run, List<RunRecord.Publication> publications, BarnImage image) {
        return OpenOutputs.taken(run, publications, image)
                .map(it ->
                        Decision.refuse(
                                BarnError.OUTPUT_TAKEN.problem(
                                        ("run '%s' writes '%s', which run '%s' is currently"
                                                        + " publishing")
                                                .formatted(run, it.target(), it.run()),
                                        ("wait for run '%s' to finish; if it is stuck, repair"
                                                        + " its outputs, or abandon it"
                                                        + " with 'runi runs discard %s'")
                                                .formatted(it.run(), it.run()))));
    }

    private static Decision hold(HoldRun hold, BarnImage image) {
        BarnRecord held = new BarnRecord.RunHeld(hold.run(), hold.publications(), hold.report());
        return fenced(hold.run(), hold.token(), "hold", image)
                .or(() -> RunQueue.refused(hold.run(), image))
                .or(() -> Bookmarks.refused(hold.run(), hold.bookmarks(), image))
                .orElseGet(() ->
                        Decision.change(held).after(Bookmarks.read(hold.run(), hold.bookmarks())));
    }

    private static Decision release(ReleaseRun release, BarnImage image) {
        RunRecord run = image.runs().get(release.run());
        if (run == null) {
            return unknownRun(release.run());
        }
        boolean committing = run.status() == RunStatus.COMMITTING;
        if (run.status() == RunStatus.HELD || (committing && !release.publish())) {
            Optional<Decision> refused =
                    release.publish()
                            ? Bookmarks.overtaken(run, image)
                                    .or(() -> awaited(run.run(), run.publications(), image))
                            : Optional.empty();
            return refused.orElseGet(
                    () -> Decision.change(RunRelease.records(run, release.publish())));
        }
        boolean done =
                release.publish()
                        ? committing || run.status() == RunStatus.COMPLETED
                        : run.status() == RunStatus.DISCARDING
                                || run.status() == RunStatus.CANCELLED;
        return done
                ? Decision.nothing()
                : Decision.refuse(
                        BarnError.NOT_HELD.problem(
                                "run '%s' is '%s', but must be 'held' to %s it"
                                        .formatted(
                                                run.run(),
                                                run.status().text(),
                                                release.publish() ? "publish" : "discard"),
                                "run 'runi runs list' to see the held runs"));
    }

    private static Decision end(EndRun end, BarnImage image) {
        RunRecord run = image.runs().get(end.run());
        if (run == null) {
            return unknownRun(end.run());
        }
        if (run.status().ended()) {
            return Decision.nothing();
        }
        Assignment assignment = image.assignments().get(end.run());
        Long token = end.token();
        long placed = assignment == null ? 0 : assignment.token();
        if (token != null && token != placed) {
            return stale(run, token, placed);
        }
        boolean completed = end.status() == RunStatus.COMPLETED;
        boolean early = completed && run.status() == RunStatus.PENDING;
        boolean spared = run.status() == RunStatus.DISCARDING && completed;
        if (!end.status().ended() || early || spared || run.status() == RunStatus.HELD) {
            return Decision.refuse(
                    BarnError.NO_END.problem(
                            "run '%s' is '%s' and cannot finish as '%s'"
                                    .formatted(run.run(), run.status().text(), end.status().text()),
                            "release it if it is held; use 'completed' only if it ran and was not"
                                    + " discarded, otherwise 'cancelled' or 'failed'"));
        }
        if (run.status() == RunStatus.COMMITTING && !completed) {
            return Decision.refuse(
                    BarnError.MUST_COMPLETE.problem(
                            "run '%s' is committing and cannot finish as '%s', expected 'completed'"
                                    .formatted(run.run(), end.status().text()),
                            "publish the files it recorded, then complete it"));
        }
        return RunQueue.ended(end, run, image);
    }

    static Decision taken(String run) {
        return Decision.refuse(
                BarnError.RUN_TAKEN.problem(
                        "run '" + run + "' already exists", "open the run with a new ID"));
    }

    static Decision notPending(RunRecord run) {
        return Decision.refuse(
                BarnError.NOT_PENDING.problem(
                        "run '%s' is '%s', but must be 'pending' to place it"
                                .formatted(run.run(), run.status().text()),
                        "place each run only once"));
    }

    static Decision unknownHerd(String herd) {
        return Decision.refuse(
                BarnError.UNKNOWN_HERD.problem(
                        "herd '" + herd + "' is not registered",
                        "run 'runi herd init " + herd + "' or 'runi herd apply FILE' first"));
    }

    static Decision unknownRun(String run) {
        return Decision.refuse(
                BarnError.UNKNOWN_RUN.problem(
                        "run '" + run + "' does not exist",
                        "run 'runi runs list' to see the runs"));
    }
}
