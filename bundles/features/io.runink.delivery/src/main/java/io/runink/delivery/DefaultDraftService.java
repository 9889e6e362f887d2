package io.runink.delivery;

import io.runink.api.access.Action;
import io.runink.delivery.draft.DraftCompiler;
import io.runink.delivery.draft.DraftDeployment;
import io.runink.delivery.draft.DraftServices;
import io.runink.delivery.draft.DraftTrial;
import io.runink.delivery.draft.WorkspaceArchive;
import io.runink.service.Caller;
import io.runink.service.deploy.DeploymentDetail;
import io.runink.service.herd.HerdService;
import io.runink.service.workspace.DraftService;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import java.io.IOException;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link DraftService}. */
@Component(service = DraftService.class)
public final class DefaultDraftService implements DraftService {

    private final Services services;
    private final Supplier<HerdService> herds;
    private final DraftServices drafting;

    @Activate
    public DefaultDraftService(@Reference Services services) {
        this.services = services;
        this.herds = services.lazy(HerdService.class);
        this.drafting = new DraftServices(services);
    }

    private ServiceContext authorize(Caller caller, String herd) {
        // Drafts are confined to the herd's directory, also for the owner.
        ServiceContext context =
                new ServiceContext(
                        services,
                        Caller.remote(caller.who(), services.kernel())
                                .with(caller.listener())
                                .inHerd(herd));
        var _ = herds.get().show(caller, new HerdService.HerdName(herd));
        context.require(Action.CONTRACT_WRITE, herd);
        return context;
    }

    private DraftCompiler compiler(Caller caller, Draft draft) {
        return new DraftCompiler(authorize(caller, draft.herd()), drafting, draft);
    }

    @Override
    public DraftCheck check(Caller caller, Draft draft) {
        return compiler(caller, draft).check();
    }

    @Override
    public DraftPreview preview(Caller caller, DraftSample request) {
        ServiceContext context = authorize(caller, request.herd());
        context.require(Action.RUN_START, request.herd());
        try (TemporaryFolder scratch = TemporaryFolder.inHome(services.kernel().home())) {
            return new DraftTrial(context, drafting, scratch.path()).run(request);
        } catch (IOException e) {
            throw AtomicFile.unwritable("a temporary directory", e);
        }
    }

    @Override
    public DraftArchive export(Caller caller, DraftExport request) {
        return WorkspaceArchive.of(request, compiler(caller, request.draft()).herd());
    }

    @Override
    public DraftPlan plan(Caller caller, DraftPlanRequest request) {
        return new DraftDeployment(compiler(caller, request.draft()), request.accepted())
                .plan(request.propose());
    }

    @Override
    public DeploymentDetail deploy(Caller caller, DraftDeployRequest request) {
        DraftCompiler compiler = compiler(caller, request.draft());
        compiler.context().require(Action.RUN_START, request.draft().herd());
        return new DraftDeployment(compiler, request.accepted()).deploy(request.revision());
    }
}
