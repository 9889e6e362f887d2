package io.runink.operations;

import io.runink.api.access.Principal;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.run.RunRequest;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowAdmission;
import io.runink.api.workflow.Workflows;
import io.runink.service.Caller;
import io.runink.service.Page;
import io.runink.service.PageRequest;
import io.runink.service.refresh.DatasetStates;
import io.runink.service.registry.DagRegistry;
import io.runink.service.workflow.WorkflowDetail;
import io.runink.service.workflow.WorkflowService;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.WorkflowCatalog;
import io.runink.support.run.Contact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Manages workflows. The Barn filters them and authorizes each change. */
@Component(service = {WorkflowService.class, WorkflowAdmission.class})
public final class DefaultWorkflowService implements WorkflowService, WorkflowAdmission {
    private final Services services;
    private final Supplier<Workflows> workflows;
    private final Supplier<DatasetStates> states;
    private final Supplier<DagRegistry> registry;

    @Activate
    public DefaultWorkflowService(@Reference Services services) {
        this.services = services;
        this.workflows = services.lazy(Workflows.class);
        this.states = services.lazy(DatasetStates.class);
        this.registry = services.lazy(DagRegistry.class);
    }

    @Override
    public WorkflowList list(Caller caller, PageRequest page) {
        WorkflowCatalog catalog = catalog(caller);
        BarnImage image = catalog.context().barn().image();
        Page<Workflow> found =
                page.latest(
                        image.automation().workflows().values().stream()
                                .filter(it -> caller.selects(it.herd()))
                                .toList(),
                        it -> PageRequest.key(it.launch().started(), it.id()));
        return new WorkflowList(
                found.items().stream().map(it -> catalog.summary(it, image)).toList(),
                found.total(),
                found.next());
    }

    @Override
    public WorkflowDetail show(Caller caller, WorkflowId workflow) {
        return catalog(caller).describe(catalog(caller).require(workflow.id()));
    }

    @Override
    public Optional<WorkflowDetail> find(Caller caller, WorkflowId workflow) {
        return catalog(caller).find(workflow.id()).map(catalog(caller)::describe);
    }

    @Override
    public WorkflowDetail cancel(Caller caller, WorkflowId workflow) {
        String id = recovered(caller, workflow.id()).id();
        catalog(caller)
                .context()
                .barn()
                .submit(
                        new BarnCommand.ChangeWorkflow(
                                new WorkflowChange.Cancel(id, caller.who().toString())));
        return show(caller, new WorkflowId(id));
    }

    @Override
    public WorkflowDetail retry(Caller caller, WorkflowRetry retry) {
        return catalog(caller).follow(reopen(caller, retry).id(), _ -> {});
    }

    @Override
    public WorkflowDetail submitRetry(Caller caller, WorkflowRetry retry) {
        catalog(caller).requireServer();
        WorkflowId workflow = reopen(caller, retry);
        return new Contact(catalog(caller).context().platformBarn(), "workflow", workflow.id())
                .read(() -> show(caller, workflow));
    }

    private WorkflowId reopen(Caller caller, WorkflowRetry retry) {
        Workflow workflow = recovered(caller, retry.id());
        List<String> from = new ArrayList<>(retry.from());
        from.addAll(states.get().changedScenarios(caller, workflow));
        catalog(caller).retry(workflow, from);
        return new WorkflowId(workflow.id());
    }

    private Workflow recovered(Caller caller, String id) {
        // This service appears only after the agent has ended the runs that a crash left open.
        Workflows _ = workflows.get();
        return catalog(caller).require(id);
    }

    @Override
    public void admit(RunRequest request) {
        Caller platform =
                Caller.remote(Principal.OWNER, services.kernel())
                        .inHerd(request.archive().dag().herd())
                        .at(request.workspace());
        registry.get().admitUnattended(platform, DagRegistry.AdmissionRequest.of(request, ""));
    }

    private WorkflowCatalog catalog(Caller caller) {
        return new WorkflowCatalog(new ServiceContext(services, caller), workflows);
    }
}
