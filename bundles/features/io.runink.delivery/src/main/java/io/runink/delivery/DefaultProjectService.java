package io.runink.delivery;

import io.runink.api.access.Action;
import io.runink.delivery.project.Planning;
import io.runink.delivery.project.ProjectApply;
import io.runink.delivery.project.ProjectRollback;
import io.runink.service.Caller;
import io.runink.service.deploy.ProjectService;
import io.runink.service.herd.HerdNames;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.BundleFile;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link ProjectService}. */
@Component(service = ProjectService.class)
public final class DefaultProjectService implements ProjectService {

    private final Services services;
    private final Planning planning;

    @Activate
    public DefaultProjectService(@Reference Services services) {
        this.services = services;
        this.planning = new Planning(services);
    }

    @Override
    public ApplyResult apply(Caller caller, ApplyRequest request) {
        return new ProjectApply(context(caller, request.bundle().herd()), planning, request)
                .apply();
    }

    @Override
    public ApplyResult applyFile(Caller caller, ApplyUpload request) {
        // The herd is in the file, which is received only from callers who may deploy somewhere.
        new ServiceContext(services, caller).requireSomewhere(Action.RUN_START);
        return apply(
                caller,
                new ApplyRequest(
                        BundleFile.read(request.file()), request.revision(), request.prune()));
    }

    @Override
    public ApplyResult rollBack(Caller caller, RollbackRequest request) {
        HerdNames.require(request.herd());
        String project = request.project().isEmpty() ? request.herd() : request.project();
        return new ProjectRollback(
                        context(caller, request.herd()),
                        planning,
                        request.herd(),
                        project,
                        request.accepted())
                .apply();
    }

    private ServiceContext context(Caller caller, String herd) {
        return new ServiceContext(services, caller.inHerd(herd));
    }
}
