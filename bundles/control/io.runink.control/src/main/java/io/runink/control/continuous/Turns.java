package io.runink.control.continuous;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.json.Json;
import io.runink.support.Sha256;
import io.runink.support.run.ContinuousRuns;
import io.runink.support.run.RunAttributes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps continuous runs apart from erasures, and from other runs that need their bookmarks. */
public final class Turns {

    private final BarnImage image;
    private final Instant now;
    private final List<RunRecord> continuous;

    public Turns(BarnImage image, Instant now) {
        this.image = image;
        this.now = now;
        this.continuous = ContinuousRuns.unfinished(image).toList();
    }

    /** Returns what has precedence over the runs of a deployment. */
    Optional<String> before(Deployment deployment) {
        if (ContinuousRuns.suspended(deployment.herd(), image, now)) {
            return Optional.of("an erasure");
        }
        return image.automation().queue().keySet().stream()
                .flatMap(it -> Stream.ofNullable(image.runs().get(it)))
                .filter(it -> !ContinuousRuns.is(it) && concerns(it, deployment))
                .findFirst()
                .map(it -> "run '" + it.run() + "'");
    }

    /** Returns whether a run does the work of a deployment, or replays its rows. */
    static boolean concerns(RunRecord run, Deployment deployment) {
        RunOrigin origin = run.origin();
        if (origin == null || !run.herd().equals(deployment.herd())) {
            return false;
        }
        boolean same =
                origin.deployment().isEmpty()
                        ? run.scenario().equals(deployment.scenario())
                                && origin.parameters()
                                        .entrySet()
                                        .containsAll(deployment.parameters().entrySet())
                                && (origin.replay() != null
                                        || origin.outputs()
                                                .keySet()
                                                .equals(deployment.outputs().keySet()))
                        : origin.deployment().equals(deployment.name());
        return same && !RunAttributes.of(origin).internal();
    }

    /** Returns what a queued run must wait for. */
    public Optional<String> awaited(QueuedRun queued) {
        RunRecord run = continuous.isEmpty() ? null : image.runs().get(queued.run());
        if (run == null) {
            return Optional.empty();
        }
        if (ContinuousRuns.is(run)) {
            return deployment(run).flatMap(this::before);
        }
        // A held run may never end, so the other run starts and reports it.
        return continuous.stream()
                .filter(it -> it.status() != RunStatus.PENDING && it.status() != RunStatus.HELD)
                .filter(it -> deployment(it).filter(own -> concerns(run, own)).isPresent())
                .findFirst()
                .map(it -> "continuous run '" + it.run() + "'");
    }

    /** Returns a run as the scheduler must see it: not due yet, unless it is its turn. */
    public QueuedRun deferred(QueuedRun queued) {
        return awaited(queued).isPresent() ? queued.startingAt(now.plusSeconds(1)) : queued;
    }

    private Optional<Deployment> deployment(RunRecord run) {
        return Optional.ofNullable(run.origin())
                .map(it -> Deployment.key(run.herd(), it.deployment()))
                .map(it -> image.automation().deployments().get(it))
                .map(Deployed::deployment);
    }

    /** Returns the commands that stop a deployment's continuous runs, if they must yield. */
    public List<BarnCommand> cancellations(Deployed deployed) {
        return continuous.stream()
                .filter(it -> concerns(it, deployed.deployment()))
                .filter(it -> it.status() == RunStatus.PENDING || it.status() == RunStatus.RUNNING)
                .filter(it -> !image.automation().cancelling().containsKey(it.run()))
                .<BarnCommand>flatMap(it ->
                        reason(it, deployed).stream()
                                .map(who -> new BarnCommand.CancelRun(it.run(), who)))
                .toList();
    }

    private Optional<String> reason(RunRecord run, Deployed deployed) {
        if (deployed.paused()) {
            return Optional.of("the pause of its deployment");
        }
        return isCurrent(run, deployed.deployment())
                ? before(deployed.deployment())
                : Optional.of("a change of its deployment");
    }

    /** Returns whether a continuous run was planned from this version of its deployment. */
    static boolean isCurrent(RunRecord run, Deployment deployment) {
        RunOrigin origin = run.origin();
        return origin != null
                && deployment.trigger().continuous().isPresent()
                && run.dagDigest().equals(deployment.dagDigest())
                && RunAttributes.of(origin).revision().equals(revision(deployment));
    }

    /** Identifies the options of a deployment, which a run has only in their resolved form. */
    static String revision(Deployment it) {
        List<Object> options =
                List.of(
                        it.workspace(),
                        it.inputs(),
                        it.outputs(),
                        it.parameters(),
                        it.access(),
                        String.valueOf(it.isolation()));
        return Sha256.hex(Json.bytes(options)).substring(0, 8);
    }
}
