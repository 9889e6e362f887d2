package io.runink.barn.state;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnCommand.Fire;
import io.runink.api.barn.BarnCommand.PauseDeployment;
import io.runink.api.barn.BarnCommand.PutDeployment;
import io.runink.api.barn.BarnCommand.RemoveDeployment;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.DeploymentPut;
import io.runink.api.barn.BarnRecord.DeploymentRemoved;
import io.runink.api.barn.BarnRecord.MomentsDecided;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.error.EditDistance;
import io.runink.api.run.QueuedRun;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import io.runink.json.Json;
import io.runink.support.Sha256;
import io.runink.support.run.ContinuousRuns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides and replays changes to deployments. Due times are computed elsewhere; compare-and-swap
 * ensures that each scheduled time is processed once. All methods are pure.
 */
final class Deployments {

    private Deployments() {}

    static Decision decide(PutDeployment put, BarnImage image) {
        Deployment deployment = put.deployment();
        if (!image.herds().containsKey(deployment.herd())) {
            return Decider.unknownHerd(deployment.herd());
        }
        Deployed known = of(image, deployment.herd(), deployment.name());
        if (known != null && known.deployment().equals(deployment)) {
            return Decision.nothing();
        }
        String revision = put.revision();
        if (revision != null
                && !Sha256.hex(Json.bytes(image.basis(deployment.herd()))).startsWith(revision)) {
            return Decision.refuse(
                    BarnError.STALE_PLAN.problem(
                            "the plan is stale: herd '%s' or one of its deployments has changed"
                                    .formatted(deployment.herd()),
                            "nothing was deployed; review the plan again"));
        }
        return Decision.change(new DeploymentPut(next(known, deployment, put.now())));
    }

    /** Returns the state of a deployment after it is created or its definition is replaced. */
    static Deployed next(@Nullable Deployed known, Deployment deployment, Instant now) {
        if (known == null) {
            return new Deployed(deployment, false, now, Moments.after(now));
        }
        // A new schedule does not apply to scheduled times in the past.
        boolean same = known.deployment().trigger().equals(deployment.trigger());
        Moments moments = same ? known.moments() : changed(known, deployment, now);
        return known.with(deployment).with(moments);
    }

    private static Moments changed(Deployed known, Deployment other, Instant now) {
        Moments moments = known.moments();
        return moments.until(now)
                .news(moments.news().of(known.deployment().trigger(), other.trigger()));
    }

    static Decision decide(PauseDeployment pause, BarnImage image) {
        Deployed known = of(image, pause.herd(), pause.name());
        if (known == null) {
            return unknown(pause.herd(), pause.name(), image);
        }
        return known.paused() == pause.paused()
                ? Decision.nothing()
                : Decision.change(
                        new DeploymentPut(
                                known.paused(
                                        pause.paused(),
                                        pause.paused() ? known.since() : pause.now())));
    }

    static Decision decide(RemoveDeployment remove, BarnImage image) {
        Deployed known = of(image, remove.herd(), remove.name());
        return known == null
                ? unknown(remove.herd(), remove.name(), image)
                : new Decision(removal(known.deployment(), image), null);
    }

    /** Returns the records that remove a deployment, with its backfills and waiting runs. */
    static List<BarnRecord> removal(Deployment deployment, BarnImage image) {
        List<BarnRecord> records = new ArrayList<>(Backfills.stopped(deployment, image));
        Set<QueuedRun> stopped = new LinkedHashSet<>(image.waiting());
        // A continuous run may be waiting for changes.
        image.automation().open(deployment).stream()
                .filter(it -> ContinuousRuns.is(it.assignment()))
                .forEach(stopped::add);
        for (QueuedRun run : stopped) {
            if (image.deploymentKey(run).equals(deployment.key())) {
                BarnCommand.CancelRun cancel =
                        new BarnCommand.CancelRun(run.run(), "the removal of its deployment");
                records.addAll(RunQueue.decide(cancel, image).records());
            }
        }
        records.add(new DeploymentRemoved(deployment.herd(), deployment.name()));
        return records;
    }

    /** Returns whether a deployment queued the run, and has been removed since. */
    static boolean outlived(QueuedRun run, BarnImage image) {
        String key = image.deploymentKey(run);
        return !key.isEmpty() && !image.automation().deployments().containsKey(key);
    }

    static Decision decide(Fire fire, BarnImage image) {
        Deployed known = of(image, fire.herd(), fire.name());
        if (known == null
                || (known.paused() && fire.run() != null)
                || !known.moments().equals(fire.seen())) {
            return Decision.nothing();
        }
        BarnRecord decided = new MomentsDecided(fire.herd(), fire.name(), fire.decided());
        EnqueueRun run = fire.run();
        if (run == null) {
            return Decision.change(decided);
        }
        if (!run.opened().herd().equals(fire.herd())
                || !run.queued().deployment().equals(fire.name())) {
            return Decision.refuse(
                    BarnError.FOREIGN_ASSIGNMENT.problem(
                            ("run '%s' belongs to deployment '%s' and herd '%s', expected '%s' and"
                                            + " '%s'")
                                    .formatted(
                                            run.opened().run(),
                                            run.queued().deployment(),
                                            run.opened().herd(),
                                            fire.name(),
                                            fire.herd()),
                            "queue a run that was created for this deployment"));
        }
        // The deployment was replaced while the run was planned, so it must be planned again.
        if (!run.opened().dagDigest().equals(known.deployment().dagDigest())) {
            return Decision.nothing();
        }
        Decision queued = RunQueue.decide(run, image);
        return queued.refusal() == null ? queued.after(List.of(decided)) : queued;
    }

    static Decision unknown(String herd, String name, BarnImage image) {
        String prefix = Deployment.key(herd, "");
        List<String> names =
                image.automation().deployments().values().stream()
                        .map(Deployed::deployment)
                        .filter(it -> it.key().startsWith(prefix))
                        .map(Deployment::name)
                        .toList();
        return Decision.refuse(
                BarnError.UNKNOWN_DEPLOYMENT.problem(
                        "herd '" + herd + "' has no deployment '" + name + "'",
                        EditDistance.nearest(name, names)
                                .map(near -> "did you mean '" + near + "'?")
                                .orElse("see 'runi deployments list'")));
    }

    static BarnImage put(BarnImage image, long index, DeploymentPut put) {
        return with(
                image,
                index,
                Replay.persistent(image.automation().deployments())
                        .plus(put.deployed().deployment().key(), put.deployed()));
    }

    /** Returns the image with these deployments replacing those with the same keys. */
    static BarnImage changed(BarnImage image, long index, Map<String, Deployed> changed) {
        return with(
                image, index, Replay.persistent(image.automation().deployments()).plusAll(changed));
    }

    static BarnImage removed(BarnImage image, long index, DeploymentRemoved removed) {
        return with(
                image,
                index,
                Replay.persistent(image.automation().deployments())
                        .minus(Deployment.key(removed.herd(), removed.name())));
    }

    static BarnImage decided(BarnImage image, long index, MomentsDecided decided) {
        Deployed known = of(image, decided.herd(), decided.name());
        if (known == null) {
            throw new IllegalStateException("deployment '" + decided.name() + "' does not exist");
        }
        return put(image, index, new DeploymentPut(known.with(decided.moments())));
    }

    static @Nullable Deployed of(BarnImage image, String herd, String name) {
        return image.automation().deployments().get(Deployment.key(herd, name));
    }

    private static BarnImage with(
            BarnImage image, long index, SortedMap<String, Deployed> deployments) {
        return RunQueue.with(image, index, image.automation().deployed(deployments));
    }
}
