package io.runink.compliance;

import io.runink.api.log.DecisionLog;
import io.runink.compliance.dependency.ApprovalServices;
import io.runink.compliance.dependency.DatasetServices;
import io.runink.compliance.dependency.LineageServices;
import io.runink.compliance.dependency.QueueServices;
import io.runink.compliance.erasure.ErasurePlanner;
import io.runink.compliance.erasure.ErasureRequests;
import io.runink.compliance.erasure.Suppressions;
import io.runink.compliance.report.Decisions;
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
import io.runink.servicekit.forward.ForwardingService;
import java.util.List;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Finds and erases a person's data with the rights of the caller. */
@Component(service = {ErasureService.class, ForwardingService.class})
public final class DefaultErasureService implements ErasureService, ForwardingService {

    private static final ForwardedCall<ErasureId, ErasureCertificate> APPROVE_ERASURE =
            new ForwardedCall<>("approve-erasure", ErasureId.class, ErasureCertificate.class);

    private final Services services;
    private final LineageServices lineage;
    private final DatasetServices datasets;
    private final QueueServices queues;
    private final ApprovalServices approval;
    private final Supplier<DecisionLog> decisionLog;
    private final Supplier<Forwarder> forwarding;

    @Activate
    public DefaultErasureService(@Reference Services services) {
        this.services = services;
        this.lineage = new LineageServices(services);
        this.datasets = new DatasetServices(services);
        this.queues = new QueueServices(services);
        this.approval = new ApprovalServices(services);
        this.decisionLog = services.lazy(DecisionLog.class);
        this.forwarding = services.lazy(Forwarder.class);
    }

    @Override
    public PersonReport find(Caller caller, PersonQuery query) {
        return planner(caller).find(query);
    }

    @Override
    public ErasurePlan plan(Caller caller, ErasureQuery query) {
        return planner(caller).plan(query, requests(caller));
    }

    @Override
    public ErasureList list(Caller caller, ComplianceService.ComplianceScope scope) {
        return requests(caller).list(scope.herd());
    }

    @Override
    public ErasureCertificate approve(Caller caller, ErasureId id) {
        Forwarder forwarder = forwarding.get();
        if (forwarder.required()) {
            return forwarder.forward(APPROVE_ERASURE, caller, id);
        }

        return requests(caller).approve(id.erasure());
    }

    @Override
    public AttestedErasure attest(Caller caller, AttestationQuery query) {
        return requests(caller).attest(query);
    }

    @Override
    public RejectedErasure reject(Caller caller, ErasureId id) {
        return requests(caller).reject(id.erasure());
    }

    @Override
    public ErasureSummary requestLift(Caller caller, ErasureId id) {
        return new Suppressions(requests(caller)).requestLift(id.erasure());
    }

    @Override
    public ErasureSummary approveLift(Caller caller, ErasureId id) {
        return new Suppressions(requests(caller)).approveLift(id.erasure());
    }

    @Override
    public ErasureSummary rejectLift(Caller caller, ErasureId id) {
        return new Suppressions(requests(caller)).rejectLift(id.erasure());
    }

    private ErasurePlanner planner(Caller caller) {
        ServiceContext context = new ServiceContext(services, caller);
        return new ErasurePlanner(
                context, lineage, datasets, queues, new Decisions(context, decisionLog));
    }

    private ErasureRequests requests(Caller caller) {
        ServiceContext context = new ServiceContext(services, caller);
        return new ErasureRequests(
                context, lineage, datasets, queues, approval, new Decisions(context, decisionLog));
    }

    @Override
    public List<ForwardedCall.Handler<?, ?>> handlers() {
        return List.of(APPROVE_ERASURE.to(this::approve));
    }
}
