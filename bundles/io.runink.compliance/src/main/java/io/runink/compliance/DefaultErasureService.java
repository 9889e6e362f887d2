package io.runink.compliance;

import io.runink.compliance.erasure.ErasurePlanner;
import io.runink.compliance.erasure.ErasureRequests;
import io.runink.compliance.erasure.Suppressions;
import io.runink.service.Caller;
import io.runink.service.compliance.ComplianceService;
import io.runink.service.compliance.ErasureCertificate;
import io.runink.service.compliance.ErasureList;
import io.runink.service.compliance.ErasureList.ErasureSummary;
import io.runink.service.compliance.ErasurePlan;
import io.runink.service.compliance.ErasureService;
import io.runink.service.compliance.PersonReport;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.forward.ForwardedCall;
import io.runink.servicekit.forward.Forwarder;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Finds and erases a person's data with the rights of the caller. */
@Component(service = ErasureService.class)
public final class DefaultErasureService implements ErasureService {

    private final Services services;

    @Activate
    public DefaultErasureService(@Reference Services services) {
        this.services = services;
    }

    @Override
    public PersonReport find(Caller caller, PersonQuery query) {
        return new ErasurePlanner(new ServiceContext(services, caller)).find(query);
    }

    @Override
    public ErasurePlan plan(Caller caller, ErasureQuery query) {
        return new ErasurePlanner(new ServiceContext(services, caller)).plan(query);
    }

    @Override
    public ErasureList list(Caller caller, ComplianceService.ComplianceScope scope) {
        return new ErasureRequests(new ServiceContext(services, caller)).list(scope.herd());
    }

    @Override
    public ErasureCertificate approve(Caller caller, ErasureId id) {
        Forwarder forwarder = services.need(Forwarder.class);
        if (forwarder.required()) {
            return forwarder.forward(ForwardedCall.APPROVE_ERASURE, caller, id);
        }

        return new ErasureRequests(new ServiceContext(services, caller)).approve(id.erasure());
    }

    @Override
    public RejectedErasure reject(Caller caller, ErasureId id) {
        return new ErasureRequests(new ServiceContext(services, caller)).reject(id.erasure());
    }

    @Override
    public ErasureSummary requestLift(Caller caller, ErasureId id) {
        return new Suppressions(new ServiceContext(services, caller)).requestLift(id.erasure());
    }

    @Override
    public ErasureSummary approveLift(Caller caller, ErasureId id) {
        return new Suppressions(new ServiceContext(services, caller)).approveLift(id.erasure());
    }

    @Override
    public ErasureSummary rejectLift(Caller caller, ErasureId id) {
        return new Suppressions(new ServiceContext(services, caller)).rejectLift(id.erasure());
    }
}
