package io.runink.barn.state;

import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnCommand.ApplyProject;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Project;
import io.runink.api.deploy.ProjectUpdate;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import io.runink.json.Json;
import io.runink.support.Sha256;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides one apply of a project: all of its records, or a rejection. */
final class Projects {

    /** Number of applies to retain for each project. The decision log has all of them. */
    static final int APPLIES = 10;

    private final ProjectUpdate update;
    private final Instant now;
    private final BarnImage image;
    private final @Nullable Project known;

    /** The deployments that are removed, by name. */
    private final SortedMap<String, Deployed> removed = new TreeMap<>();

    /** The former name of each scenario whose bookmarks or deployment move, by its new name. */
    private final SortedMap<String, String> renamed = new TreeMap<>();

    private Projects(ApplyProject apply, BarnImage image) {
        this.update = apply.update();
        this.now = apply.now();
        this.image = image;
        this.known =
                image.automation().projects().get(Deployment.key(update.herd(), update.project()));
        for (String name : update.removed()) {
            Optional.ofNullable(stored(name)).ifPresent(it -> removed.put(name, it));
        }
        update.renamed()
                .forEach((from, to) -> {
                    if (movesBookmarks(from, to)
                            || owned().anyMatch(it -> it.scenario().equals(from) && !stays(it))) {
                        renamed.put(to, from);
                    }
                });
    }

    static Decision decide(ApplyProject apply, BarnImage image) {
        return image.herds().containsKey(apply.update().herd())
                ? new Projects(apply, image).decide()
                : Decider.unknownHerd(apply.update().herd());
    }

    private Decision decide() {
        if (known != null && known.last().id().equals(update.id())) {
            return Decision.nothing();
        }
        return stale().or(this::foreign)
                .or(this::inUse)
                .or(this::busy)
                .map(Decision::refuse)
                .orElseGet(() -> new Decision(records(), null));
    }

    private Optional<Problem> stale() {
        Object basis = image.basis(update.herd(), update.project(), update.names());
        return Sha256.hex(Json.bytes(basis)).startsWith(update.revision())
                ? Optional.empty()
                : Optional.of(
                        BarnError.STALE_PLAN.problem(
                                "the plan is stale: herd '%s' or project '%s' has changed"
                                        .formatted(update.herd(), update.project()),
                                "nothing was changed; run 'runi plan' again"));
    }

    /**
     * A deployment without a project can be adopted, but not removed. One that keeps its project is
     * only updated for the new connections.
     */
    private Optional<Problem> foreign() {
        return Stream.concat(
                        update.deployments().stream()
                                .flatMap(next ->
                                        Stream.ofNullable(stored(next.name()))
                                                .filter(it ->
                                                        !it.deployment()
                                                                .project()
                                                                .equals(next.project())))
                                .filter(it -> !it.deployment().project().isEmpty()),
                        removed.values().stream())
                .map(Deployed::deployment)
                .filter(it -> !it.project().equals(update.project()))
                .findFirst()
                .map(it ->
                        BarnError.OTHER_PROJECT.problem(
                                "deployment '%s' does not belong to project '%s'"
                                        .formatted(it.name(), update.project()),
                                "nothing was changed; choose another name with"
                                        + " @module(deployment=\"NAME\"), or remove it"));
    }

    private Optional<Problem> inUse() {
        List<Deployment> remaining =
                Stream.concat(
                                image.automation().deployments(update.herd()).stream()
                                        .filter(this::stays),
                                update.deployments().stream())
                        .toList();
        for (Map.Entry<String, String> rename : renamed.entrySet()) {
            String from = rename.getValue();
            if (hasBookmarks(from) && hasBookmarks(rename.getKey())) {
                return Optional.of(
                        BarnError.SCENARIO_IN_USE.problem(
                                "scenario '%s' cannot be renamed: '%s' has bookmarks too"
                                        .formatted(from, rename.getKey()),
                                "nothing was changed; choose another name, or remove 'was'"));
            }
            Optional<String> reason = image.scenarioInUse(update.herd(), from, remaining);
            if (reason.isPresent()) {
                return Optional.of(
                        BarnError.SCENARIO_IN_USE.problem(
                                "scenario '" + from + "' cannot be renamed: " + reason.get(),
                                "nothing was changed; remove its other deployments, wait for its"
                                        + " runs, and apply again"));
            }
        }
        return Optional.empty();
    }

    /** The new name inherits the decided times, so it would not repeat a run that is canceled. */
    private Optional<Problem> busy() {
        for (Deployed each : removed.values()) {
            Deployment old = each.deployment();
            Optional<String> reason =
                    update.deployments().stream().anyMatch(it -> succeeds(it, old))
                            ? image.deploymentInUse(old)
                            : Optional.empty();
            if (reason.isPresent()) {
                return Optional.of(
                        BarnError.SCENARIO_IN_USE.problem(
                                "deployment '"
                                        + old.name()
                                        + "' cannot be renamed: "
                                        + reason.get(),
                                "nothing was changed; wait for it or cancel it, and apply again"));
            }
        }
        return Optional.empty();
    }

    private boolean succeeds(Deployment next, Deployment old) {
        return stored(next.name()) == null
                && (old.scenario().equals(next.scenario())
                        || old.scenario().equals(renamed.get(next.scenario())));
    }

    private List<BarnRecord> records() {
        List<BarnRecord> records = new ArrayList<>();
        Herd definition = update.definition();
        if (definition != null && !definition.equals(image.herds().get(update.herd()))) {
            records.add(new BarnRecord.HerdPut(definition));
        }
        renamed.forEach((to, from) -> {
            if (movesBookmarks(from, to)) {
                records.add(new BarnRecord.BookmarksMoved(update.herd(), from, to));
            }
        });
        removed.values().forEach(it -> records.addAll(Deployments.removal(it.deployment(), image)));
        int created = 0;
        int changed = 0;
        for (Deployment each : update.deployments()) {
            Deployed before = stored(each.name());
            if (before == null || !before.deployment().equals(each)) {
                created += before == null ? 1 : 0;
                changed += before == null ? 0 : 1;
                records.add(
                        new BarnRecord.DeploymentPut(
                                Deployments.next(
                                        before == null ? inherited(each) : before, each, now)));
            }
        }
        // An apply without changes must not displace the state that a rollback restores.
        Project next = project(created, changed);
        if (!records.isEmpty() || (known != null && !known.dags().equals(next.dags()))) {
            records.add(new BarnRecord.ProjectPut(next));
        }
        return records;
    }

    /** Returns the state of the deployment that a new one renames or restores; null for none. */
    private @Nullable Deployed inherited(Deployment deployment) {

        Stream<Deployed> restored =
                known == null || !update.back()
                        ? Stream.empty()
                        : known.previous().removed().stream()
                                .filter(it -> it.deployment().name().equals(deployment.name()))
                                .map(it ->
                                        new Deployed(
                                                it.deployment(),
                                                it.paused(),
                                                now,
                                                Moments.after(now),
                                                it.complete()));
        return Stream.concat(
                        removed.values().stream()
                                .filter(it -> succeeds(deployment, it.deployment())),
                        restored)
                .findFirst()
                .orElse(null);
    }

    private Project project(int created, int changed) {
        List<Project.Apply> applies = new ArrayList<>(known == null ? List.of() : known.applies());
        applies.add(
                new Project.Apply(
                        known == null ? 1 : known.last().number() + 1,
                        update.id(),
                        now,
                        update.commit(),
                        update.back(),
                        created,
                        changed,
                        removed.size()));
        SortedMap<String, String> dags = new TreeMap<>(known == null ? Map.of() : known.dags());
        dags.keySet().retainAll(owned().filter(this::stays).map(Deployment::name).toList());
        update.deployments().stream()
                .filter(it -> it.project().equals(update.project()))
                .forEach(it -> dags.put(it.name(), it.dagDigest()));
        List<Deployment> before =
                image.automation().deployments(update.herd()).stream()
                        .filter(it ->
                                it.project().equals(update.project())
                                        || dags.containsKey(it.name()))
                        .toList();
        SortedMap<String, List<String>> scripts = new TreeMap<>(update.scripts());
        if (known != null) {
            scripts.putAll(known.scripts());
        }
        scripts.keySet()
                .retainAll(
                        Stream.concat(before.stream(), update.deployments().stream())
                                .flatMap(it -> it.members().stream())
                                .map(Deployment::dagDigest)
                                .toList());
        Herd definition = update.definition();
        return new Project(
                update.herd(),
                update.project(),
                applies.subList(Math.max(0, applies.size() - APPLIES), applies.size()),
                dags,
                scripts,
                new Project.Previous(
                        before,
                        List.copyOf(removed.values()),
                        definition == null ? null : image.herds().get(update.herd()),
                        definition == null ? null : definition.environment(),
                        renamed));
    }

    /** The new name's bookmarks are never replaced, as 'was' may remain after the rename. */
    private boolean movesBookmarks(String from, String to) {
        return hasBookmarks(from) && !hasBookmarks(to);
    }

    private boolean hasBookmarks(String scenario) {
        return !image.bookmarkKeys(update.herd(), scenario).isEmpty();
    }

    private Stream<Deployment> owned() {
        return image.automation().deployments(update.herd()).stream()
                .filter(it -> it.project().equals(update.project()));
    }

    /** Returns whether the update neither replaces nor removes a stored deployment. */
    private boolean stays(Deployment deployment) {
        return !removed.containsKey(deployment.name())
                && update.deployments().stream()
                        .noneMatch(it -> it.name().equals(deployment.name()));
    }

    private @Nullable Deployed stored(String name) {
        return Deployments.of(image, update.herd(), name);
    }

    static BarnImage put(BarnImage image, long index, Project project) {
        Automation automation = image.automation();
        return RunQueue.with(
                image,
                index,
                automation.withProjects(
                        Replay.persistent(automation.projects()).plus(project.key(), project)));
    }
}
