package io.runink.registry;

import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.evolution.ContractProver;
import io.runink.api.lineage.PipelineEvents;
import io.runink.api.plan.Planner;
import io.runink.api.run.RunOrigin;
import io.runink.registry.contract.Admission;
import io.runink.registry.contract.Destination;
import io.runink.registry.dag.DagRecorder;
import io.runink.registry.dag.Overrides;
import io.runink.registry.dag.Pipelines;
import io.runink.registry.explain.DagExplainer;
import io.runink.service.Caller;
import io.runink.service.Picture;
import io.runink.service.ServiceError;
import io.runink.service.cluster.EngineLookup;
import io.runink.service.registry.CompilationRequest;
import io.runink.service.registry.DagDescription;
import io.runink.service.registry.DagRegistry;
import io.runink.service.registry.ExecutablePipeline;
import io.runink.service.registry.PipelineSource;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link DagRegistry}. */
@Component(service = DagRegistry.class)
public final class DefaultDagRegistry implements DagRegistry {

    private final Services services;
    private final Supplier<ContractComparer> comparer;
    private final Supplier<PipelineEvents> events;
    private final Supplier<ContractProver> prover;
    private final Supplier<EngineLookup> engines;
    private final Supplier<Planner> planner;

    @Activate
    public DefaultDagRegistry(@Reference Services services) {
        this.services = services;
        this.comparer = services.lazy(ContractComparer.class);
        this.events = services.lazy(PipelineEvents.class);
        this.prover = services.lazy(ContractProver.class);
        this.engines = services.lazy(EngineLookup.class);
        this.planner = services.lazy(Planner.class);
    }

    private ServiceContext context(Caller caller) {
        return new ServiceContext(services, caller);
    }

    @Override
    public CompiledScenario compile(Caller caller, CompilationRequest request) {
        return new Pipelines(context(caller)).compile(request);
    }

    @Override
    public Registration register(Caller caller, CompiledScenario request) {
        DagCompiler.Compiled compiled = request.compiled();
        Registration result =
                DagRecorder.register(
                        context(caller),
                        comparer,
                        events,
                        compiled.dag(),
                        compiled.digest(),
                        () -> new DagStore(services.kernel().home()).put(compiled));
        caller.listener().warn(result.warnings());
        return result;
    }

    @Override
    public RecordedDag upload(Caller caller, DagUpload request) {
        return DagRecorder.upload(context(caller), comparer, events, request);
    }

    @Override
    public ExecutablePipelines resolve(Caller caller, PipelineSource request) {
        return new ExecutablePipelines(new Pipelines(context(caller)).resolve(request));
    }

    @Override
    public ResolvedDatasets datasets(Caller caller, DatasetOverrides request) {
        return Overrides.resolve(context(caller).workspace(), context(caller).plugins(), request);
    }

    @Override
    public AdmittedDag admit(Caller caller, AdmissionRequest request) {
        List<Problem> warnings = DagRecorder.admit(context(caller), comparer, request, null);
        caller.listener().warn(warnings);
        return new AdmittedDag(warnings);
    }

    @Override
    public AdmittedDag admitUnattended(Caller caller, AdmissionRequest request) {
        Destination destination = Destination.of(null, request);
        DagArchive archive = request.archive();
        Admission admission =
                Admission.check(
                        context(caller),
                        comparer,
                        archive.dag(),
                        archive.digest(),
                        destination,
                        false);
        admission.record();
        return new AdmittedDag(admission.warnings());
    }

    @Override
    public ExecutablePipeline admitOne(Caller caller, PipelineSource request) {
        return admitReplay(caller, new ReplayAdmission(request, null));
    }

    @Override
    public ExecutablePipeline admitReplay(Caller caller, ReplayAdmission request) {
        List<ExecutablePipeline> all = resolve(caller, request.source()).pipelines();
        CompilationRequest file = request.source().scenario();
        if (file != null && all.size() != 1) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'"
                            + file.scenario().name()
                            + "' has "
                            + all.size()
                            + " scenarios, expected one",
                    "select one with --name");
        }
        DagArchive archive = all.getFirst().archive();
        RunOrigin origin = request.origin();
        if (origin == null) {
            admit(caller, new AdmissionRequest(archive, Map.of(), ""));
        } else {
            Map<String, String> outputs = new HashMap<>(origin.outputs());
            Map<String, String> inputs = new HashMap<>(origin.inputs());
            List<String> nodes = archive.dag().nodes().stream().map(Node::name).toList();
            outputs.keySet().retainAll(nodes);
            inputs.keySet().retainAll(nodes);
            admit(
                    caller.at(Path.of(origin.workspace())),
                    new AdmissionRequest(archive, outputs, "", origin.parameters(), inputs));
        }
        return all.getFirst();
    }

    @Override
    public DagDescription describe(Caller caller, DagQuery request) {
        return new DagExplainer(context(caller), prover, engines, planner, request).describe();
    }

    @Override
    public Picture draw(Caller caller, PipelineSource request) {
        return new Picture(
                Objects.requireNonNull(
                        describe(caller, new DagQuery(request, "", true, Map.of())).picture()));
    }
}
