package io.runink.registry;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.herd.Herd;
import io.runink.api.lineage.PipelineEvents;
import io.runink.api.log.DecisionLog;
import io.runink.registry.contract.Admission;
import io.runink.registry.contract.Destination;
import io.runink.registry.contract.ProtectionReport;
import io.runink.registry.contract.RecordedContracts;
import io.runink.registry.dag.DagRecorder;
import io.runink.registry.dag.RedirectedDeployments;
import io.runink.service.Caller;
import io.runink.service.lineage.ColumnProtection;
import io.runink.service.registry.ContractVersion;
import io.runink.service.registry.DagRegistry.AdmissionRequest;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.Admissions;
import io.runink.servicekit.deploy.BoundPipeline;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link Admissions}. */
@Component(service = Admissions.class)
public final class DefaultAdmissions implements Admissions {

    private final Services services;
    private final Supplier<ContractComparer> comparer;
    private final Supplier<PipelineEvents> events;
    private final Supplier<DecisionLog> decisionLog;

    @Activate
    public DefaultAdmissions(@Reference Services services) {
        this.services = services;
        this.comparer = services.lazy(ContractComparer.class);
        this.events = services.lazy(PipelineEvents.class);
        this.decisionLog = services.lazy(DecisionLog.class);
    }

    private ServiceContext context(Caller caller) {
        return new ServiceContext(services, caller);
    }

    @Override
    public List<Problem> review(
            Caller caller, AdmissionRequest request, Herd next, boolean propose) {
        DagArchive it = request.archive();
        return Admission.review(
                context(caller),
                comparer,
                it.dag(),
                it.digest(),
                Destination.of(next, request),
                propose);
    }

    @Override
    public List<Problem> admit(Caller caller, AdmissionRequest request, Herd next) {
        return DagRecorder.admit(context(caller), comparer, request, next);
    }

    @Override
    public void admitTrial(Caller caller, DagArchive it) {
        var _ =
                Admission.check(
                        context(caller),
                        comparer,
                        it.dag(),
                        it.digest(),
                        Destination.DECLARED,
                        false);
    }

    @Override
    public List<Problem> register(Caller caller, Dag dag, String digest) {
        return DagRecorder.register(context(caller), comparer, events, dag, digest).warnings();
    }

    @Override
    public List<Problem> reviewEnvironment(
            Caller caller, Herd next, Set<String> replaced, boolean propose) {
        return new RedirectedDeployments(context(caller), comparer, next, replaced).review(propose);
    }

    @Override
    public void admitEnvironment(Caller caller, Herd next, Set<String> replaced) {
        caller.listener()
                .warn(
                        new RedirectedDeployments(
                                        context(caller.inHerd(next.name())),
                                        comparer,
                                        next,
                                        replaced)
                                .admit());
    }

    @Override
    public Optional<Contract> recorded(Caller caller, ContractVersion version) {
        return new RecordedContracts(context(caller), version.herd()).find(version);
    }

    @Override
    public BiFunction<Node.Sink, String, List<ColumnProtection>> protections(
            Caller caller, BoundPipeline it) {
        return new ProtectionReport(
                        context(caller), decisionLog, it.herd(), it.archive().dag(), it.datasets())
                ::of;
    }
}
