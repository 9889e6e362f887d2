package io.runink.delivery;

import io.runink.api.access.Action;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployment;
import io.runink.api.parameter.Parameters;
import io.runink.api.run.RunRequest;
import io.runink.delivery.verify.ScenarioVerifier;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.deploy.DeploymentDetail;
import io.runink.service.deploy.DeploymentService;
import io.runink.service.registry.DagRegistry;
import io.runink.service.registry.PipelineSource;
import io.runink.service.verify.VerifyService;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link VerifyService}. */
@Component(service = VerifyService.class)
public final class DefaultVerifyService implements VerifyService {

    private static final int LIMIT_DEFAULT = 10;

    /** The response is built in memory. */
    private static final int LIMIT_MAX = 10_000;

    private final Services services;
    private final Supplier<DagRegistry> dagRegistry;
    private final Supplier<DeploymentService> deploymentService;

    @Activate
    public DefaultVerifyService(@Reference Services services) {
        this.services = services;
        this.dagRegistry = services.lazy(DagRegistry.class);
        this.deploymentService = services.lazy(DeploymentService.class);
    }

    @Override
    public TargetVerification verify(Caller caller, VerifyRequest request) {
        ServiceContext context = new ServiceContext(services, caller);
        PipelineSource source = request.source();
        if (request.deployment().isEmpty() == (source == null || !source.given())) {
            throw ServiceError.WRONG_USAGE.exception(
                    "exactly one pipeline is required",
                    "specify either the name of a deployment, --scenario or --dag");
        }
        int limit = Objects.requireNonNullElse(request.limit(), LIMIT_DEFAULT);
        if (limit < 0 || limit > LIMIT_MAX) {
            throw ServiceError.WRONG_USAGE.exception(
                    "the limit is " + limit + ", expected 0 to " + LIMIT_MAX,
                    "specify a smaller --limit, and select a table with --sink");
        }
        List<RunRequest> runs =
                source != null && source.given()
                        ? compiled(context, dagRegistry, source, request)
                        : deployed(context, dagRegistry, deploymentService, request);
        List<Dag> dags = runs.stream().map(it -> it.archive().dag()).toList();
        requireKnown(
                "sink",
                request.sinks(),
                dags.stream().flatMap(it -> it.nodes(Node.Sink.class)).map(Node::name).toList());
        requireKnown(
                "parameter",
                List.copyOf(Parameters.parse(request.parameters()).keySet()),
                dags.stream()
                        .flatMap(it -> it.parameters().stream())
                        .map(it -> it.name())
                        .toList());
        List<VerifiedTarget> targets = new ArrayList<>();
        for (RunRequest run : runs) {
            Dag dag = run.archive().dag();
            if (request.unmasked()) {
                context.requireChange(Action.RUN_OUTPUT, dag.herd(), "verify " + dag.scenario());
            }
            targets.addAll(
                    new ScenarioVerifier(context, run, limit, request.unmasked())
                            .verify(request.sinks()));
        }
        // A task without outputs has a sink that discards its result, which is no target.
        if (request.sinks().isEmpty()
                && !targets.stream().allMatch(DefaultVerifyService::discards)) {
            targets.removeIf(DefaultVerifyService::discards);
        }
        return new TargetVerification(
                targets.stream()
                        .map(VerifiedTarget::verdict)
                        .max(Comparator.naturalOrder())
                        .orElseThrow(() ->
                                ServiceError.WRONG_USAGE.exception(
                                        "the pipeline has no sink",
                                        "specify a pipeline that writes a table or file")),
                targets);
    }

    private static boolean discards(VerifiedTarget target) {
        return DatasetUri.parse(target.uri()).filter(DatasetUri::discards).isPresent();
    }

    private static void requireKnown(String kind, List<String> given, List<String> known) {
        for (String name : given) {
            if (!known.contains(name)) {
                throw ServiceError.WRONG_USAGE.exception(
                        "the pipeline has no " + kind + " '" + name + "', expected one of " + known,
                        "correct the name");
            }
        }
    }

    private static List<RunRequest> deployed(
            ServiceContext context,
            Supplier<DagRegistry> dagRegistry,
            Supplier<DeploymentService> deploymentService,
            VerifyRequest request) {
        DeploymentDetail found =
                deploymentService
                        .get()
                        .show(
                                context.caller(),
                                new DeploymentService.DeploymentName(
                                        request.herd(), request.deployment()));
        context.require(Action.RUN_START, found.herd());
        return context.barn().image().automation().deployments(found.herd()).stream()
                .filter(it -> it.name().equals(found.name()))
                .flatMap(it -> it.members().stream())
                .map(it -> deployed(context, dagRegistry, it, request))
                .toList();
    }

    /** A deployment was admitted with its own values, and others may select other datasets. */
    private static RunRequest deployed(
            ServiceContext context,
            Supplier<DagRegistry> dagRegistry,
            Deployment deployment,
            VerifyRequest request) {
        DagArchive archive =
                DagStore.known(context, deployment.dagDigest()).inHerd(deployment.herd());
        Map<String, String> values = new TreeMap<>(deployment.parameters());
        values.putAll(parameters(archive, request));
        Path workspace = Path.of(deployment.workspace());
        if (!values.equals(deployment.parameters())) {
            dagRegistry
                    .get()
                    .admit(
                            context.caller().inHerd(deployment.herd()).at(workspace),
                            new DagRegistry.AdmissionRequest(
                                    archive,
                                    deployment.outputs(),
                                    "",
                                    values,
                                    deployment.inputs()));
        }
        return RunRequest.builder(archive, workspace)
                .inputs(deployment.inputs())
                .outputs(deployment.outputs())
                .isolation(deployment.isolation())
                .parameters(values)
                .partition(request.partition())
                .build();
    }

    /** A DAG of the caller's choice is admitted first, because its values are shown. */
    private static List<RunRequest> compiled(
            ServiceContext context,
            Supplier<DagRegistry> dagRegistry,
            PipelineSource source,
            VerifyRequest request) {
        DagRegistry registry = dagRegistry.get();
        List<RunRequest> runs = new ArrayList<>();
        for (var pipeline : registry.resolve(context.caller(), source).pipelines()) {
            String herd = context.herd(pipeline.archive().dag().herd());
            context.require(Action.RUN_START, herd);
            context.require(Action.CONTRACT_WRITE, herd);
            DagArchive archive = pipeline.archive().inHerd(herd);
            Map<String, String> values = parameters(archive, request);
            registry.admit(
                    context.caller(),
                    new DagRegistry.AdmissionRequest(archive, Map.of(), "", values, Map.of()));
            runs.add(
                    RunRequest.builder(archive, context.workspace().root())
                            .parameters(values)
                            .partition(request.partition())
                            .build());
        }
        return runs;
    }

    private static Map<String, String> parameters(DagArchive archive, VerifyRequest request) {
        return Parameters.declared(
                archive.dag().parameters(), Parameters.parse(request.parameters()));
    }
}
