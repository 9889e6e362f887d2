package io.runink.delivery.plan;

import io.runink.api.access.Action;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Project;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Herd;
import io.runink.api.plugin.Plugins;
import io.runink.service.ServiceError;
import io.runink.service.plan.ChangeError;
import io.runink.service.plan.ProjectBundle;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.BoundPipeline;
import io.runink.servicekit.deploy.DagConfinement;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A verified project, and the deployments that it is compared with. Creating it changes nothing.
 */
public final class ProjectState {

    private final ServiceContext context;
    private final PlanServices services;
    private final ProjectBundle bundle;
    private final boolean prune;

    /** Not filtered: the caller may read the project's herd. */
    private final BarnImage image;

    private final Herd herd;
    private final DagStore store;
    private final Map<String, Optional<DagArchive>> opened = new HashMap<>();
    private final List<Target> targets = new ArrayList<>();
    private @Nullable List<BoundPipeline> others;

    /**
     * Authorizes the caller, and opens the DAGs.
     *
     * @param prune whether the project's deployments that the bundle lacks are removed
     * @param scratch a directory for the DAGs that this home does not store
     * @throws RuninkException if the bundle is inconsistent, or the caller may not use it
     */
    public ProjectState(
            ServiceContext context,
            PlanServices services,
            ProjectBundle bundle,
            boolean prune,
            Path scratch) {
        for (Action action : List.of(Action.HERD_READ, Action.CONTRACT_READ, Action.RUN_READ)) {
            context.require(action, bundle.herd());
        }
        this.context = context;
        this.services = services;
        this.bundle = bundle;
        this.prune = prune;
        this.image = context.platformBarn().image();
        this.herd = bundle.herd(image);
        this.store = context.dags();
        List<Problem> problems = ProjectBundle.nameProblems(bundle.members(), bundle.manual());
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
        if (!context.workspace().local()) {
            confineConnections();
        }
        Set<String> names =
                bundle.members().stream()
                        .map(ProjectBundle.Member::deployment)
                        .collect(Collectors.toSet());
        bundle.members().forEach(it -> targets.add(target(it, open(it, scratch), names)));
    }

    ServiceContext context() {
        return context;
    }

    PlanServices services() {
        return services;
    }

    ProjectBundle bundle() {
        return bundle;
    }

    BarnImage image() {
        return image;
    }

    /** Returns the herd as the project leaves it. */
    Herd herd() {
        return herd;
    }

    /** Returns the herd as it is now; one without connections if it is not registered. */
    Herd registered() {
        return image.herds().getOrDefault(herd.name(), Herd.named(herd.name()));
    }

    List<Target> targets() {
        return targets;
    }

    /** Returns the digests that the last apply deployed, by deployment. */
    Map<String, String> applied() {
        Project project = image.automation().projects().get(herd.name() + "/" + bundle.project());
        return project == null ? Map.of() : project.dags();
    }

    /** Returns the deployments of the herd that no scenario of the project replaces. */
    List<Deployment> remaining() {
        Set<String> replaced = targets.stream().map(Target::replaces).collect(Collectors.toSet());
        return deployments(image)
                .filter(it -> it.herd().equals(herd.name()) && !replaced.contains(it.name()))
                .toList();
    }

    /** Returns the deployments of the project whose scenarios no longer exist. */
    List<Deployment> removed() {
        return remaining().stream().filter(this::owns).toList();
    }

    /** Returns those of {@link #remaining} that still exist after the apply. */
    List<Deployment> retained() {
        return remaining().stream().filter(it -> !owns(it) || !(prune || superseded(it))).toList();
    }

    private boolean superseded(Deployment deployment) {
        return bundle.members().stream().anyMatch(it -> running(deployment, it).isPresent());
    }

    /** Returns the scenario of a deployment that a member replaces. */
    private static Optional<Deployment> running(
            Deployment deployment, ProjectBundle.Member member) {
        return deployment.members().stream()
                .filter(it -> List.of(member.scenario(), member.was()).contains(it.scenario()))
                .findFirst();
    }

    /** Returns a stored deployment of the herd with all its scenarios. */
    Optional<Deployment> deployment(String name) {
        return Optional.ofNullable(
                        image.automation().deployments().get(Deployment.key(herd.name(), name)))
                .map(Deployed::deployment);
    }

    /** Returns the names of the deployments that the apply removes or renames. */
    Set<String> dropped() {
        Set<String> dropped =
                deployments(image)
                        .filter(this::owns)
                        .map(Deployment::name)
                        .collect(Collectors.toCollection(HashSet::new));
        targets.forEach(it -> dropped.remove(it.name()));
        retained().forEach(it -> dropped.remove(it.name()));
        return dropped;
    }

    boolean owns(Deployment deployment) {
        return deployment.herd().equals(herd.name())
                && deployment.project().equals(bundle.project());
    }

    /** Returns the project's pipelines, and all other deployed ones that the caller can see. */
    List<BoundPipeline> pipelines() {
        if (others == null) {
            Stream<Deployment> elsewhere =
                    deployments(context.barn().image())
                            .filter(it -> !it.herd().equals(herd.name()))
                            .filter(it -> context.may(Action.CONTRACT_READ, it.herd()));
            others =
                    Stream.concat(retained().stream(), elsewhere)
                            .flatMap(it -> it.members().stream())
                            .flatMap(it -> pipeline(it).stream())
                            .toList();
        }
        return Stream.concat(targets.stream().map(Target::after), others.stream()).toList();
    }

    /** Returns a deployment's pipeline; empty if no reachable node stores its DAG. */
    Optional<BoundPipeline> pipeline(Deployment deployment) {
        Herd its = Objects.requireNonNull(image.herds().get(deployment.herd()));
        return opened.computeIfAbsent(deployment.dagDigest(), this::stored)
                .map(it ->
                        BoundPipeline.of(
                                context,
                                its,
                                deployment.name(),
                                it.inHerd(its.name()),
                                deployment));
    }

    boolean hasBookmarks(String scenario) {
        return !scenario.isEmpty() && !image.bookmarkKeys(herd.name(), scenario).isEmpty();
    }

    private static Stream<Deployment> deployments(BarnImage of) {
        return of.automation().deployments().values().stream().map(Deployed::deployment);
    }

    private Optional<DagArchive> stored(String digest) {
        return context.compiler()
                                .open(
                                        digest,
                                        DagStore.fetched(context.kernel(), context.files(), digest))
                        instanceof Outcome.Done<DagArchive> done
                ? Optional.of(done.value())
                : Optional.empty();
    }

    private Target target(ProjectBundle.Member member, DagArchive archive, Set<String> names) {
        if (!context.workspace().local()) {
            // The files of commands are part of the bundle, and are not read from this machine.
            DagConfinement.confine(context, archive.dag(), false);
        }
        Optional<Deployment> named = deployment(member.deployment());
        Deployment deployed =
                named.flatMap(it -> running(it, member))
                        // A scenario that is new in a workflow replaces none of the others.
                        .or(() ->
                                named.filter(_ -> member.workflow().isEmpty())
                                        .map(it -> it.members().getFirst()))
                        .or(() ->
                                deployments(image)
                                        .filter(it -> owns(it) && !names.contains(it.name()))
                                        .flatMap(it -> running(it, member).stream())
                                        .findFirst())
                        .orElse(null);
        return new Target(
                member,
                BoundPipeline.of(context, herd, member.deployment(), archive, null),
                deployed,
                deployed == null ? null : pipeline(deployed).orElse(null));
    }

    /** Opens a member's DAG, and verifies all that the client states about it. */
    private DagArchive open(ProjectBundle.Member member, Path scratch) {
        if (!member.dag().equals("sha256:" + Sha256.hex(member.jar()))) {
            throw invalid(member, "its DAG does not have the specified digest");
        }
        Path jar = store.jar(member.dag());
        if (!Files.exists(jar)) {
            jar = scratch.resolve(store.jar(member.dag()).getFileName());
            try {
                Files.write(jar, member.jar());
            } catch (IOException e) {
                throw AtomicFile.unwritable(jar.toString(), e);
            }
        }
        DagArchive archive = context.value(context.compiler().open(member.file(), jar));
        opened.put(member.dag(), Optional.of(archive));
        Dag dag = archive.dag();
        if (!ProjectBundle.Member.of(member.file(), dag, member.dag(), member.jar())
                .equals(member)) {
            throw invalid(member, "its DAG has other names");
        }
        for (String file : ProjectCompilation.commandFiles(dag).toList()) {
            byte[] content = bundle.files().get(file);
            if (content == null || !Sha256.hex(content).equals(dag.sources().get(file))) {
                throw invalid(member, "'" + file + "' is not the file that was compiled");
            }
        }
        return archive.inHerd(herd.name());
    }

    private static RuninkException invalid(ProjectBundle.Member member, String reason) {
        return ChangeError.INVALID.exception(
                "scenario '" + member.scenario() + "' is inconsistent: " + reason,
                "run the command again, and do not edit the workspace while it runs");
    }

    /** A remote caller may keep any directory of the herd, but add only those in its directory. */
    private void confineConnections() {
        Path workspace = context.kernel().workspace();
        Path allowed = workspace.resolve("herds").resolve(herd.name());
        herd.connections()
                .forEach((name, connection) -> {
                    Connection known = registered().connections().get(name);
                    String address = connection.address();
                    if (known != null && known.address().equals(address)) {
                        return;
                    }
                    if (!connection.scheme().isEmpty()) {
                        requireExternal(name, connection);
                    } else if (address.contains("\0")
                            || !workspace.resolve(address).normalize().startsWith(allowed)) {
                        throw context.denied(
                                Action.HERD_WRITE.text(),
                                herd.name(),
                                ServiceError.FORBIDDEN.exception(
                                        ("connection '%s' is the directory '%s' of the server,"
                                                        + " expected one under 'herds/%s'")
                                                .formatted(name, address, herd.name()),
                                        "change its address, or apply it once on the server's"
                                                + " machine"));
                    }
                });
    }

    /** Only the client parses the environment file. With a file's scheme, an address is a path. */
    private void requireExternal(String name, Connection connection) {
        Plugins plugins = context.plugins();
        List<Boolean> remote =
                Stream.of("source", "sink")
                        .flatMap(it -> plugins.descriptor(connection.scheme(), it).stream())
                        .map(it -> it.remote())
                        .toList();
        if (remote.isEmpty()
                || remote.contains(false)
                || Connection.escapes(connection.address())) {
            throw ChangeError.INVALID.exception(
                    "connection '" + name + "' is not an external system that the server supports",
                    "correct its address, or install its connector on the server");
        }
    }
}
