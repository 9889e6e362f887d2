package io.runink.operations;

import io.runink.api.access.Action;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.lineage.PipelineEvents;
import io.runink.api.parameter.Parameters;
import io.runink.api.run.RunRequest;
import io.runink.api.workflow.Workflows;
import io.runink.operations.deploy.BackfillCatalog;
import io.runink.operations.deploy.Deployer;
import io.runink.operations.deploy.DeploymentCatalog;
import io.runink.operations.deploy.Scheduling;
import io.runink.operations.run.RunPreviews;
import io.runink.service.Caller;
import io.runink.service.Page;
import io.runink.service.PageRequest;
import io.runink.service.ServiceError;
import io.runink.service.deploy.DeployRequest;
import io.runink.service.deploy.DeploymentDetail;
import io.runink.service.deploy.DeploymentListener;
import io.runink.service.deploy.DeploymentService;
import io.runink.service.herd.HerdNames;
import io.runink.service.launch.RunPreview;
import io.runink.service.lineage.LineageQueries;
import io.runink.service.registry.CompilationRequest;
import io.runink.service.registry.DagRegistry;
import io.runink.service.run.RunService;
import io.runink.service.run.SubmittedRun;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.DeploymentRequests;
import io.runink.servicekit.deploy.WorkflowCatalog;
import io.runink.support.run.RunAttributes;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Manages deployments. The Barn filters them and authorizes each change. */
@Component(service = DeploymentService.class)
public final class DefaultDeploymentService implements DeploymentService {

    private final Services services;
    private final Supplier<DagRegistry> registry;
    private final Supplier<LineageQueries> lineage;
    private final Supplier<PipelineEvents> events;
    private final Supplier<RunService> runs;
    private final Supplier<Workflows> workflows;
    private final Scheduling scheduling;
    private final Supplier<DeploymentListener> listener;

    @Activate
    public DefaultDeploymentService(@Reference Services services) {
        this.services = services;
        this.registry = services.lazy(DagRegistry.class);
        this.lineage = services.lazy(LineageQueries.class);
        this.events = services.lazy(PipelineEvents.class);
        this.runs = services.lazy(RunService.class);
        this.workflows = services.lazy(Workflows.class);
        this.scheduling = new Scheduling(services);
        this.listener = services.lazy(DeploymentListener.class);
    }

    @Override
    public DeployResult deploy(Caller caller, DeployRequest request) {
        if (request.herd().isEmpty()) {
            return deployer(caller, request, null).deploy();
        }
        HerdNames.require(request.herd());
        return deployer(caller.inHerd(request.herd()), request, null).deploy();
    }

    @Override
    public DeployResult deployFile(Caller caller, FileDeployRequest request) {
        return deployer(caller, request.settings(), request.file()).deploy();
    }

    @Override
    public DeploymentList list(Caller caller, PageRequest page) {
        DeploymentCatalog catalog = catalog(caller);
        Page<Deployed> found =
                page.of(
                        catalog.all().stream()
                                .filter(it -> caller.selects(it.deployment().herd()))
                                .toList(),
                        it -> it.deployment().key());
        return new DeploymentList(
                found.items().stream().map(catalog::describe).toList(),
                found.total(),
                found.next(),
                catalog.projects());
    }

    @Override
    public DeploymentDetail show(Caller caller, DeploymentName deployment) {
        Deployed found = find(caller, deployment);
        return catalog(caller).describe(found, backfills(caller).unfinished(found.deployment()));
    }

    @Override
    public WaitExplanation why(Caller caller, WaitSubject subject) {
        String name = subject.subject();
        // IDs start with a digit, and deployment names with a letter.
        if (!name.isEmpty() && Character.isLetter(name.charAt(0))) {
            return new WaitExplanation(
                    null, show(caller, new DeploymentName(caller.herd(), name)), null);
        }
        BackfillCatalog backfills = backfills(caller);
        Optional<Backfill> backfill = backfills.match(name);
        if (backfill.isPresent() && context(caller).runs().find(name).isEmpty()) {
            return new WaitExplanation(null, null, backfills.describe(backfill.get()));
        }
        return new WaitExplanation(runs.get().why(caller, new RunService.RunId(name)), null, null);
    }

    @Override
    public DeploymentDetail pause(Caller caller, DeploymentName deployment) {
        DeploymentListener observer = listener.get();
        DeploymentDetail paused = setPaused(caller, deployment, true);
        observer.paused(caller, paused.deployed().deployment());
        return paused;
    }

    @Override
    public DeploymentDetail resume(Caller caller, DeploymentName deployment) {
        return setPaused(caller, deployment, false);
    }

    private DeploymentDetail setPaused(Caller caller, DeploymentName name, boolean paused) {
        Deployment found = find(caller, name).deployment();
        context(caller)
                .barn()
                .submit(
                        new BarnCommand.PauseDeployment(
                                found.herd(), found.name(), paused, Instant.now()));
        return catalog(caller)
                .describe(DeploymentRequests.find(context(caller), found.herd(), found.name()));
    }

    @Override
    public SubmittedRun run(Caller caller, ManualRun run) {
        ServiceContext context = context(caller);
        Deployment found = DeploymentRequests.find(context, run.herd(), run.name()).deployment();
        List<RunRequest> requests = requests(context, found, run);
        // The deployed values were admitted, but others may select datasets with stricter masks.
        if (!run.set().isEmpty()) {
            Caller inHerd = caller.inHerd(found.herd()).at(Path.of(found.workspace()));
            for (RunRequest it : requests) {
                registry.get().admit(inHerd, DagRegistry.AdmissionRequest.of(it, ""));
            }
        }
        if (found.workflow().isEmpty()) {
            return SubmittedRun.of(context.submit(requests.getFirst(), null));
        }
        new WorkflowCatalog(context, workflows).requireServer();
        return SubmittedRun.ofWorkflow(
                new WorkflowCatalog(context, workflows).open(requests, null));
    }

    @Override
    public RunPreview preview(Caller caller, ManualRun run) {
        Deployment found =
                DeploymentRequests.find(context(caller), run.herd(), run.name()).deployment();
        return new RunPreviews(context(caller)).of(requests(context(caller), found, run));
    }

    @Override
    public PartitionList partitions(Caller caller, PartitionQuery query) {
        return catalog(caller)
                .partitions(DeploymentRequests.find(context(caller), query.herd(), query.name()))
                .list(query, Instant.now());
    }

    private static List<RunRequest> requests(
            ServiceContext context, Deployment found, ManualRun run) {
        Map<String, String> given = Parameters.parse(run.set());
        if (!given.isEmpty()) {
            // These rights let a caller run the DAG with any values, without the deployment.
            context.require(Action.RUN_START, found.herd());
            context.require(Action.CONTRACT_READ, found.herd());
        }
        List<RunRequest> deployed =
                found.members().stream()
                        .map(it -> DeploymentRequests.of(context, it, run.partition()))
                        .toList();
        // Names that no scenario declares are passed on, so that planning rejects them.
        Map<String, String> unknown = new TreeMap<>(given);
        deployed.stream()
                .flatMap(it -> it.archive().dag().parameters().stream())
                .forEach(it -> unknown.remove(it.name()));
        RunAttributes attributes = DeploymentRequests.attributes(context, found, deployed, given);
        return deployed.stream()
                .map(it -> {
                    Map<String, String> values = new TreeMap<>(it.parameters());
                    values.putAll(Parameters.declared(it.archive().dag().parameters(), given));
                    values.putAll(unknown);
                    return attributes.applyTo(it.toBuilder().parameters(values).build());
                })
                .toList();
    }

    @Override
    public RemovedDeployment remove(Caller caller, DeploymentName deployment) {
        Deployment found = find(caller, deployment).deployment();
        BarnImage before = context(caller).platformBarn().image();
        // Without the listener, a removal would leave its consumers behind unreported.
        DeploymentListener observer = listener.get();
        context(caller).barn().submit(new BarnCommand.RemoveDeployment(found.herd(), found.name()));
        return new RemovedDeployment(
                found.herd(), found.name(), true, observer.removed(caller, List.of(found), before));
    }

    @Override
    public HookResult fire(Caller caller, HookRequest request) {
        String hook = request.hook();
        String herd = request.herd().isEmpty() ? herdOf(caller, hook) : request.herd();
        SortedMap<String, DeploymentDetail.HookCall> calls = new TreeMap<>();
        scheduling
                .deployments()
                .get()
                .call(caller.who(), herd, hook, request.key(), request.again())
                .forEach((name, call) -> calls.put(name, DeploymentDetail.HookCall.of(call)));
        return new HookResult(herd, hook, request.key(), services.kernel().server(), calls);
    }

    /** Returns the herd that uses a hook, or else the default herd, whose hooks the Barn lists. */
    private String herdOf(Caller caller, String hook) {
        BarnImage image = context(caller).barn().image();
        List<String> herds =
                image.automation().deployments().values().stream()
                        .map(Deployed::deployment)
                        .filter(it -> it.trigger().hook().equals(hook))
                        .map(Deployment::herd)
                        .distinct()
                        .toList();
        if (herds.size() > 1) {
            throw ServiceError.WRONG_USAGE.exception(
                    "several herds use the hook '" + hook + "'",
                    "specify the herd, for example --herd " + herds.getFirst());
        }
        return herds.isEmpty() ? image.unnamed().getFirst().name() : herds.getFirst();
    }

    private Deployed find(Caller caller, DeploymentName deployment) {
        return DeploymentRequests.find(context(caller), deployment.herd(), deployment.name());
    }

    private DeploymentCatalog catalog(Caller caller) {
        return new DeploymentCatalog(context(caller), scheduling);
    }

    private BackfillCatalog backfills(Caller caller) {
        return new BackfillCatalog(context(caller), scheduling.triggers());
    }

    private Deployer deployer(
            Caller caller, DeployRequest request, @Nullable CompilationRequest file) {
        return new Deployer(context(caller), scheduling, registry, lineage, events, request, file);
    }

    private ServiceContext context(Caller caller) {
        return new ServiceContext(services, caller);
    }
}
