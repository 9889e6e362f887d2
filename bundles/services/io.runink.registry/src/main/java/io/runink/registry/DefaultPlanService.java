package io.runink.registry;

import io.runink.api.access.Action;
import io.runink.api.error.Problem;
import io.runink.registry.plan.ProjectCompilation;
import io.runink.registry.plan.ProjectPlanner;
import io.runink.registry.plan.ProjectRecorder;
import io.runink.registry.plan.ProjectState;
import io.runink.registry.plan.RedirectedDeployments;
import io.runink.registry.plan.RollbackAdmission;
import io.runink.service.Caller;
import io.runink.service.plan.PlanService;
import io.runink.service.plan.ProjectBundle;
import io.runink.service.plan.ProjectPlan;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.BundleFile;
import io.runink.servicekit.file.TemporaryFolder;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link PlanService}. */
@Component(service = PlanService.class)
public final class DefaultPlanService implements PlanService {

    private final Services services;

    @Activate
    public DefaultPlanService(@Reference Services services) {
        this.services = services;
    }

    private ServiceContext context(Caller caller, String herd) {
        return new ServiceContext(services, caller.inHerd(herd));
    }

    @Override
    public ProjectBundle compile(Caller caller, ProjectRequest request) {
        return ProjectCompilation.compile(new ServiceContext(services, caller), request);
    }

    @Override
    public ProjectPlan plan(Caller caller, PlanRequest request) {
        try (TemporaryFolder scratch = TemporaryFolder.make()) {
            ServiceContext context = context(caller, request.bundle().herd());
            return new ProjectPlanner(
                            new ProjectState(
                                    context, request.bundle(), request.prune(), scratch.path()))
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
                            new ProjectState(context, bundle, false, scratch.path())));
        }
    }

    @Override
    public DagRegistry.AdmittedDag readmit(Caller caller, Readmission request) {
        return new DagRegistry.AdmittedDag(
                new RollbackAdmission(context(caller, request.herd().name()), request).admit());
    }

    @Override
    public DagRegistry.AdmittedDag admitEnvironment(Caller caller, NextEnvironment request) {
        ServiceContext context = context(caller, request.herd().name());
        List<Problem> warnings =
                new RedirectedDeployments(context, request.herd(), request.replaced()).admit();
        caller.listener().warn(warnings);
        return new DagRegistry.AdmittedDag(warnings);
    }
}
