package io.runink.operations.run;

import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.ParameterBinding;
import io.runink.api.dag.Placeholders;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameters;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.plugin.IncrementalFlow;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.PluginAdmin;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.api.workflow.WorkflowError;
import io.runink.api.workflow.Workflows;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.launch.RunLauncher.LaunchObserver;
import io.runink.service.launch.RunLauncher.LaunchRequest;
import io.runink.service.launch.RunLauncher.LaunchResult;
import io.runink.service.launch.RunPreview;
import io.runink.service.registry.DagRegistry;
import io.runink.service.registry.DagRegistry.AdmissionRequest;
import io.runink.service.registry.DagRegistry.DatasetOverrides;
import io.runink.service.registry.DagRegistry.ResolvedDatasets;
import io.runink.service.registry.ExecutablePipeline;
import io.runink.service.run.RunResult;
import io.runink.service.run.SubmittedRun;
import io.runink.service.workflow.WorkflowDetail;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.WorkflowCatalog;
import io.runink.servicekit.history.StoredDatasets;
import io.runink.support.run.RunAttributes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Resolved pipelines and their datasets. All are admitted before any starts. */
public final class Launch {

    private final ServiceContext context;
    private final DagRegistry registry;
    private final Supplier<Workflows> workflows;
    private final Supplier<PluginAdmin> pluginAdmin;
    private final LaunchRequest request;
    private final List<ExecutablePipeline> pipelines;
    private final ResolvedDatasets datasets;

    /** Compiles or opens the pipelines. This does not need the Barn, which may be starting. */
    public Launch(
            ServiceContext context,
            DagRegistry registry,
            Supplier<Workflows> workflows,
            Supplier<PluginAdmin> pluginAdmin,
            LaunchRequest request) {
        this.context = context;
        this.registry = registry;
        this.workflows = workflows;
        this.pluginAdmin = pluginAdmin;
        this.request = request;
        Caller caller = context.caller();
        pipelines = registry.resolve(caller, request.source()).pipelines();
        if (pipelines.size() > 1) {
            rejectSinglePipelineOptions();
        }
        Dag first = pipelines.getFirst().archive().dag();
        datasets =
                registry.datasets(
                        caller, new DatasetOverrides(first, request.inputs(), request.outputs()));
    }

    /** Returns what the pipelines would read and write. Admission is omitted: it changes state. */
    public RunPreview preview() {
        return new RunPreviews(context)
                .of(pipelines.stream().map(it -> runRequest(it.archive())).toList());
    }

    private void admit() {
        StoredDatasets.beforeRun(context);
        for (ExecutablePipeline pipeline : pipelines) {
            DagArchive archive = pipeline.archive();
            registry.admit(
                    context.caller(),
                    new AdmissionRequest(
                            archive,
                            datasets.outputs(),
                            "",
                            parameters(archive.dag()),
                            datasets.inputs()));
        }
        if (pipelines.size() > 1 && !isWorkflow()) {
            pipelines.forEach(it -> checkParameters(it.archive().dag()));
        }
    }

    /** Planning does the same, but only after the preceding pipelines have published. */
    private void checkParameters(Dag dag) {
        Herd herd = context.barn().image().herds().get(dag.herd());
        Map<String, String> defaults = herd == null ? Map.of() : herd.parameters();
        var _ =
                ParameterBinding.bind(
                        dag, Parameters.resolve(dag.parameters(), parameters(dag), defaults));
    }

    /** Returns the specified values, except those that only other pipelines declare. */
    private Map<String, String> parameters(Dag dag) {
        Map<String, String> values = new HashMap<>(request.parameters());
        pipelines.stream()
                .flatMap(it -> it.archive().dag().parameters().stream())
                .forEach(it -> values.remove(it.name()));
        values.putAll(Parameters.declared(dag.parameters(), request.parameters()));
        return values;
    }

    private void rejectSinglePipelineOptions() {
        if (!request.inputs().isEmpty()
                || !request.outputs().isEmpty()
                || request.recordings() != null
                || request.reread().from() != null) {
            throw ServiceError.WRONG_USAGE.exception(
                    "options '--input', '--output', '--again-from' and '--recordings' require a"
                            + " single scenario, but there are "
                            + pipelines.size(),
                    "select one with --name");
        }
    }

    /** A scenario that is selected by name runs alone, regardless of its conditions. */
    private boolean isWorkflow() {
        return pipelines.size() > 1 && pipelines.getFirst().archive().dag().policy().step() != null;
    }

    private List<RunRequest> workflowRequests() {
        if (!request.plugins().isEmpty()) {
            throw WorkflowError.UNSUPPORTED.exception(
                    "option '--plugin' cannot be used with a workflow",
                    "select one scenario with --name");
        }
        return pipelines.stream().map(it -> runRequest(it.archive())).toList();
    }

    private LaunchResult runWorkflow(LaunchObserver observer) {
        List<RunRequest> requests = workflowRequests();
        String id = new WorkflowCatalog(context, workflows).open(requests, request.timeout());
        WorkflowDetail workflow =
                new WorkflowCatalog(context, workflows)
                        .follow(
                                id,
                                run ->
                                        requests.stream()
                                                .filter(it ->
                                                        it.archive()
                                                                .digest()
                                                                .equals(run.dagDigest()))
                                                .forEach(it ->
                                                        observer.finished(
                                                                it,
                                                                RunResult.of(
                                                                        Objects.requireNonNull(
                                                                                run.report())),
                                                                incremental(it.archive().dag()))));
        return new LaunchResult(null, List.of(), workflow);
    }

    /** Runs a workflow, or else the pipelines in order until one does not complete. */
    public LaunchResult run(LaunchObserver observer) {
        admit();
        observer.admitted(pipelines.size());
        if (isWorkflow()) {
            return runWorkflow(observer);
        }
        int started = 0;
        RunResult last;
        do {
            last = run(pipelines.get(started++), observer);
        } while (started < pipelines.size() && last.status().equals(RunStatus.COMPLETED.text()));
        return new LaunchResult(
                last,
                pipelines.stream().skip(started).map(it -> it.archive().dag().scenario()).toList(),
                null);
    }

    private RunResult run(ExecutablePipeline pipeline, LaunchObserver observer) {
        RunRequest run = runRequest(pipeline.archive());
        observer.starting(run);
        RunReport report = context.run(run, request.timeout());
        List<Problem> warnings = new ArrayList<>(pipeline.warnings());
        warnings.addAll(report.warnings());
        RunResult result = RunResult.of(report, warnings);
        observer.finished(run, result, incremental(pipeline.archive().dag()));
        return result;
    }

    /**
     * Runs the only pipeline. Erasures and compliance reports ignore internal runs, so a sample
     * that uses any dataset outside its directory is an ordinary run.
     */
    public RunResult runSample(Path directory) {
        admit();
        RunRequest run = runRequest(pipelines.getFirst().archive());
        boolean internal =
                run.archive().dag().nodes().stream()
                        .map(Placeholders::uri)
                        .allMatch(it -> it.isEmpty() || within(directory, it));
        return RunResult.of(
                internal
                        ? new InternalRuns(context, InternalPurpose.TEST).run(run)
                        : context.run(run));
    }

    private boolean within(Path directory, String uri) {
        return DatasetUri.parse(uri)
                .map(it -> it.resolve(context.workspace().root()).path().normalize())
                .filter(it -> it.startsWith(directory.normalize()))
                .isPresent();
    }

    /** Queues a workflow or the only pipeline. */
    public SubmittedRun submit() {
        admit();
        if (isWorkflow()) {
            new WorkflowCatalog(context, workflows).requireServer();
            return SubmittedRun.ofWorkflow(
                    new WorkflowCatalog(context, workflows)
                            .open(workflowRequests(), request.timeout()));
        }
        if (pipelines.size() > 1) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--detach' requires a single scenario, but there are "
                            + pipelines.size()
                            + " that run in sequence",
                    "select one with --name");
        }
        RunRequest run = runRequest(pipelines.getFirst().archive());
        return SubmittedRun.of(context.submit(run, request.timeout()));
    }

    private RunRequest runRequest(DagArchive archive) {
        List<Plugin> builds = request.plugins().stream().map(this::build).toList();
        if (request.recordings() != null) {
            context.workspace().requireLocal("a path");
        }
        RereadResolver rereading = new RereadResolver(request.reread());
        List<Plugin> installed = context.plugins().installed();
        return RunRequest.builder(archive, context.workspace().root())
                .inputs(datasets.inputs())
                .outputs(datasets.outputs())
                .isolation(request.isolation())
                .best(request.best())
                .builds(builds)
                .recordings(request.recordings())
                .access(context.caller().access())
                .again(
                        RunAttributes.rereading(rereading.from(archive.dag(), installed))
                                .withBookmarkMode(rereading.mode())
                                .entries())
                .partition(request.partition())
                .parameters(parameters(archive.dag()))
                .engine(request.engine())
                .task(RunRequest.NEW_TASK)
                .build();
    }

    /** Another build executes other code on this node, so it requires the right to install it. */
    private Plugin build(String nameOrFile) {
        context.require(Action.NODE_WRITE, Policy.ALL);
        if (nameOrFile.contains("/") || nameOrFile.endsWith(".jar")) {
            context.workspace().requireLocal("a file");
        }
        return pluginAdmin.get().beside(nameOrFile);
    }

    private boolean incremental(Dag dag) {
        return !request.reread().all()
                && !IncrementalFlow.of(dag.nodes(), dag.edges(), context.plugins()).isEmpty();
    }
}
