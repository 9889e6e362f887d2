package io.runink.barn.state;

import io.runink.api.barn.BarnCommand.DrainNode;
import io.runink.api.barn.BarnCommand.ForgetNode;
import io.runink.api.barn.BarnCommand.JoinNode;
import io.runink.api.barn.BarnCommand.LoseNode;
import io.runink.api.barn.BarnCommand.RequeueRun;
import io.runink.api.barn.BarnCommand.ResumeNode;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.NodeForgotten;
import io.runink.api.barn.BarnRecord.NodePut;
import io.runink.api.barn.BarnRecord.RunMoved;
import io.runink.api.barn.BarnRecord.RunQueued;
import io.runink.api.barn.BarnRecord.RunReleased;
import io.runink.api.barn.BarnRecord.RunRequeued;
import io.runink.api.error.Problem;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeSecret;
import io.runink.api.node.NodeState;
import io.runink.api.node.NodeState.Status;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Occupancy;
import io.runink.api.run.NodeFit;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.run.Standing;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import io.runink.barn.state.failover.Takeover;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides and replays changes to nodes, and handles the runs of lost nodes. All methods are pure.
 */
final class Nodes {

    /** A run that loses this many nodes may be the cause of their failure. */
    static final int LOSSES_MAX = 3;

    private Nodes() {}

    static Decision decide(JoinNode join, BarnImage image) {
        NodeOffer offer = join.offer();
        NodeState known = image.nodes().get(offer.name());
        if (known == null) {
            return changed(new NodeState(offer, join.life(), Status.READY, join.now()), image);
        }
        boolean lost = known.status() == Status.LOST;
        if (join.life() < known.life() || (lost && join.life() == known.life())) {
            return Decision.refuse(
                    BarnError.NODE_LOST.problem(
                            "node '%s' tried to join as incarnation '%d', expected one after '%d'"
                                    .formatted(offer.name(), join.life(), known.life()),
                            "no action is required; it rejoins as a new incarnation"));
        }
        if (join.life() == known.life()) {
            return offer.equals(known.offer())
                    ? Decision.nothing()
                    : changed(
                            new NodeState(
                                    offer,
                                    known.life(),
                                    known.status(),
                                    known.since(),
                                    known.until()),
                            image);
        }
        // A drained node keeps draining unless its server was restarted.
        Instant until = lost && join.until() != null ? known.until() : null;
        Status status = until == null ? Status.READY : Status.DRAINING;
        Decision joined =
                changed(new NodeState(offer, join.life(), status, join.now(), until), image);
        return lost ? joined : joined.after(orphans(known, image));
    }

    /** Stores a node's new state, and lets it take over unfinished commits from lost nodes. */
    private static Decision changed(NodeState node, BarnImage image) {
        List<BarnRecord> records = new ArrayList<>(List.of(new NodePut(node)));
        for (Assignment assignment : image.assignments().values()) {
            RunRecord run = image.runs().get(assignment.run());
            QueuedRun queued = image.automation().queue().get(assignment.run());
            NodeState former = image.nodes().get(assignment.agent());
            if (former != null
                    && former.status() == Status.LOST
                    && run != null
                    && run.status() != RunStatus.RUNNING
                    && queued != null
                    && Takeover.moves(queued)
                    && Takeover.inherits(node, run, queued, former.name())) {
                records.add(new RunMoved(run.run(), node.name(), 0));
            }
        }
        return new Decision(records, null);
    }

    static Decision decide(DrainNode drain, BarnImage image) {
        NodeState known = image.nodes().get(drain.node());
        if (known == null) {
            return unknown(drain.node());
        }
        if (known.status() == Status.LOST) {
            return Decision.refuse(
                    BarnError.NODE_LOST.problem(
                            "node '" + drain.node() + "' is lost and cannot be drained",
                            "if it is permanently gone, run 'runi nodes forget "
                                    + drain.node()
                                    + "'"));
        }
        return Decision.change(
                new NodePut(
                        new NodeState(
                                known.offer(),
                                known.life(),
                                Status.DRAINING,
                                known.status() == Status.DRAINING ? known.since() : drain.now(),
                                drain.until())));
    }

    static Decision decide(ResumeNode resume, BarnImage image) {
        NodeState known = image.nodes().get(resume.node());
        if (known == null) {
            return unknown(resume.node());
        }
        boolean lost = known.status() == Status.LOST;
        if (known.status() != Status.DRAINING && !(lost && known.until() != null)) {
            return Decision.nothing();
        }
        Status status = lost ? Status.LOST : Status.READY;
        return changed(new NodeState(known.offer(), known.life(), status, resume.now()), image);
    }

    static Decision decide(LoseNode lose, BarnImage image) {
        NodeState known = image.nodes().get(lose.node());
        if (known == null || known.life() != lose.life()) {
            return Decision.nothing();
        }
        List<BarnRecord> records = new ArrayList<>();
        if (known.status() != Status.LOST) {
            // Retain the drain deadline, in case the node is only disconnected.
            records.add(
                    new NodePut(
                            new NodeState(
                                    known.offer(),
                                    known.life(),
                                    Status.LOST,
                                    lose.now(),
                                    known.until())));
        }
        records.addAll(orphans(known, image));
        return new Decision(records, null);
    }

    static Decision decide(RequeueRun requeue, BarnImage image) {
        Assignment assignment = image.assignments().get(requeue.run());
        QueuedRun queued = image.automation().queue().get(requeue.run());
        return Decider.fenced(requeue.run(), requeue.token(), "requeue", image)
                .or(() -> RunQueue.refused(requeue.run(), image))
                .orElseGet(() ->
                        assignment == null || queued == null || !Takeover.moves(queued)
                                ? Decision.nothing()
                                : Decision.change(
                                                new RunRequeued(
                                                        requeue.run(), assignment.agent(), false))
                                        .after(
                                                favoured(
                                                        requeue.beneficiary(),
                                                        assignment.agent(),
                                                        image)));
    }

    /** Reserves the capacity of a preempted run for the run that preempted it. */
    private static List<BarnRecord> favoured(@Nullable String run, String node, BarnImage image) {
        QueuedRun waiting = run == null ? null : image.automation().queue().get(run);
        return waiting == null || image.assignments().containsKey(waiting.run())
                ? List.of()
                : List.of(new RunQueued(waiting.standing(Standing.of(waiting).roomOn(node))));
    }

    static Decision decide(ForgetNode forget, BarnImage image) {
        NodeState known = image.nodes().get(forget.node());
        if (known == null) {
            return unknown(forget.node());
        }
        if (known.status() != Status.LOST) {
            return Decision.refuse(
                    BarnError.NODE_WORKS.problem(
                            "node '%s' is '%s', but only a lost node can be forgotten"
                                    .formatted(forget.node(), known.status().text()),
                            "drain it with 'runi nodes drain "
                                    + forget.node()
                                    + "', and stop its server"));
        }
        List<BarnRecord> records = new ArrayList<>();
        for (RunRecord run : image.runs().values()) {
            Assignment assignment = image.assignments().get(run.run());
            QueuedRun queued = image.automation().queue().get(run.run());
            boolean waits =
                    run.status() == RunStatus.PENDING
                            && queued != null
                            && needs(queued, forget.node(), image);
            boolean there = assignment != null && assignment.agent().equals(forget.node());
            if (!run.status().ended() && (waits || there)) {
                records.addAll(ended(run, queued, forget.node()));
            }
        }
        records.add(new NodeForgotten(forget.node()));
        return new Decision(records, null);
    }

    /** Whether a waiting run requires storage that only this node has. */
    private static boolean needs(QueuedRun queued, String node, BarnImage image) {
        boolean asked = queued.assignment().agent().equals(node);
        return queued.storages().stream()
                .anyMatch(it ->
                        it.equals(NodeOffer.own(node))
                                || ((asked || isSecret(it, node))
                                        && image.nodes().values().stream()
                                                .filter(other -> !other.name().equals(node))
                                                .noneMatch(other ->
                                                        other.offer().storages().contains(it))));
    }

    /** Whether a storage is a secret file on this node, even if the run was since reassigned. */
    private static boolean isSecret(String storage, String node) {
        return NodeSecret.parse(storage).filter(it -> it.node().equals(node)).isPresent();
    }

    /** Returns the records that handle the runs of a node that was lost or restarted. */
    private static List<BarnRecord> orphans(NodeState gone, BarnImage image) {
        List<BarnRecord> records = new ArrayList<>();
        for (Assignment assignment : image.assignments().values()) {
            RunRecord run = image.runs().get(assignment.run());
            QueuedRun queued = image.automation().queue().get(assignment.run());
            if (!assignment.uses(gone.name())
                    || run == null
                    || queued == null
                    || !Takeover.moves(queued)) {
                continue;
            }
            if (run.status() != RunStatus.RUNNING) {
                // At this stage, guests have already finished their work.
                Takeover.heir(run, queued, gone.name(), image)
                        .filter(_ -> assignment.agent().equals(gone.name()))
                        .ifPresent(it -> records.add(new RunMoved(run.run(), it, 0)));
            } else if (image.automation().cancelling().containsKey(run.run())) {
                RunQueue.refused(run.run(), image)
                        .map(Decision::refusal)
                        .ifPresent(it ->
                                records.add(RunQueue.end(run, queued, RunStatus.CANCELLED, it)));
            } else if (lost(queued) >= LOSSES_MAX) {
                records.add(
                        RunQueue.end(
                                run, queued, RunStatus.FAILED, lostTooOften(run, gone.name())));
            } else {
                records.add(new RunRequeued(run.run(), gone.name(), true));
            }
        }
        return records;
    }

    private static int lost(QueuedRun queued) {
        Reach reach = queued.reach();
        return reach == null ? 0 : reach.lost();
    }

    private static Problem lostTooOften(RunRecord run, String node) {
        return BarnError.NODES_LOST.problem(
                "run '%s' lost its node '%d' times, most recently '%s'"
                        .formatted(run.run(), LOSSES_MAX + 1, node),
                "check whether the run crashes nodes, e.g. by exhausting memory; then run it"
                        + " again");
    }

    /** Returns the records that fail a run whose node is permanently gone, based on its status. */
    private static List<BarnRecord> ended(RunRecord run, @Nullable QueuedRun queued, String node) {
        Problem gone =
                BarnError.NODE_FORGOTTEN.problem(
                        "run '%s' needs node '%s', which is permanently gone"
                                .formatted(run.run(), node),
                        "check whether it left data in external systems, then run it again");
        List<BarnRecord> records = new ArrayList<>();
        if (run.status() == RunStatus.COMMITTING || run.status() == RunStatus.HELD) {
            records.add(new RunReleased(run.run(), false));
        }
        records.add(RunQueue.end(run, queued, RunStatus.FAILED, gone));
        return records;
    }

    static Decision unknown(String node) {
        return Decision.refuse(
                BarnError.UNKNOWN_NODE.problem(
                        "node '" + node + "' is not registered to execute runs",
                        "run 'runi nodes list' to see the nodes"));
    }

    /** Returns a rejection if a node cannot execute a run for a reason other than capacity. */
    static Optional<Decision> refused(
            QueuedRun queued, List<String> lock, NodeState node, Occupancy used) {
        boolean asked = queued.assignment().agent().equals(node.name());
        if (asked && node.status() == Status.LOST) {
            // Without a server, the CLI command executes its own run.
            return Optional.empty();
        }
        return NodeFit.lacks(queued, lock, node)
                .or(() -> NodeFit.meets(queued, node, used))
                .flatMap(it -> unfit(queued, node, it));
    }

    static Optional<Decision> unfit(QueuedRun queued, NodeState node, String why) {
        return Optional.of(
                Decision.refuse(
                        BarnError.NODE_UNFIT.problem(
                                "node '%s' cannot execute run '%s': it %s"
                                        .formatted(node.name(), queued.run(), why),
                                "no action is required; the run stays in the queue")));
    }

    static BarnImage put(BarnImage image, long index, NodeState node) {
        return with(image, index, Replay.persistent(image.nodes()).plus(node.name(), node));
    }

    static BarnImage forgotten(BarnImage image, long index, String node) {
        return with(image, index, Replay.persistent(image.nodes()).minus(node));
    }

    static BarnImage requeued(BarnImage image, long index, RunRequeued requeued) {
        String run = requeued.run();
        QueuedRun queued = image.automation().queue().get(run);
        BarnImage waiting =
                queued == null
                        ? image
                        : RunQueue.queued(
                                image,
                                index,
                                new BarnRecord.RunQueued(queued.anew(requeued.lost())));
        return Replay.runs(
                waiting,
                index,
                Replay.moved(image, run, RunStatus.PENDING, List.of(), null),
                Replay.persistent(image.assignments()).minus(run));
    }

    static BarnImage moved(BarnImage image, long index, RunMoved moved) {
        Assignment assignment = image.assignments().get(moved.run());
        return assignment == null
                ? image
                : Replay.runs(
                        image,
                        index,
                        image.runs(),
                        Replay.persistent(image.assignments())
                                .plus(
                                        moved.run(),
                                        assignment
                                                .placedOn(moved.node())
                                                .committedAt(moved.token())));
    }

    private static BarnImage with(BarnImage image, long index, SortedMap<String, NodeState> nodes) {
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
                image.automation(),
                nodes);
    }
}
