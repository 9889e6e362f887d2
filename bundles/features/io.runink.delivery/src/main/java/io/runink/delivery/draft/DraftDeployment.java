package io.runink.delivery.draft;

import io.runink.api.barn.Barn;
import io.runink.api.dag.DagCompiler;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.delivery.plan.ProjectState;
import io.runink.delivery.plan.SharedDatasets;
import io.runink.service.Revision;
import io.runink.service.deploy.ApplyError;
import io.runink.service.deploy.DeployRequest;
import io.runink.service.deploy.DeploymentDetail;
import io.runink.service.plan.ChangeError;
import io.runink.service.plan.PlanFinding;
import io.runink.service.plan.PlanService;
import io.runink.service.plan.ProjectBundle;
import io.runink.service.plan.ProjectPlan;
import io.runink.service.workspace.DraftService.Draft;
import io.runink.service.workspace.DraftService.DraftPlan;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.DagConfinement;
import io.runink.servicekit.file.TemporaryFolder;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Plans a draft as {@code runi plan} does, and deploys it as {@code runi deploy} does. The
 * deployment has no project, so the first repository that applies its scenario adopts it.
 */
public final class DraftDeployment {

    private final ServiceContext context;
    private final DraftServices services;
    private final ProjectBundle.Member member;
    private final ProjectBundle bundle;

    public DraftDeployment(DraftCompiler compiler, List<String> accepted) {
        DagCompiler.Compiled compiled = compiler.compile();
        Herd herd = compiler.herd();
        context = compiler.context();
        services = compiler.services();
        DagConfinement.confine(context, compiled.dag().inHerd(herd.name()), true);
        member =
                ProjectBundle.Member.of(
                        Draft.scenarioFile(compiler.draft().name()),
                        compiled.dag(),
                        compiled.digest(),
                        compiled.jar());
        if (!member.was().isEmpty()) {
            throw ChangeError.DRAFT.exception(
                    "a draft cannot rename a scenario",
                    "remove 'was' from @module, or use 'runi apply'");
        }
        // The planner needs a project. This one is never stored, so it owns no deployment.
        String project = "draft-" + Revision.of(member.dag());
        bundle =
                new ProjectBundle(
                        project,
                        herd.name(),
                        WorkspaceArchive.environment(herd),
                        null,
                        "",
                        List.of(member),
                        List.of(),
                        new TreeMap<>(),
                        accepted);
    }

    public DraftPlan plan(boolean propose) {
        ProjectPlan plan =
                services.plans()
                        .get()
                        .plan(
                                context.caller(),
                                new PlanService.PlanRequest(bundle, false, propose, false));
        boolean replaces =
                context.barn()
                        .image()
                        .automation()
                        .deployments()
                        .containsKey(Deployment.key(bundle.herd(), member.deployment()));
        try (TemporaryFolder scratch = TemporaryFolder.make()) {
            var shared =
                    new SharedDatasets(
                            new ProjectState(
                                    context, services.planning(), bundle, false, scratch.path()));
            boolean storeSample = !replaces && !shared.inputInUse();
            // The planner reports a second deployment of the same scenario name.
            Stream<PlanFinding> duplicates =
                    shared.duplicateScenarios().stream()
                            .filter(it -> !it.equals(member.scenario()))
                            .map("deployed scenario '%s' has the same input and output"::formatted)
                            .map(this::duplicate);
            return new DraftPlan(
                    member.deployment(),
                    replaces,
                    storeSample,
                    Revision.of(List.of(plan.bundle(), plan.revision(), storeSample)),
                    plan.changes(),
                    Stream.concat(duplicates, plan.findings().stream().map(this::escalate))
                            .toList());
        }
    }

    /** A second deployment of a scenario name could move the bookmarks of the first. */
    private PlanFinding escalate(PlanFinding it) {
        return it.code().equals(ChangeError.RUNS_TWICE.code()) ? duplicate(it.message()) : it;
    }

    private PlanFinding duplicate(String message) {
        return new PlanFinding(
                PlanFinding.PlanSeverity.ERROR,
                "",
                ChangeError.RUNS_TWICE.code(),
                member.file(),
                message,
                "to replace it, keep its scenario and deployment names; to add a pipeline, use"
                        + " another scenario name and another output");
    }

    public DeploymentDetail deploy(String revision) {
        // This precedes the checks, so that the Barn detects any change that they have missed.
        Barn barn = context.platformBarn();
        String basis = barn.upgraded() ? Revision.of(barn.image().basis(bundle.herd())) : null;
        DraftPlan plan = plan(false);
        List<Problem> errors =
                plan.findings().stream()
                        .filter(PlanFinding::blocks)
                        .map(PlanFinding::problem)
                        .toList();
        if (!errors.isEmpty()) {
            throw new RuninkException(errors);
        }
        if (!plan.revision().equals(revision)) {
            throw ApplyError.STALE.exception(
                    "the plan is stale: the draft or its herd has changed since it was made",
                    "nothing was changed; review the plan again");
        }
        context.caller()
                .listener()
                .warn(services.plans().get().record(context.caller(), bundle).warnings());
        // All settings come from the scenario.
        var trigger =
                new DeployRequest.TriggerSettings(
                        null, null, null, null, null, List.of(), List.of(), null, "", null);
        var rules = new DeployRequest.RuleSettings(null, null, null, null, null, null);
        DeployRequest request =
                new DeployRequest(
                        member.deployment(),
                        member.dag(),
                        null,
                        trigger,
                        rules,
                        true,
                        List.of(),
                        List.of(),
                        null,
                        null,
                        List.of(),
                        bundle.herd(),
                        basis);
        return services.deployments().get().deploy(context.caller(), request).deployment();
    }
}
