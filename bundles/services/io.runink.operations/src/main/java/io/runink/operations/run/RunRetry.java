package io.runink.operations.run;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.TaskError;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameters;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.service.ServiceError;
import io.runink.service.registry.DagRegistry;
import io.runink.service.run.RunFilter;
import io.runink.service.run.RunPurpose;
import io.runink.service.run.RunService.RetryCode;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.StoredRuns;
import io.runink.support.run.RunAttributes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Builds the request that repeats a failed or canceled run. */
public record RunRetry(ServiceContext context, Supplier<DagRegistry> registry, RunRecord run) {

    /** A repetition may have started on a node whose clock is behind. */
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    /**
     * Returns the request. The DAG was admitted for an earlier run or a deployment, so its masks
     * are checked again only if it may now write other datasets.
     *
     * @throws io.runink.api.error.RuninkException if the run cannot be retried
     */
    public RunRequest request(@Nullable RetryCode code) {
        RunOrigin origin = run.origin();
        if (run.status() != RunStatus.FAILED && run.status() != RunStatus.CANCELLED) {
            throw ServiceError.NOT_RETRIABLE.exception(
                    "run '"
                            + run.run()
                            + "' is '"
                            + run.status().text()
                            + "', expected a failed or canceled run",
                    "run its DAG with 'runi run'");
        }
        if (origin == null) {
            throw ServiceError.NOT_RETRIABLE.exception(
                    "run '"
                            + run.run()
                            + "' was started by an earlier version of Runink, which did not"
                            + " record its options",
                    "run its DAG with 'runi run'");
        }
        RowReplay replay = origin.replay();
        if (replay != null) {
            throw ServiceError.NOT_RETRIABLE.exception(
                    "run '" + run.run() + "' is a replay of rejected rows and cannot be retried",
                    "replay them again: runi quarantine replay " + replay.run());
        }
        BarnImage image = context.barn().image();
        rejectComplete(origin, image);
        String digest = code == RetryCode.LATEST ? latest(origin, image) : run.dagDigest();
        DagArchive archive = archive(digest).inHerd(run.herd());
        DagStore.rejectInternal(archive.dag());
        if (archive.dag().policy().step() != null
                && (!origin.deployment().isEmpty() || inWorkflow(image))) {
            throw ServiceError.NOT_RETRIABLE.exception(
                    "run '" + run.run() + "' belongs to a workflow, and cannot be retried alone",
                    "find it with 'runi workflows list', and retry the workflow");
        }
        if (redirected(origin, archive)) {
            registry.get()
                    .admit(
                            context.caller().inHerd(run.herd()).at(Path.of(origin.workspace())),
                            new DagRegistry.AdmissionRequest(
                                    archive,
                                    origin.outputs(),
                                    "",
                                    origin.parameters(),
                                    origin.inputs()));
        }
        return RunRequest.builder(archive, Path.of(origin.workspace()))
                .inputs(origin.inputs())
                .outputs(origin.outputs())
                .isolation(origin.isolation())
                .access(origin.access())
                .again(RunAttributes.of(origin).forRetry().entries())
                .partition(origin.partition())
                .parameters(Parameters.declared(archive.dag().parameters(), origin.parameters()))
                .deployment(origin.deployment())
                .retried(run.run())
                .task(taskKey(origin, image))
                .engine(origin.engine())
                .build();
    }

    /** Rejects a run that was already repeated, because a sink that appends would get it twice. */
    public void rejectRepeated() {
        Optional<RunRecord> later =
                new StoredRuns(context)
                        .select(
                                RunFilter.ALL
                                        .from(run.started().minus(CLOCK_SKEW))
                                        .where(it ->
                                                it.scenario().equals(run.scenario())
                                                        || it.purpose() != RunPurpose.DATA))
                        .filter(this::repeats)
                        .findFirst();
        if (later.isPresent()) {
            throw ServiceError.NOT_RETRIABLE.exception(
                    "run '%s' was already repeated by run '%s'"
                            .formatted(run.run(), later.get().run()),
                    "check that run; to repeat this one anyway, retry it individually");
        }
    }

    /** An automatic retry does not name the attempt before it, but has the same origin. */
    private boolean repeats(RunRecord other) {
        return run.run().equals(RunPurpose.parent(other))
                || (other.started().isAfter(run.started())
                        && other.herd().equals(run.herd())
                        && other.dagDigest().equals(run.dagDigest())
                        && Objects.equals(other.origin(), run.origin()));
    }

    /** Returns the key of the run's task; empty if the run was not permitted to execute one. */
    private String taskKey(RunOrigin origin, BarnImage image) {
        String key = origin.task();
        if (key != null
                && !image.runs().containsKey(run.run())
                && !image.automation().tasks().containsKey(key)) {
            throw TaskError.TAKEN.exception(
                    "run '" + run.run() + "' is too old to tell whether its task had an effect",
                    "check its effect, then start a new run");
        }
        return key == null ? "" : key;
    }

    /** A workflow knows only the latest attempt of a scenario, so earlier ones match by DAG. */
    private boolean inWorkflow(BarnImage image) {
        return image.automation().workflows().values().stream()
                .filter(it -> it.herd().equals(run.herd()))
                .flatMap(it -> it.members().stream())
                .anyMatch(it -> it.dag().equals(run.dagDigest()));
    }

    /** Returns whether an address has changed, or another DAG receives the run's values. */
    private boolean redirected(RunOrigin origin, DagArchive archive) {
        Herd herd = context.platformBarn().image().herds().get(run.herd());
        Map<String, Connection> now = herd == null ? Map.of() : herd.connections();
        boolean bound =
                archive.dag().format() >= Dag.BOUND
                        || !origin.inputs().isEmpty()
                        || !origin.outputs().isEmpty();
        return (bound && !archive.digest().equals(run.dagDigest()))
                || origin.connections().entrySet().stream()
                        .anyMatch(it ->
                                !now.getOrDefault(it.getKey(), it.getValue())
                                        .address()
                                        .equals(it.getValue().address()));
    }

    /** Rejects a partition that another run has completed in the meantime. */
    private void rejectComplete(RunOrigin origin, BarnImage image) {
        Deployed deployed =
                image.automation()
                        .deployments()
                        .get(Deployment.key(run.herd(), origin.deployment()));
        Optional<PartitionKey> partition = PartitionKey.parse(origin.partition());
        if (deployed != null && partition.filter(deployed.complete()::contains).isPresent()) {
            throw ServiceError.NOT_RETRIABLE.exception(
                    "partition '"
                            + origin.partition()
                            + "' of deployment '"
                            + origin.deployment()
                            + "' already has a completed run",
                    "to run it again anyway: runi backfill %s --herd %s --from %s --to %s --again"
                            .formatted(
                                    origin.deployment(),
                                    run.herd(),
                                    origin.partition(),
                                    origin.partition()));
        }
    }

    private String latest(RunOrigin origin, BarnImage image) {
        return image.automation().deployments().values().stream()
                .map(Deployed::deployment)
                .flatMap(all ->
                        all.members().stream()
                                .filter(it ->
                                        all.workflow().isEmpty()
                                                || it.scenario().equals(run.scenario())))
                .filter(it -> it.herd().equals(run.herd()))
                .filter(it ->
                        origin.deployment().isEmpty()
                                ? it.scenario().equals(run.scenario())
                                : it.name().equals(origin.deployment()))
                .map(Deployment::dagDigest)
                .findFirst()
                .or(() ->
                        new PastRuns(context)
                                .latest(
                                        RunFilter.ALL.ofPipeline(run.herd(), run.scenario()),
                                        it -> !retried(it))
                                .map(RunRecord::dagDigest))
                .orElse(run.dagDigest());
    }

    /** A retry may have used an old DAG, so it does not count as the latest. */
    private static boolean retried(RunRecord other) {
        RunOrigin origin = other.origin();
        return origin != null && !origin.retried().isEmpty();
    }

    private DagArchive archive(String digest) {
        Path jar = DagStore.fetched(context.kernel(), context.files(), digest);
        if (!Files.exists(jar)) {
            throw ServiceError.CODE_GONE.exception(
                    "DAG '" + digest + "' of run '" + run.run() + "' is no longer stored",
                    "add '--code latest', or compile the scenario and run it; 'runi config set"
                            + " retention dags-days' sets how long DAGs are retained");
        }
        return context.value(context.compiler().open(jar.toString(), jar));
    }
}
