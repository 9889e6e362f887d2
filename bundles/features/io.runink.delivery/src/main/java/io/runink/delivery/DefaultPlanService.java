package io.runink.delivery;

import io.runink.api.access.Action;
import io.runink.api.herd.HerdReader;
import io.runink.delivery.plan.PlanServices;
import io.runink.delivery.plan.ProjectCompilation;
import io.runink.delivery.plan.ProjectPlanner;
import io.runink.delivery.plan.ProjectRecorder;
import io.runink.delivery.plan.ProjectState;
import io.runink.delivery.plan.RollbackAdmission;
import io.runink.service.Caller;
import io.runink.service.plan.PlanService;
import io.runink.service.plan.ProjectBundle;
import io.runink.service.plan.ProjectPlan;
import io.runink.service.registry.DagRegistry;
import io.runink.service.workspace.WorkspaceCompiler;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.BundleFile;
import io.runink.servicekit.file.TemporaryFolder;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link PlanService}. */
@Component(service = PlanService.class)
public final class DefaultPlanService implements PlanService {

    private final Services services;
    private final Supplier<HerdReader> herdReader;
    private final Supplier<WorkspaceCompiler> workspaceCompiler;
    private final PlanServices planning;

    @Activate
    public DefaultPlanService(@Reference Services services) {
        this.services = services;
        this.herdReader = services.lazy(HerdReader.class);
        this.workspaceCompiler = services.lazy(WorkspaceCompiler.class);
        this.planning = new PlanServices(services);
    }

    private ServiceContext context(Caller caller, String herd) {
        return new ServiceContext(services, caller.inHerd(herd));
    }

    @Override
    public ProjectBundle compile(Caller caller, ProjectRequest request) {
        return ProjectCompilation.compile(
                new ServiceContext(services, caller), herdReader, workspaceCompiler, request);
    }

    @Override
    public ProjectPlan plan(Caller caller, PlanRequest request) {
        try (TemporaryFolder scratch = TemporaryFolder.make()) {
            ServiceContext context = context(caller, request.bundle().herd());
            return new ProjectPlanner(
                            new ProjectState(
                                    context,
                                    planning,
                                    request.bundle(),
                                    request.prune(),
                                    scratch.path()))
                    .plan(request.tried(), request.propose());
        }
    }

    @Override
    public ProjectPlan planFile(Caller caller, PlanUpload request) {
        // The herd is known only after the upload has been read.
        new ServiceContext(services, caller).requireSomewhere(Action.CONTRACT_READ);
        ProjectBundle bundle = BundleFile.read(request.file());
        return plan(
                caller,
                new PlanRequest(bundle, request.tried(), request.propose(), request.prune()));
    }

    @Override
    public DagRegistry.AdmittedDag record(Caller caller, ProjectBundle bundle) {
        try (TemporaryFolder scratch = TemporaryFolder.make()) {
            ServiceContext context = context(caller, bundle.herd());
            return new DagRegistry.AdmittedDag(
                    ProjectRecorder.record(
                            new ProjectState(context, planning, bundle, false, scratch.path())));
        }
    }

    @Override
    public DagRegistry.AdmittedDag readmit(Caller caller, Readmission request) {
        return new DagRegistry.AdmittedDag(
                new RollbackAdmission(
                                context(caller, request.herd().name()),
                                planning.admissions(),
                                request)
                        .admit());
    }
}
