package io.runink.delivery.project;

import io.runink.api.access.Action;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.command.KernelInfo;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Deployments;
import io.runink.api.deploy.Project;
import io.runink.api.deploy.ProjectUpdate;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.service.Revision;
import io.runink.service.deploy.DeploymentListener;
import io.runink.service.deploy.ProjectService.ApplyOutcome;
import io.runink.service.deploy.ProjectService.ApplyResult;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.DatasetSubscriptions;
import io.runink.servicekit.deploy.Overrides;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps that an apply and a rollback have in common.
 *
 * @param image the state on which the change is based, unfiltered
 * @param herd the herd as it will be
 */
record ProjectChange(
        ServiceContext context, Planning planning, BarnImage image, Herd herd, String project) {

    /** The content of a {@link ProjectUpdate} that differs between an apply and a rollback. */
    record Content(
            String id,
            String commit,
            boolean back,
            List<Deployment> deployments,
            Set<String> removed,
            SortedMap<String, String> renamed,
            SortedMap<String, List<String>> scripts) {}

    /** Returns the result of a request that the project's last apply has already executed. */
    static ApplyResult repeated(KernelInfo kernel, Project known) {
        return new ApplyResult(
                known.herd(),
                known.name(),
                ApplyOutcome.REPEATED,
                known.last(),
                false,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                kernel.server(),
                List.of());
    }

    /** Returns the deployments that belong to the project now. */
    Stream<Deployment> owned() {
        return image.automation().deployments(herd.name()).stream()
                .filter(it -> it.project().equals(project));
    }

    @Nullable Deployment stored(String name) {
        Deployed known = image.automation().deployments().get(Deployment.key(herd.name(), name));
        return known == null ? null : known.deployment();
    }

    private Herd storedHerd() {
        return Objects.requireNonNull(image.herds().get(herd.name()));
    }

    private boolean changesEnvironment() {
        return !herd.connections().equals(storedHerd().connections())
                || !herd.parameters().equals(storedHerd().parameters());
    }

    /** Denies a change of the environment before anything is recorded. The Barn checks again. */
    void requireRights() {
        if (changesEnvironment()) {
            context.require(Action.HERD_WRITE, herd.name());
        }
    }

    /** Makes the remaining checks, and submits the only command that changes deployments. */
    ApplyResult submit(Content content) {
        planning.deployments()
                .get()
                .review(
                        image.automation().deployments(),
                        herd,
                        content.deployments(),
                        List.of(),
                        content.removed())
                .forEach((name, review) -> {
                    if (content.deployments().stream()
                            .anyMatch(it -> it.name().equals(name) && !it.equals(stored(name)))) {
                        context.caller().listener().warn(review.warnings());
                    }
                });
        List<Deployment> all = new ArrayList<>(content.deployments());
        new DatasetSubscriptions(context, planning.lineage())
                .require(
                        all.stream()
                                .filter(it -> !it.equals(stored(it.name())))
                                .flatMap(it -> it.trigger().datasets().stream())
                                .distinct()
                                .toList());
        all.addAll(redirected(content));
        List<String> names = all.stream().map(Deployment::name).toList();
        ProjectUpdate update =
                new ProjectUpdate(
                        herd.name(),
                        project,
                        content.id(),
                        Revision.of(image.basis(herd.name(), project, names)),
                        content.commit(),
                        content.back(),
                        all,
                        content.removed().stream().sorted().toList(),
                        content.renamed(),
                        changesEnvironment() ? herd : null,
                        content.scripts());
        // Without the listener, a removal would leave its consumers behind unreported.
        DeploymentListener listener = planning.listener().get();
        context.barn().submit(new BarnCommand.ApplyProject(update, Instant.now()));
        return result(update, content, listener);
    }

    /**
     * Returns the herd's other deployments whose triggers follow a changed connection.
     *
     * @throws RuninkException if one of them can run now, but not in the new environment, or needs
     *     an approval there
     */
    private List<Deployment> redirected(Content content) {
        if (!changesEnvironment()) {
            return List.of();
        }
        Set<String> replaced = new HashSet<>(content.removed());
        content.deployments().forEach(it -> replaced.add(it.name()));
        Deployments deployments = planning.deployments().get();
        List<Deployment> redirected = new ArrayList<>();
        for (Deployment other : image.automation().deployments(herd.name())) {
            if (!replaced.contains(other.name()) && runsNow(other, replaced)) {
                deployments.verify(context.who(), herd, List.of(other), replaced).stream()
                        .filter(it -> !it.trigger().equals(other.trigger()))
                        .forEach(redirected::add);
            }
        }
        planning.admissions().get().admitEnvironment(context.caller(), herd, replaced);
        return List.copyOf(redirected);
    }

    private boolean runsNow(Deployment deployment, Set<String> replaced) {
        try {
            planning.deployments()
                    .get()
                    .verify(context.who(), storedHerd(), List.of(deployment), replaced);
            return true;
        } catch (RuninkException e) {
            // Its problem is not caused by this change, and must not block it.
            return false;
        }
    }

    private ApplyResult result(ProjectUpdate update, Content content, DeploymentListener listener) {
        Project after =
                context.platformBarn()
                        .image()
                        .automation()
                        .projects()
                        .get(Deployment.key(herd.name(), project));
        boolean applied =
                after != null
                        && after.applies().stream().anyMatch(it -> it.id().equals(update.id()));
        List<Deployment> removed =
                update.removed().stream().flatMap(it -> Stream.ofNullable(stored(it))).toList();
        List<String> reset = new ArrayList<>();
        for (Deployment each : update.deployments()) {
            Deployment before = stored(each.name());
            if (before != null) {
                Overrides.discarded(before, each).forEach(it -> reset.add(each.name() + ": " + it));
            }
        }
        return new ApplyResult(
                herd.name(),
                project,
                applied ? ApplyOutcome.APPLIED : ApplyOutcome.UNCHANGED,
                after == null ? null : after.last(),
                update.definition() != null,
                update.names().stream().filter(it -> stored(it) == null).toList(),
                update.deployments().stream()
                        .filter(it -> stored(it.name()) != null && !it.equals(stored(it.name())))
                        .map(Deployment::name)
                        .toList(),
                update.removed(),
                owned().map(Deployment::name)
                        .filter(it -> !content.removed().contains(it))
                        .filter(it ->
                                content.deployments().stream()
                                        .noneMatch(each -> each.name().equals(it)))
                        .toList(),
                reset,
                context.kernel().server(),
                listener.removed(context.caller(), removed, image));
    }
}
