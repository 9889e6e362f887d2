package io.runink.operations;

import io.runink.api.access.Action;
import io.runink.api.barn.BarnCommand;
import io.runink.api.log.RunOutputs;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.api.run.Runs;
import io.runink.api.run.WaitReason;
import io.runink.api.slice.LiveSlice;
import io.runink.api.slice.SliceMonitor;
import io.runink.api.task.TaskChange;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowError;
import io.runink.api.workflow.Workflows;
import io.runink.operations.run.ColumnOrigins;
import io.runink.operations.run.OutputPages;
import io.runink.operations.run.RunCompletion;
import io.runink.operations.run.RunLinks;
import io.runink.operations.run.RunLog;
import io.runink.operations.run.RunRetry;
import io.runink.operations.run.RunSearch;
import io.runink.operations.run.TaskResults;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.preview.WrittenRows;
import io.runink.service.registry.DagRegistry;
import io.runink.service.run.RunDetail;
import io.runink.service.run.RunResult;
import io.runink.service.run.RunService;
import io.runink.service.run.SubmittedRun;
import io.runink.service.run.TaskStatus;
import io.runink.service.workflow.WorkflowService;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.WorkflowCatalog;
import io.runink.support.home.FileKind;
import io.runink.support.run.ContinuousRuns;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Starts, lists, inspects and stops runs, with the rights of the caller. */
@Component(service = RunService.class)
public final class DefaultRunService implements RunService {

    private final Services services;
    private final Supplier<Runs> platformRuns;
    private final Supplier<RunOutputs> outputs;
    private final Supplier<WrittenRows> writtenRows;
    private final Supplier<DagRegistry> registry;
    private final Supplier<Workflows> workflows;
    private final Supplier<WorkflowService> workflowService;
    private final Supplier<SliceMonitor> monitor;

    @Activate
    public DefaultRunService(@Reference Services services) {
        this.services = services;
        this.platformRuns = services.lazy(Runs.class);
        this.outputs = services.lazy(RunOutputs.class);
        this.writtenRows = services.lazy(WrittenRows.class);
        this.registry = services.lazy(DagRegistry.class);
        this.workflows = services.lazy(Workflows.class);
        this.workflowService = services.lazy(WorkflowService.class);
        this.monitor = services.lazy(SliceMonitor.class);
    }

    @Override
    public RunList list(Caller caller, RunQuery query) {
        return new RunSearch(context(caller), query).page();
    }

    @Override
    public RunDetail show(Caller caller, RunLookup lookup) {
        RunRecord found = logged(caller, lookup.id());
        Duration timeout = lookup.timeout();
        RunRecord run =
                timeout == null ? found : RunCompletion.await(context(caller), found, timeout);
        if (run.status() != found.status()) {
            context(caller).files().require(FileKind.LOGS, run.run());
        }
        Optional<RunProgress> progress =
                run.status() == RunStatus.RUNNING
                        ? platformRuns.get().progress(run.run())
                        : Optional.empty();
        return RunDetail.of(
                run,
                RunLinks.of(run, System.getenv()),
                progress.orElse(null),
                task(caller, run).orElse(null),
                RunLog.node(context(caller), run).orElse(null),
                new TaskResults(context(caller), run).parts());
    }

    private Optional<TaskStatus> task(Caller caller, RunRecord run) {
        return Optional.ofNullable(run.origin())
                .map(RunOrigin::task)
                .map(it -> context(caller).barn().image().automation().tasks().get(it))
                .map(it -> TaskStatus.of(it).seenFrom(run.run()));
    }

    @Override
    public TaskStatus decide(Caller caller, TaskDecision decision) {
        RunRecord run = stored(caller, decision.id());
        ServiceContext context = context(caller);
        context.barn()
                .submit(
                        new BarnCommand.ChangeTask(
                                new TaskChange.Decide(
                                        run.run(),
                                        decision.choice(),
                                        caller.who().toString(),
                                        Instant.now())));
        return task(caller, run).orElseThrow();
    }

    @Override
    public RunWait why(Caller caller, RunId run) {
        ServiceContext context = context(caller);
        RunRecord found = new PastRuns(context).requireRecord(run.id());
        Optional<WaitReason> reason = context.runs().why(found.run());
        boolean server = context.kernel().server();
        return new RunWait(
                found.run(),
                found.status().text(),
                reason.map(it -> it.cause().text()).orElse(null),
                reason.map(WaitReason::reason).orElse(null),
                reason.map(WaitReason::change).orElse(null),
                server,
                // In a cluster, the server of the leader starts waiting runs.
                !server && context.barn().alone());
    }

    @Override
    public RunLogPage log(Caller caller, RunLogQuery query) {
        RunRecord run = logged(caller, query.id());
        List<RunLogLine> all = RunLog.read(context(caller), run);
        int from = Math.clamp(query.after(), 0, all.size());
        return new RunLogPage(run.run(), all.subList(from, all.size()), all.size());
    }

    @Override
    public RunOutputPage output(Caller caller, RunOutputQuery query) {
        return new OutputPages(context(caller), outputs, logged(caller, query.id())).page(query);
    }

    @Override
    public RunOutputPage lastOutput(Caller caller, RunId run) {
        return new OutputPages(context(caller), outputs, logged(caller, run.id())).last();
    }

    @Override
    public RunArtifactList artifacts(Caller caller, RunId run) {
        return new TaskResults(context(caller), logged(caller, run.id())).artifacts();
    }

    @Override
    public RunArtifact artifact(Caller caller, RunArtifactQuery query) {
        return new TaskResults(context(caller), logged(caller, query.id())).artifact(query.name());
    }

    @Override
    public WrittenRows.OutputPreview rows(Caller caller, RunRowsQuery query) {
        RunRecord run = stored(caller, query.id());
        return writtenRows
                .get()
                .read(
                        caller,
                        new WrittenRows.OutputQuery(
                                run, query.output(), query.limit(), query.profile()));
    }

    @Override
    public RunLineage lineage(Caller caller, RunId run) {
        RunRecord found = stored(caller, run.id());
        return new RunLineage(
                found.run(),
                ColumnOrigins.of(services.kernel().home(), ContinuousRuns.lineage(found)));
    }

    @Override
    public RunResult cancel(Caller caller, RunId run) {
        return RunResult.of(context(caller).runs().cancel(recent(caller, run).run()));
    }

    @Override
    public RunResult publish(Caller caller, RunId run) {
        return RunResult.of(context(caller).runs().publish(recent(caller, run).run()));
    }

    @Override
    public RunResult discard(Caller caller, RunId run) {
        return RunResult.of(context(caller).runs().discard(recent(caller, run).run()));
    }

    @Override
    public RunResult retry(Caller caller, RetryRequest request) {
        return RunResult.of(context(caller).run(retryOf(caller, request), request.timeout()));
    }

    @Override
    public SubmittedRun submitRetry(Caller caller, RetryRequest request) {
        if (request.code() != RetryCode.LATEST
                && new WorkflowCatalog(context(caller), workflows).find(request.id()).isPresent()) {
            return SubmittedRun.ofWorkflow(
                    workflowService
                            .get()
                            .submitRetry(caller, WorkflowService.WorkflowRetry.of(request.id()))
                            .id());
        }
        return SubmittedRun.of(context(caller).submit(retryOf(caller, request), request.timeout()));
    }

    private RunRequest retryOf(Caller caller, RetryRequest request) {
        Optional<Workflow> workflow =
                new WorkflowCatalog(context(caller), workflows).find(request.id());
        if (workflow.isPresent()) {
            throw WorkflowError.UNSUPPORTED.exception(
                    "a run of a workflow can be retried only with that workflow and its DAGs",
                    "run 'runi workflows retry " + workflow.get().id() + "', or start a new one");
        }
        RunRetry retry = new RunRetry(context(caller), registry, stored(caller, request.id()));
        if (request.once()) {
            retry.rejectRepeated();
        }
        return retry.request(request.code());
    }

    @Override
    public SliceList slices(Caller caller) {
        context(caller).requireSomewhere(Action.RUN_READ);
        return new SliceList(visibleSlices(caller), monitor.get().pool());
    }

    @Override
    public SliceDetail slice(Caller caller, SliceName slice) {
        List<LiveSlice> slices = visibleSlices(caller);
        List<String> names = slices.stream().map(LiveSlice::name).toList();
        if (!names.contains(slice.name())) {
            throw ServiceError.SLICE_UNKNOWN.exception(
                    "slice '"
                            + slice.name()
                            + "' is not running on this node, expected one of "
                            + names,
                    "list running slices with 'runi slices list'; for a slice that has exited,"
                            + " see 'runi runs show ID'");
        }
        return new SliceDetail(slices.get(names.indexOf(slice.name())));
    }

    private List<LiveSlice> visibleSlices(Caller caller) {
        return monitor.get().slices().stream()
                .filter(it -> context(caller).may(Action.RUN_READ, it.herd()))
                .toList();
    }

    private RunRecord stored(Caller caller, String id) {
        return new PastRuns(context(caller)).require(id);
    }

    private RunRecord logged(Caller caller, String id) {
        return new PastRuns(context(caller)).requireWithLogs(id);
    }

    private RunRecord recent(Caller caller, RunId run) {
        return new PastRuns(context(caller)).requireRecent(run.id());
    }

    private ServiceContext context(Caller caller) {
        return new ServiceContext(services, caller);
    }
}
