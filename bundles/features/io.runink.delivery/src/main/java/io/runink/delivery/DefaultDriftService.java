package io.runink.delivery;

import io.runink.delivery.drift.AcceptedProfile;
import io.runink.delivery.drift.ContractDrift;
import io.runink.delivery.drift.DriftServices;
import io.runink.delivery.drift.RunAdoption;
import io.runink.delivery.drift.TableAdoption;
import io.runink.service.Caller;
import io.runink.service.preview.PipelineGenerator;
import io.runink.service.registry.DriftReport;
import io.runink.service.registry.DriftService;
import io.runink.service.registry.DriftService.DriftRequest;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link DriftService}. */
@Component(service = DriftService.class)
public final class DefaultDriftService implements DriftService {

    private final Services services;
    private final DriftServices drifting;
    private final Supplier<PipelineGenerator> generator;

    @Activate
    public DefaultDriftService(@Reference Services services) {
        this.services = services;
        this.drifting = new DriftServices(services);
        this.generator = services.lazy(PipelineGenerator.class);
    }

    private ServiceContext context(Caller caller) {
        return new ServiceContext(services, caller);
    }

    @Override
    public DriftReport drift(Caller caller, DriftRequest request) {
        return new ContractDrift(context(caller), drifting, request, request.herd()).detect();
    }

    @Override
    public RunDrift driftOfRun(Caller caller, DriftRequest request) {
        return new RunAdoption(context(caller), drifting, request).detect();
    }

    @Override
    public AddedTables adoptTables(Caller caller, DriftRequest request) {
        return new TableAdoption(context(caller), generator, drifting.scenarioReader(), request)
                .add();
    }

    @Override
    public ProfileChange forgetValues(Caller caller, ProfileColumns request) {
        return new ProfileChange(
                new AcceptedProfile(context(caller).files(), request.herd(), request.contract())
                        .removeValues(request.columns()));
    }
}
