package io.runink.delivery.project;

import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Project;
import io.runink.api.run.RunRequest;
import io.runink.service.Revision;
import io.runink.service.deploy.ApplyError;
import io.runink.service.deploy.ProjectService.ApplyRequest;
import io.runink.service.deploy.ProjectService.ApplyResult;
import io.runink.service.plan.ProjectBundle;
import io.runink.service.plan.ProjectBundle.Member;
import io.runink.service.plan.ProjectPlan;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.DuplicateAppendCheck;
import io.runink.servicekit.deploy.OwnOutputCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Applies a compiled project. DAGs, contracts and scripts are stored first; no deployment refers to
 * them until the last step, so an interruption changes no deployment.
 */
public record ProjectApply(ServiceContext context, Planning planning, ApplyRequest request) {

    public ApplyResult apply() {
        ProjectBundle bundle = request.bundle();
        Automation visible = context.barn().image().automation();
        Project known = visible.projects().get(Deployment.key(bundle.herd(), bundle.project()));
        if (known != null && known.last().id().equals(id(request.revision())) && intact(visible)) {
            return ProjectChange.repeated(context.kernel(), known);
        }
        ProjectPlan plan =
                planning.plans().get().evaluate(context.caller(), bundle, request.prune());
        BarnImage image = current(plan);
        plan.requireClean();
        if (!image.herds().containsKey(bundle.herd())) {
            // Contracts and DAGs can be recorded only in a registered herd.
            context.barn().submit(new BarnCommand.PutHerd(bundle.herd(image)));
            image = context.platformBarn().image();
        }
        ProjectChange change =
                new ProjectChange(context, planning, image, bundle.herd(image), bundle.project());
        change.requireRights();
        context.caller()
                .listener()
                .warn(planning.plans().get().record(context.caller(), bundle).warnings());
        return change.submit(content(change, id(plan.revision())));
    }

    /** Returns whether no deployment of the bundle has been changed or removed by hand. */
    private boolean intact(Automation automation) {
        return request.bundle().members().stream()
                .allMatch(member -> {
                    Deployed it =
                            automation
                                    .deployments()
                                    .get(
                                            Deployment.key(
                                                    request.bundle().herd(), member.deployment()));
                    return it != null
                            && it.deployment().members().stream()
                                    .anyMatch(one -> one.dagDigest().equals(member.dag()))
                            && !it.deployment().changedByHand();
                });
    }

    /** Builds the deployments from the recorded DAGs. */
    private ProjectChange.Content content(ProjectChange change, String id) {
        ProjectBundle bundle = request.bundle();
        Map<String, List<RunRequest>> requests = new TreeMap<>();
        SortedMap<String, List<String>> scripts = new TreeMap<>();
        for (Member member : bundle.members()) {
            DagArchive archive = DagStore.known(context, member.dag()).inHerd(bundle.herd());
            requests.computeIfAbsent(member.deployment(), _ -> new ArrayList<>())
                    .add(runRequest(archive, change, member));
            scripts.put(member.dag(), context.dags().putScripts(archive.dag(), bundle.files()));
            DagStore.publish(context.kernel(), context.files(), archive.dag(), member.dag());
        }
        scripts.values().removeIf(List::isEmpty);
        SortedMap<String, String> renamed = new TreeMap<>();
        bundle.members().stream()
                .filter(it -> !it.was().isEmpty() && !it.was().equals(it.scenario()))
                .forEach(it -> renamed.put(it.was(), it.scenario()));
        Set<String> removed =
                change.owned()
                        .filter(it -> !requests.containsKey(it.name()))
                        .filter(it ->
                                request.prune()
                                        || bundle.members().stream()
                                                .anyMatch(member -> replaces(member, it)))
                        .map(Deployment::name)
                        .collect(Collectors.toSet());
        List<Deployment> deployments =
                planning
                        .deployments()
                        .get()
                        .previewAll(
                                context.who(), change.herd(), bundle.project(), requests, removed)
                        .values()
                        .stream()
                        .map(it -> it.getFirst().deployment())
                        .toList();
        for (Deployment each : deployments) {
            if (!each.equals(change.stored(each.name()))) {
                for (RunRequest it : Objects.requireNonNull(requests.get(each.name()))) {
                    Dag dag = it.archive().dag();
                    var listener = context.caller().listener();
                    listener.warn(DuplicateAppendCheck.warnings(each, dag, change.herd()));
                    listener.warn(OwnOutputCheck.warnings(context, each, dag, change.herd()));
                }
            }
        }
        return new ProjectChange.Content(
                id, bundle.commit(), false, deployments, removed, renamed, scripts);
    }

    /** Returns the same ID for a retry, since the plan file contains the revision. */
    private String id(String revision) {
        return Revision.of(List.of(request.bundle().digest(), revision, request.prune()));
    }

    /** Returns the current state, if both the reviewed plan and the server's own one saw it. */
    private BarnImage current(ProjectPlan plan) {
        ProjectBundle bundle = request.bundle();
        BarnImage image = context.platformBarn().image();
        List<String> names = bundle.members().stream().map(Member::deployment).toList();
        String revision = Revision.of(image.basis(bundle.herd(), bundle.project(), names));
        if (!revision.equals(plan.revision())
                || !(request.revision().isEmpty() || revision.equals(request.revision()))) {
            throw ApplyError.STALE.exception(
                    "the plan is stale: herd '%s' or project '%s' has changed since it was made"
                            .formatted(bundle.herd(), bundle.project()),
                    "nothing was changed; run 'runi plan' again");
        }
        return image;
    }

    /** A renamed deployment is always removed, or both would load the same rows. */
    private static boolean replaces(Member member, Deployment stored) {
        return stored.members().stream()
                .map(Deployment::scenario)
                .anyMatch(List.of(member.was(), member.scenario())::contains);
    }

    /** Retains the settings that a scenario cannot specify. */
    private RunRequest runRequest(DagArchive archive, ProjectChange change, Member member) {
        Deployment before =
                Optional.ofNullable(change.stored(member.deployment()))
                        .or(() -> change.owned().filter(it -> replaces(member, it)).findFirst())
                        .orElse(null);
        return RunRequest.builder(archive, context.workspace().root())
                .isolation(before == null ? null : before.isolation())
                .engine(before == null ? "" : before.engine())
                .access(before == null ? context.caller().access() : before.access())
                .build();
    }
}
