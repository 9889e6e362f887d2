package io.runink.delivery.plan;

import io.runink.api.access.Action;
import io.runink.api.dag.DagArchive;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Deployments;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.run.RunRequest;
import io.runink.api.secret.SecretProvider;
import io.runink.service.Revision;
import io.runink.service.plan.ChangeError;
import io.runink.service.plan.DataDifference;
import io.runink.service.plan.PlanChange;
import io.runink.service.plan.PlanChange.PlanSubject;
import io.runink.service.plan.PlanChange.PlanVerb;
import io.runink.service.plan.ProjectBundle;
import io.runink.service.plan.ProjectPlan;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Determines what applying a project changes, and what would fail or break afterwards. */
public final class ProjectPlanner {

    private final ProjectState state;
    private final ServiceContext context;
    private final String herd;
    private final Findings findings;
    private final List<PlanChange> changes = new ArrayList<>();

    public ProjectPlanner(ProjectState state) {
        this.state = state;
        this.context = state.context();
        this.herd = state.herd().name();
        this.findings = new Findings(state.bundle().accepted());
    }

    /** See {@link PlanService.PlanRequest} for the options. */
    public ProjectPlan plan(boolean tried, boolean propose) {
        if (tried) {
            // With these rights, the caller could also run the DAG and preview its output.
            context.require(Action.CONTRACT_WRITE, herd);
            context.require(Action.RUN_START, herd);
        }
        if (propose) {
            context.require(Action.CONTRACT_WRITE, herd);
        }
        changes.addAll(EnvironmentChanges.of(state, findings));
        changes.addAll(new ContractImpact(state, findings).changes());
        Map<String, Deployments.Preview> previews = previews();
        List<DataDifference> data = new ArrayList<>();
        Map<String, List<String>> details = new HashMap<>();
        for (Target target : state.targets()) {
            Deployments.Preview preview = previews.get(target.member().scenario());
            details.computeIfAbsent(target.name(), _ -> new ArrayList<>())
                    .addAll(details(target, preview));
            checkSecrets(target);
            new RenameImpact(state, target, findings).check();
            boolean admitted = !target.differs() || admitted(target, propose);
            if (preview != null && target.differs()) {
                new BookmarkImpact(state, findings).check(target, preview);
            }
            if (tried && target.deployed() != null && target.differs()) {
                data.add(
                        new DataComparison(state, target, findings)
                                .compare(admitted && preview != null));
            }
        }
        reviewTriggers(previews.values(), details);
        int unchanged = addChanges(details);
        checkIdentity();
        checkRedirected(propose);
        state.retained().forEach(this::checkRetained);
        Set<String> dropped = state.dropped();
        state.removed().stream().filter(it -> dropped.contains(it.name())).forEach(this::remove);
        ProjectBundle bundle = state.bundle();
        List<String> names = state.targets().stream().map(Target::name).toList();
        return new ProjectPlan(
                bundle.project(),
                bundle.environment().name(),
                herd,
                bundle.commit(),
                bundle.digest(),
                Revision.of(state.image().basis(herd, bundle.project(), names)),
                bundle.accepted(),
                changes,
                unchanged,
                bundle.manual(),
                findings.list(),
                data);
    }

    /** Waiting for an input is a detail of a change, and does not make a deployment differ. */
    private void reviewTriggers(
            Collection<Deployments.Preview> previews, Map<String, List<String>> details) {
        Map<String, Deployments.Review> reviews =
                state.services()
                        .deployments()
                        .get()
                        .review(
                                state.image().automation().deployments(),
                                state.herd(),
                                previews.stream()
                                        .map(Deployments.Preview::deployment)
                                        .distinct()
                                        .toList(),
                                state.targets().stream().map(it -> it.after().archive()).toList(),
                                state.dropped());
        for (Target target : firstTargets()) {
            Deployments.Review review = reviews.get(target.name());
            List<String> lines = details.getOrDefault(target.name(), List.of());
            if (review != null) {
                review.warnings().forEach(it -> findings.warning(target.member().file(), it));
                if (!lines.isEmpty()) {
                    lines.addAll(review.waits());
                }
            }
        }
    }

    /** Adds a change for each deployment with details, and returns the number of the others. */
    private int addChanges(Map<String, List<String>> details) {
        int unchanged = 0;
        for (Target first : firstTargets()) {
            List<String> lines = details.getOrDefault(first.name(), List.of());
            if (lines.isEmpty()) {
                unchanged++;
            } else {
                changes.add(
                        new PlanChange(
                                action(first),
                                PlanSubject.DEPLOYMENT,
                                first.name(),
                                first.member().workflow().isEmpty()
                                        ? lines
                                        : lines.stream().distinct().toList()));
            }
        }
        return unchanged;
    }

    /** Returns the first target of each deployment. */
    private List<Target> firstTargets() {
        Set<String> seen = new HashSet<>();
        return state.targets().stream().filter(it -> seen.add(it.name())).toList();
    }

    private List<String> details(Target target, Deployments.@Nullable Preview preview) {
        DeploymentChanges differences = new DeploymentChanges(state, target, findings);
        Deployment planned = preview == null ? null : preview.deployment();
        if (target.member().workflow().isEmpty()) {
            return differences.details(planned);
        }
        List<String> lines =
                new ArrayList<>(
                        firstTargets().contains(target)
                                ? differences.ofDeployment(planned)
                                : List.of());
        String prefix = "scenario '" + target.member().scenario() + "': ";
        List<String> own = differences.ofScenario();
        own.forEach(it -> lines.add(it.startsWith(DeploymentChanges.FILES) ? it : prefix + it));
        if (own.isEmpty() && target.differs()) {
            lines.add(prefix + "the DAG differs");
        }
        return lines;
    }

    private PlanVerb action(Target target) {
        if (state.deployment(target.replaces()).isEmpty()) {
            return PlanVerb.CREATE;
        }
        return target.replaces().equals(target.name()) ? PlanVerb.CHANGE : PlanVerb.RENAME;
    }

    /** Plans a run of every deployment, as a grant or plugin of an unchanged one may be gone. */
    private Map<String, Deployments.Preview> previews() {
        List<Target> own = new ArrayList<>();
        for (Target target : state.targets()) {
            Deployment deployed = state.deployment(target.replaces()).orElse(null);
            if (deployed == null || deployed.project().isEmpty() || state.owns(deployed)) {
                own.add(target);
            } else {
                findings.error(
                        target.member().file(),
                        ChangeError.OWNED.problem(
                                "deployment '%s' belongs to project '%s'"
                                        .formatted(target.name(), deployed.project()),
                                "choose another name with @module(deployment=\"NAME\"), or remove"
                                        + " it from that project first"));
            }
        }
        try {
            return preview(own);
        } catch (RuninkException together) {
            // Repeated one by one, to attribute each problem to its file.
            Map<String, Deployments.Preview> previews = new HashMap<>();
            for (Target target : firstTargets()) {
                try {
                    previews.putAll(
                            preview(
                                    own.stream()
                                            .filter(it -> it.name().equals(target.name()))
                                            .toList()));
                } catch (RuninkException e) {
                    e.problems().forEach(it -> findings.error(target.member().file(), it));
                }
            }
            if (previews.size() == own.size()) {
                together.problems().forEach(it -> findings.error("", it));
            }
            return previews;
        }
    }

    /** Returns the previews by scenario. */
    private Map<String, Deployments.Preview> preview(List<Target> targets) {
        Map<String, List<RunRequest>> requests = new TreeMap<>();
        for (Target target : targets) {
            requests.computeIfAbsent(target.name(), _ -> new ArrayList<>())
                    .add(
                            RunRequest.builder(target.after().archive(), context.workspace().root())
                                    .access(context.caller().access())
                                    .build());
        }

        Map<String, Deployments.Preview> previews = new HashMap<>();
        state.services()
                .deployments()
                .get()
                .previewAll(
                        context.who(),
                        state.herd(),
                        state.bundle().project(),
                        requests,
                        state.dropped())
                .forEach((name, all) -> {
                    List<Target> own =
                            targets.stream().filter(it -> it.name().equals(name)).toList();
                    for (int i = 0; i < own.size(); i++) {
                        previews.put(own.get(i).member().scenario(), all.get(i));
                    }
                });
        return previews;
    }

    /** The finding can be accepted, because another node may have the secret's file. */
    private void checkSecrets(Target target) {
        Set<String> stored = state.image().governance().vault(herd).secrets().keySet();
        Path files = context.kernel().workspace().resolve("secrets").resolve(herd);
        target.after().bound().authorities().values().stream()
                .flatMap(it -> it.secrets().stream())
                .filter(it -> !stored.contains(it))
                .filter(it -> !SecretProvider.validName(it) || !Files.exists(files.resolve(it)))
                .forEach(it ->
                        findings.risk(
                                "secret:" + it,
                                "",
                                ChangeError.SECRET.problem(
                                        "secret '%s' does not exist in herd '%s'"
                                                .formatted(it, herd),
                                        "store it with 'runi secrets put %s --env %s'"
                                                .formatted(
                                                        it, state.bundle().environment().name()))));
    }

    /** Reports weaker masks, and returns whether the DAG may run. */
    private boolean admitted(Target target, boolean propose) {
        DagArchive archive = target.after().archive();
        var request = new DagRegistry.AdmissionRequest(archive, Map.of(), target.replaces());
        boolean admitted = true;
        String file = target.member().file();
        List<Problem> problems =
                state.services()
                        .admissions()
                        .get()
                        .review(context.caller(), request, state.herd(), propose);
        if (problems.isEmpty() && context.ownerOnly()) {
            // Without policies, any run of the new DAG has already made its masks the baseline.
            problems = DeploymentChanges.removedMasks(target.before(), target.after());
        }
        for (Problem problem : problems) {
            if (context.ownerOnly()) {
                admitted &= findings.risk("mask:" + target.name(), file, problem);
            } else {
                findings.error(file, problem);
                admitted = false;
            }
        }
        return admitted;
    }

    /** Deployments outside the project use the herd's connections and defaults too. */
    private void checkRedirected(boolean propose) {
        Set<String> replaced = new HashSet<>(state.dropped());
        state.targets().forEach(it -> replaced.add(it.replaces()));
        String file = EnvironmentFile.path(state.bundle().environment().name());
        for (Problem it :
                state.services()
                        .admissions()
                        .get()
                        .reviewEnvironment(context.caller(), state.herd(), replaced, propose)) {
            if (context.ownerOnly()) {
                findings.warning(file, it);
            } else {
                findings.error(file, it);
            }
        }
    }

    /** Two repositories in one herd are the same project by default. */
    private void checkIdentity() {
        if (state.removed().isEmpty()
                || state.targets().stream()
                        .map(Target::deployed)
                        .anyMatch(it -> it != null && state.owns(it))) {
            return;
        }
        ProjectBundle bundle = state.bundle();
        findings.risk(
                "project:" + bundle.project(),
                EnvironmentFile.path(bundle.environment().name()),
                ChangeError.OWNED.problem(
                        "the workspace has none of the deployments of project '%s'"
                                .formatted(bundle.project()),
                        "if this is another repository, set project = \"NAME\" in this file"));
    }

    /** Reports a deployment of the herd that the project does not specify, and that remains. */
    private void checkRetained(Deployment deployment) {
        for (Target target : state.targets()) {
            for (Deployment member : deployment.members()) {
                if (List.of(target.member().scenario(), target.member().was())
                        .contains(member.scenario())) {
                    findings.warning(
                            target.member().file(),
                            ChangeError.RUNS_TWICE.problem(
                                    "deployment '%s' also runs scenario '%s'"
                                            .formatted(deployment.name(), member.scenario()),
                                    "remove it, or keep its name with @module(deployment=\"%s\")"
                                            .formatted(deployment.name())));
                }
            }
        }
        if (state.owns(deployment)) {
            findings.warning(
                    "",
                    ChangeError.RETAINED.problem(
                            "deployment '%s' continues to run, although %s"
                                    .formatted(deployment.name(), absence(deployment)),
                            "add --prune to remove it"));
        }
    }

    private void remove(Deployment deployment) {
        deployment.members().stream()
                .flatMap(it -> state.pipeline(it).stream())
                .forEach(it -> new ContractImpact(state, findings).checkRemoval(it));
        changes.add(
                new PlanChange(
                        PlanVerb.REMOVE,
                        PlanSubject.DEPLOYMENT,
                        deployment.name(),
                        List.of(absence(deployment))));
    }

    private String absence(Deployment deployment) {
        return "scenario '%s' %s"
                .formatted(
                        deployment.scenario(),
                        state.bundle().manual().contains(deployment.scenario())
                                ? "has no trigger"
                                : "is not deployed under this name");
    }
}
