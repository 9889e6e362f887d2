package io.runink.delivery.project;

import io.runink.api.access.Action;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.DagArchive;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Project;
import io.runink.api.herd.Herd;
import io.runink.service.Caller;
import io.runink.service.Revision;
import io.runink.service.deploy.ApplyError;
import io.runink.service.deploy.ProjectService.ApplyResult;
import io.runink.service.plan.PlanService;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Restores the deployments and environment that a project had before its last apply. */
public record ProjectRollback(
        ServiceContext context,
        Planning planning,
        String herd,
        String project,
        List<String> accepted) {

    public ApplyResult apply() {
        BarnImage image = context.platformBarn().image();
        Project known =
                context.may(Action.RUN_READ, herd)
                        ? image.automation().projects().get(Deployment.key(herd, project))
                        : null;
        if (known == null
                || (known.last().number() == 1 && known.previous().deployments().isEmpty())) {
            throw ApplyError.NO_PREVIOUS.exception(
                    "project '%s' of herd '%s' has no earlier state".formatted(project, herd),
                    "run 'runi deployments list' to see the projects and their last applies");
        }
        // A retry must not undo the rollback.
        if (known.last().back()) {
            return ProjectChange.repeated(context.kernel(), known);
        }
        Project.Previous previous = known.previous();
        Herd stored = Objects.requireNonNull(image.herds().get(herd));
        Herd earlier = previous.herd();
        if (earlier != null && !Objects.equals(stored.environment(), previous.applied())) {
            throw ApplyError.ENVIRONMENT_CHANGED.exception(
                    "the environment of herd '%s' has changed since the last apply".formatted(herd),
                    "nothing was changed; plan and apply the earlier scenarios instead");
        }
        ProjectChange change =
                new ProjectChange(
                        context,
                        planning,
                        image,
                        earlier == null ? stored : stored.in(earlier.environment()),
                        project);
        change.requireRights();
        Set<String> removed =
                change.owned().map(Deployment::name).collect(Collectors.toCollection(HashSet::new));
        previous.deployments().forEach(it -> removed.remove(it.name()));
        List<Deployment> deployments =
                planning.deployments()
                        .get()
                        .verify(context.who(), change.herd(), previous.deployments(), removed);
        deployments.stream()
                .flatMap(it -> it.members().stream())
                .forEach(it -> admit(it, change.herd()));
        List<Project.Apply> applies = known.applies();
        return change.submit(
                new ProjectChange.Content(
                        Revision.of(List.of("back", known.last().id())),
                        applies.size() < 2 ? "" : applies.get(applies.size() - 2).commit(),
                        true,
                        deployments,
                        removed,
                        previous.renamed(),
                        new TreeMap<>()));
    }

    /** The last apply may have added a mask, which a rollback must not remove unapproved. */
    private void admit(Deployment deployment, Herd restored) {
        Caller caller = context.caller().at(Path.of(deployment.workspace()));
        DagArchive archive = DagStore.known(context, deployment.dagDigest()).inHerd(herd);
        DagRegistry.AdmissionRequest request = DagRegistry.AdmissionRequest.of(archive, deployment);
        PlanService.Readmission readmission =
                new PlanService.Readmission(restored, request, accepted);
        caller.listener().warn(planning.plans().get().readmit(caller, readmission).warnings());
    }
}
