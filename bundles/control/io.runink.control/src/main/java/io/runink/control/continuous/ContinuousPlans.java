package io.runink.control.continuous;

import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnCommand.OpenRun;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.RunCause;
import io.runink.api.deploy.Settings;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.Assignment;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunIds;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.control.error.ControlError;
import io.runink.support.run.ContinuousCheck;
import io.runink.support.run.ContinuousRuns;
import io.runink.support.run.RunAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Checks continuous deployments, and turns their planned runs into continuous ones. */
public final class ContinuousPlans {

    /** Lineage expires after whole days, and catalogs show the time of its last event. */
    private static final Duration SHARED_MAX = Duration.ofHours(1);

    private ContinuousPlans() {}

    /**
     * Rejects a continuous deployment whose options the compiler would have rejected.
     *
     * @param dag with the URIs that its runs use
     */
    public static void check(Deployment deployment, Dag dag, Plugins plugins) {
        List<Problem> problems = new ArrayList<>();
        BiConsumer<String, String> report =
                (message, remedy) ->
                        problems.add(ControlError.NOT_CONTINUOUS.problem(message, remedy));
        ContinuousCheck.check(
                dag.nodes(),
                dag.policy().step() != null,
                Settings.of(deployment.trigger(), deployment.rules()),
                plugins,
                report);
        if (!deployment.engine().isEmpty()) {
            report.accept("continuous runs cannot use an engine", "deploy it without '--on'");
        }
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
    }

    /** Adds the attributes by which {@link ContinuousRuns} recognizes a run. */
    public static EnqueueRun mark(EnqueueRun run, Deployment deployment, BarnImage image) {
        OpenRun open = run.opened();
        QueuedRun queued = run.queued();
        RunOrigin origin = Objects.requireNonNull(open.origin());
        boolean fast =
                deployment.trigger().continuous().orElseThrow().compareTo(ContinuousRuns.SLOW) < 0;
        String lineage = fast ? shared(open, deployment, image) : "";
        RunAttributes attributes =
                RunAttributes.of(origin)
                        .withCause(new RunCause(RunCause.Kind.CONTINUOUS, ""))
                        .withSharedLineage(lineage)
                        .withRevision(Turns.revision(deployment));
        Assignment assigned = queued.assignment();
        return new EnqueueRun(
                new OpenRun(
                        open.run(),
                        open.herd(),
                        open.scenario(),
                        open.dagDigest(),
                        open.lock(),
                        open.started(),
                        attributes.applyTo(origin)),
                queued.placedAs(
                        RunAttributes.of(assigned).withSharedLineage(lineage).applyTo(assigned)));
    }

    /** Returns the run whose lineage a new one would repeat; empty if it needs its own. */
    private static String shared(OpenRun next, Deployment deployment, BarnImage image) {
        String oldest = RunIds.next(next.started().minus(SHARED_MAX), () -> 0);
        return image.runs().values().stream()
                .filter(it -> Turns.concerns(it, deployment))
                .max(Comparator.comparing(RunRecord::started))
                .filter(it -> it.status() == RunStatus.COMPLETED && Turns.isCurrent(it, deployment))
                .filter(it ->
                        it.lock().equals(next.lock())
                                && options(it.origin()).equals(options(next.origin())))
                .map(ContinuousRuns::lineage)
                .filter(it -> it.compareTo(oldest) > 0)
                .orElse("");
    }

    private static Optional<RunOrigin> options(@Nullable RunOrigin origin) {
        return Optional.ofNullable(origin)
                .map(it -> RunAttributes.of(it).withoutCause().applyTo(it));
    }
}
