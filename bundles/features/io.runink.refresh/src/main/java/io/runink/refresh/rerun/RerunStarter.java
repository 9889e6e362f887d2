package io.runink.refresh.rerun;

import io.runink.api.access.Action;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.DagArchive;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRequest;
import io.runink.api.task.TaskState;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.Workflows;
import io.runink.refresh.state.Job;
import io.runink.service.registry.DagRegistry;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.DeploymentRequests;
import io.runink.servicekit.deploy.WorkflowCatalog;
import io.runink.support.run.RunAttributes;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Starts reruns with the caller's rights. Without a server, it also waits for their end. */
public record RerunStarter(
        ServiceContext context, Supplier<Workflows> workflows, Supplier<DagRegistry> registry) {

    /** Returns the ID of the workflow, if the rerun uses one. */
    Optional<String> start(Rerun rerun, BarnImage image) {
        Job job = rerun.due().getFirst();
        context.require(Action.RUN_START, job.definition().herd());
        // No consent repeats an effect whose outcome is unknown.
        rerun.runs().stream()
                .flatMap(it -> unfinishedTask(it, image).flatMap(TaskState::obstacle).stream())
                .findFirst()
                .ifPresent(it -> {
                    throw new RuninkException(it);
                });
        return switch (rerun.method()) {
            case RUN -> run(request(job, image));
            case REREAD -> run(RunAttributes.RESTART.applyTo(request(job, image)));
            case CONTINUE_WORKFLOW -> {
                Workflow workflow = job.workflow().orElseThrow();
                new WorkflowCatalog(context, workflows)
                        .retry(workflow, Rerun.scenarios(rerun.due()));
                yield follow(workflow.id());
            }
            case NEW_WORKFLOW ->
                    follow(
                            new WorkflowCatalog(context, workflows)
                                    .open(
                                            job
                                                    .deployed()
                                                    .orElseThrow()
                                                    .deployment()
                                                    .members()
                                                    .stream()
                                                    .map(it ->
                                                            DeploymentRequests.of(
                                                                    context,
                                                                    it,
                                                                    job.definition().partition()))
                                                    .map(this::exclusive)
                                                    .toList(),
                                            null));
        };
    }

    private static Optional<TaskState> unfinishedTask(Job job, BarnImage image) {
        return job.latest()
                .filter(it -> !it.error().isEmpty())
                .flatMap(it -> image.task(it.run()))
                .filter(it -> it.phase() != TaskState.Phase.COMPLETED);
    }

    private Optional<String> run(RunRequest request) {
        if (context.kernel().server()) {
            context.submit(exclusive(request), null);
        } else {
            context.run(request);
        }
        return Optional.empty();
    }

    /** A refresh on another node may be about to start the same work. */
    private RunRequest exclusive(RunRequest request) {
        return context.platformBarn().upgraded() ? request.exclusive() : request;
    }

    private Optional<String> follow(String workflow) {
        if (!context.kernel().server()) {
            new WorkflowCatalog(context, workflows).follow(workflow, _ -> {});
        }
        return Optional.of(workflow);
    }

    /** A failed task keeps its key, so that an effect that has happened is not repeated. */
    private RunRequest request(Job job, BarnImage image) {
        RunDefinition definition = job.definition();
        RunRequest request =
                job.deployed().stream()
                        .flatMap(it -> it.deployment().members().stream())
                        .filter(it -> it.scenario().equals(definition.scenario()))
                        .findFirst()
                        .map(it -> DeploymentRequests.of(context, it, definition.partition()))
                        .orElseGet(() -> manual(job));
        return request.toBuilder()
                .parameters(definition.bindings().parameters())
                .task(unfinishedTask(job, image).map(TaskState::key).orElse(RunRequest.NEW_TASK))
                .build();
    }

    /**
     * Repeats a manual run. Its datasets may have stricter masks by now, so it is admitted again.
     */
    private RunRequest manual(Job job) {
        RunRecord last = new PastRuns(context).require(job.latest().orElseThrow().run());
        RunOrigin origin = Objects.requireNonNull(last.origin());
        Path workspace = Path.of(origin.workspace());
        DagArchive archive = DagStore.known(context, last.dagDigest()).inHerd(last.herd());
        DagStore.rejectInternal(archive.dag());
        RunRequest request =
                RunRequest.builder(archive, workspace)
                        .inputs(origin.inputs())
                        .outputs(origin.outputs())
                        .isolation(origin.isolation())
                        .access(origin.access())
                        .partition(origin.partition())
                        .parameters(origin.parameters())
                        .connections(origin.connections())
                        .engine(origin.engine())
                        .build();
        registry.get()
                .admit(
                        context.caller().inHerd(last.herd()).at(workspace),
                        DagRegistry.AdmissionRequest.of(request, ""));
        return request;
    }
}
