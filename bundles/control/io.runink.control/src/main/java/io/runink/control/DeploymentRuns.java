package io.runink.control;

import static io.runink.control.DownstreamDeployments.awaiting;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Partitions;
import io.runink.api.deploy.RunCause;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRequest;
import io.runink.api.workflow.Workflow;
import io.runink.control.backfill.BackfillRuns;
import io.runink.support.run.StoredSentences;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Plans the runs of deployments in the same way as manually started runs.
 *
 * @param dags opens a DAG by its digest
 */
record DeploymentRuns(
        RunPlanner planner, Function<String, DagArchive> dags, Partitions partitions, Barn store)
        implements DueRuns.Preparation, BackfillRuns.Preparation {

    /** Returns the URIs that a deployment writes; empty if its DAG is missing. */
    List<String> outputs(Deployment deployment) {
        Herd herd = store.image().herds().get(deployment.herd());
        return herd == null ? List.of() : outputs(deployment, herd);
    }

    List<String> outputs(Deployment deployment, Herd herd) {
        try {
            return requests(deployment).stream()
                    .flatMap(it -> planner.outputs(WorkflowPlanner.withSamples(it), herd).stream())
                    .toList();
        } catch (RuninkException e) {
            return List.of();
        }
    }

    /** Returns the template of each of a deployment's scenarios. */
    List<RunRequest> requests(Deployment deployment) {
        return deployment.members().stream().map(this::request).toList();
    }

    /** Explains why no node can plan the runs of a deployment whose node is absent. */
    Optional<String> obstacle(Deployment deployment, BarnImage image) {
        return EligibleNodes.obstacle(
                planner.plugins(),
                deployment.node(),
                deployment.herd(),
                () -> requests(deployment).stream().map(WorkflowPlanner::withSamples).toList(),
                image);
    }

    /** A forgotten node does not return, so planning records the reason for each scheduled time. */
    @Override
    public boolean waits(Deployment deployment, BarnImage image) {
        return image.nodes().containsKey(deployment.node())
                && obstacle(deployment, image).isPresent();
    }

    @Override
    public Workflow workflow(Deployment deployment, Due.Start start, String id) {
        String partition = partition(deployment, start);
        List<RunRequest> requests =
                requests(deployment).stream()
                        .map(it -> it.partitioned(partition).inPlaceOf(deployment.name(), ""))
                        .toList();
        BarnImage image = store.image();
        Priority priority = downstream(image).priority(start.priority(), outputs(deployment));
        return WorkflowPlanner.plan(
                planner,
                store,
                requests,
                HerdResolver.of(image, deployment.herd()),
                id,
                new Due.Start(start.moment(), priority, start.until(), "", start.partition()),
                cause(deployment, start, image));
    }

    @Override
    public Workflow workflow(
            Backfill backfill,
            Deployment deployment,
            PartitionKey partition,
            String id,
            Instant now) {
        return WorkflowPlanner.plan(
                        planner,
                        store,
                        requests(deployment).stream()
                                .map(it ->
                                        it.partitioned(partition.text())
                                                .inPlaceOf(deployment.name(), ""))
                                .toList(),
                        HerdResolver.of(store.image(), deployment.herd()),
                        id,
                        new Due.Start(now, Priority.BACKFILL, null),
                        new RunCause(RunCause.Kind.BACKFILL, backfill.user()))
                .inBackfill(backfill.id());
    }

    @Override
    public EnqueueRun run(Deployment deployment, Due.Start start, String run, Instant now) {
        String partition = partition(deployment, start);
        PlannedRun planned = planned(deployment, partition);
        BarnImage image = store.image();
        return new EnqueueRun(
                planned.opened(run, now, cause(deployment, start, image)),
                new QueuedRun(
                                planner.placed(planned, run, store, image, List.of()),
                                downstream(image).priority(start.priority(), planned.published()),
                                now,
                                start.until(),
                                1,
                                "",
                                deployment.name(),
                                start.key())
                        .reaching(planner.reach(planned, image, store.node(), deployment.node()))
                        .standing(
                                EligibleNodes.standing(
                                        planned,
                                        image,
                                        EligibleNodes.latest(deployment, start.moment(), image))));
    }

    @Override
    public EnqueueRun run(
            Backfill backfill,
            Deployment deployment,
            PartitionKey partition,
            String run,
            Instant now) {
        PlannedRun planned = planned(deployment, partition.text());
        BarnImage image = store.image();
        return new EnqueueRun(
                planned.opened(run, now, new RunCause(RunCause.Kind.BACKFILL, backfill.user())),
                new QueuedRun(
                                planner.placed(planned, run, store, image, List.of()),
                                Priority.BACKFILL,
                                now,
                                null,
                                1,
                                "",
                                deployment.name(),
                                partition.text(),
                                backfill.id())
                        .reaching(planner.reach(planned, image, store.node(), deployment.node()))
                        .standing(EligibleNodes.standing(planned, image, null)));
    }

    private String partition(Deployment deployment, Due.Start start) {
        return start.partition().isEmpty()
                ? partitions.of(deployment, start.moment()).map(PartitionKey::text).orElse("")
                : start.partition();
    }

    private RunRequest request(Deployment deployment) {
        return RunRequest.builder(
                        dags.apply(deployment.dagDigest()), Path.of(deployment.workspace()))
                .inputs(deployment.inputs())
                .outputs(deployment.outputs())
                .isolation(deployment.isolation())
                .access(deployment.access())
                .engine(deployment.engine())
                .parameters(deployment.parameters())
                .build();
    }

    private PlannedRun planned(Deployment deployment, String partition) {
        return planner.later(
                request(deployment)
                        .partitioned(partition)
                        .inPlaceOf(deployment.name(), "")
                        .toBuilder()
                        .task(RunRequest.NEW_TASK)
                        .build(),
                deployment.herd(),
                null,
                store,
                true);
    }

    private static RunCause cause(Deployment deployment, Due.Start start, BarnImage image) {
        RunCause.Kind kind = StoredSentences.Event.last(start.cause());
        Deployed deployed = image.automation().deployments().get(deployment.key());
        return new RunCause(
                kind,
                kind == RunCause.Kind.HOOK && deployed != null
                        ? deployed.moments().news().caller()
                        : "");
    }

    private DownstreamDeployments downstream(BarnImage image) {
        return new DownstreamDeployments(
                awaiting(image).values(), this::outputs, planner.plugins().schemes());
    }
}
