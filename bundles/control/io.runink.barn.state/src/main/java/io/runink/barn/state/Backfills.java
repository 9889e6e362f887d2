package io.runink.barn.state;

import io.runink.api.access.Policy;
import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnCommand.Fill;
import io.runink.api.barn.BarnCommand.OpenBackfill;
import io.runink.api.barn.BarnCommand.StopBackfill;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.BackfillMoved;
import io.runink.api.barn.BarnRecord.BackfillPut;
import io.runink.api.barn.BarnRecord.DeploymentPut;
import io.runink.api.barn.BarnRecord.RunEnded;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Partition;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import io.runink.barn.state.decision.DuplicateWork;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;

/**
 * Decides and replays changes to backfills, and tracks completed partitions. The next partition is
 * chosen elsewhere; compare-and-swap ensures that each is processed once. All methods are pure.
 */
final class Backfills {

    /** Maximum number of backfills. Beyond it, the oldest with no remaining work is evicted. */
    static final int KEPT = 100;

    /** The error that an agent reports for unfinished runs that it finds at startup. */
    private static final String AGENT_ENDED = "RNK-AGENT-006";

    private Backfills() {}

    static Decision decide(OpenBackfill open, BarnImage image) {
        Backfill backfill = open.backfill();
        Deployed deployed = image.automation().deployments().get(backfill.key());
        if (deployed == null) {
            return Deployments.unknown(backfill.herd(), backfill.deployment(), image);
        }

        if (deployed.deployment().rules().partition() == Partition.NONE) {
            return Decision.refuse(
                    BarnError.NO_PARTITIONS.problem(
                            "deployment '" + backfill.deployment() + "' is not partitioned",
                            "deploy it again with --partition set to hour, day or month"));
        }
        SortedMap<String, Backfill> known = image.automation().backfills();
        if (known.containsKey(backfill.id())) {
            return Decision.nothing();
        }
        return known.size() >= KEPT && forgotten(image).isEmpty()
                ? Decision.refuse(
                        BarnError.BACKFILLS_FULL.problem(
                                "the limit of '"
                                        + known.size()
                                        + "' active backfills has been reached",
                                "wait for one to finish; run 'runi backfill list' to see them"))
                : Decision.change(new BackfillPut(backfill));
    }

    static Decision decide(StopBackfill stop, BarnImage image) {
        Backfill known = image.automation().backfills().get(stop.backfill());
        if (known == null) {
            return Decision.refuse(
                    BarnError.UNKNOWN_BACKFILL.problem(
                            "backfill '" + stop.backfill() + "' does not exist",
                            "run 'runi backfill list' to see the backfills"));
        }
        if (!stop.stopped() && !image.automation().deployments().containsKey(known.key())) {
            return Deployments.unknown(known.herd(), known.deployment(), image);
        }
        return known.stopped() == stop.stopped()
                ? Decision.nothing()
                : Decision.change(new BackfillPut(known.stopped(stop.stopped())));
    }

    static Decision decide(Fill fill, BarnImage image) {
        Backfill known = image.automation().backfills().get(fill.backfill());
        if (known == null || known.stopped() || !known.next().equals(fill.seen())) {
            return Decision.nothing();
        }
        BarnRecord moved =
                new BackfillMoved(fill.backfill(), fill.next(), fill.refused(), fill.reason());
        EnqueueRun run = fill.run();
        Deployed deployed = image.automation().deployments().get(known.key());
        // The deployment became a workflow while the run was planned.
        if (run != null && deployed != null && !deployed.deployment().workflow().isEmpty()) {
            return Decision.nothing();
        }
        if (run == null) {
            return Decision.change(moved);
        }
        if (!run.queued().backfill().equals(known.id())
                || !run.opened().herd().equals(known.herd())) {
            return Decision.refuse(
                    BarnError.FOREIGN_ASSIGNMENT.problem(
                            ("run '%s' belongs to backfill '%s' and herd '%s', expected '%s' and"
                                            + " '%s'")
                                    .formatted(
                                            run.opened().run(),
                                            run.queued().backfill(),
                                            run.opened().herd(),
                                            known.id(),
                                            known.herd()),
                            "queue a run that was created for this backfill"));
        }
        if (image.automation().open(known).size() >= known.together()) {
            return Decision.refuse(
                    BarnError.NO_ROOM.problem(
                            "backfill '%s' has reached its limit of '%d' concurrent runs"
                                    .formatted(known.id(), known.together()),
                            "no action is required; it continues when a run finishes"));
        }
        Decision queued =
                DuplicateWork.refusal(known, run.queued().assignment().partition(), image)
                        .map(Decision::refuse)
                        .orElseGet(() -> RunQueue.decide(run, image));
        return queued.refusal() == null ? queued.after(List.of(moved)) : queued;
    }

    /** Returns the records that stop the backfills of a removed deployment. */
    static List<BarnRecord> stopped(Deployment removed, BarnImage image) {
        return image.automation().backfills().values().stream()
                .filter(it -> it.key().equals(removed.key()) && !it.stopped() && !it.decided())
                .<BarnRecord>map(it -> new BackfillPut(it.stopped(true)))
                .toList();
    }

    /** Returns the herd of a backfill, or the wildcard if the backfill is unknown. */
    static String herd(String backfill, BarnImage image) {
        Backfill known = image.automation().backfills().get(backfill);
        return known == null ? Policy.ALL : known.herd();
    }

    static BarnImage put(BarnImage image, long index, Backfill backfill) {
        PSortedMap<String, Backfill> all = Replay.persistent(image.automation().backfills());
        if (!all.containsKey(backfill.id()) && all.size() >= KEPT) {
            all = all.minus(forgotten(image).map(Backfill::id).orElse(""));
        }
        return with(image, index, all.plus(backfill.id(), backfill));
    }

    private static Optional<Backfill> forgotten(BarnImage image) {
        Automation now = image.automation();
        return now.backfills().values().stream()
                .filter(it -> it.stopped() || it.decided())
                .filter(it -> now.open(it).isEmpty())
                .min(Comparator.comparing(Backfill::asked).thenComparing(Backfill::id));
    }

    static BarnImage moved(BarnImage image, long index, BackfillMoved moved) {
        Backfill known = image.automation().backfills().get(moved.backfill());
        if (known == null) {
            throw new IllegalStateException("backfill '" + moved.backfill() + "' does not exist");
        }
        Backfill now = known.next(moved.next());
        return put(
                image,
                index,
                moved.refused().isEmpty()
                        ? now
                        : now.failed(new PartitionKey(moved.refused()), moved.reason()));
    }

    /**
     * Updates the status of a partition when its run finishes.
     *
     * @param image the image before the run finished
     */
    static BarnImage ended(BarnImage image, long index, RunEnded ended) {
        RunRecord run = image.runs().get(ended.run());
        RunOrigin origin = run == null ? null : run.origin();
        if (run == null || origin == null || !origin.asDeployed()) {
            return image;
        }
        PartitionKey partition = PartitionKey.parse(origin.partition()).orElse(null);
        if (partition == null) {
            return image;
        }
        String deployment = Deployment.key(run.herd(), origin.deployment());
        QueuedRun queued = image.automation().queue().get(run.run());
        String own = queued == null ? "" : queued.backfill();
        boolean complete = ended.status() == RunStatus.COMPLETED;
        PSortedMap<String, Backfill> all = Replay.persistent(image.automation().backfills());
        for (Backfill each : image.automation().backfills().values()) {
            boolean concerned = each.id().equals(own);
            if (complete
                    && each.key().equals(deployment)
                    && (concerned || each.failed().contains(partition))) {
                all = all.plus(each.id(), each.done(partition));
            } else if (!complete && concerned) {
                all =
                        all.plus(
                                each.id(),
                                interrupted(ended) && !each.again()
                                        ? again(each, partition)
                                        : each.failed(partition, run.run()));
            }
        }
        BarnImage filled = with(image, index, all);
        return complete ? completed(filled, index, deployment, partition) : filled;
    }

    /** Whether the run failed because its agent stopped, which is unrelated to the partition. */
    private static boolean interrupted(RunEnded ended) {
        return ended.report().problems().stream().anyMatch(it -> it.code().equals(AGENT_ENDED));
    }

    /** Rewinds a backfill to a partition. Later partitions already processed are not repeated. */
    private static Backfill again(Backfill backfill, PartitionKey partition) {
        boolean behind = backfill.decided() || backfill.next().compareTo(partition.text()) > 0;
        return behind ? backfill.next(partition.text()) : backfill;
    }

    private static BarnImage completed(
            BarnImage image, long index, String deployment, PartitionKey partition) {
        @Nullable Deployed known = image.automation().deployments().get(deployment);
        // A workflow completes its partition only when all of its scenarios have ended.
        return known == null
                        || !known.deployment().workflow().isEmpty()
                        || !known.deployment().rules().partition().has(partition)
                ? image
                : Deployments.put(
                        image,
                        index,
                        new DeploymentPut(known.with(known.complete().with(partition))));
    }

    private static BarnImage with(
            BarnImage image, long index, SortedMap<String, Backfill> backfills) {
        return RunQueue.with(image, index, image.automation().filling(backfills));
    }

    static boolean haveUsers(BarnImage image) {
        return image.automation().backfills().values().stream()
                .anyMatch(it -> !it.user().isEmpty());
    }
}
