package io.runink.refresh;

import io.runink.api.access.Action;
import io.runink.api.barn.Barn;
import io.runink.api.deploy.Triggers;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeLink;
import io.runink.api.run.RunStatus;
import io.runink.api.secret.SecretProvider;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.Workflows;
import io.runink.refresh.rerun.CatalogNames;
import io.runink.refresh.rerun.RecordWarmup;
import io.runink.refresh.rerun.Refresh;
import io.runink.refresh.rerun.RefreshScope;
import io.runink.refresh.rerun.Rerun;
import io.runink.refresh.rerun.RerunStarter;
import io.runink.refresh.rerun.StateMonitor;
import io.runink.refresh.state.Job;
import io.runink.refresh.state.JobState;
import io.runink.refresh.state.StateReader;
import io.runink.refresh.state.StateSnapshot;
import io.runink.service.CallListener;
import io.runink.service.Caller;
import io.runink.service.Page;
import io.runink.service.ServiceError;
import io.runink.service.catalog.PipelineCatalog;
import io.runink.service.provenance.ErasureLog;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.refresh.DatasetState;
import io.runink.service.refresh.DatasetStates;
import io.runink.service.refresh.RefreshError;
import io.runink.service.refresh.RefreshService;
import io.runink.service.refresh.RefreshService.DatasetStatus;
import io.runink.service.refresh.RefreshService.RefreshOutcome;
import io.runink.service.refresh.RefreshService.RefreshRequest;
import io.runink.service.refresh.RefreshService.RefreshResult;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the states of datasets and refreshes them. The Barn authorizes each run. */
@Component(
        service = {RefreshService.class, DatasetStates.class},
        immediate = true)
public final class DefaultRefreshService implements RefreshService, DatasetStates {
    private static final Logger LOG = LoggerFactory.getLogger(DefaultRefreshService.class);

    private final Services services;
    private final Supplier<Workflows> workflows;
    private final Supplier<DagRegistry> registry;
    private final Supplier<PipelineCatalog> catalog;
    private final StateReader reader;
    private final ExecutorService background =
            Executors.newThreadPerTaskExecutor(
                    Thread.ofPlatform().daemon().name("runink-refresh").factory());

    @Activate
    public DefaultRefreshService(@Reference Services services) {
        this.services = services;
        this.workflows = services.lazy(Workflows.class);
        this.registry = services.lazy(DagRegistry.class);
        this.catalog = services.lazy(PipelineCatalog.class);
        this.reader =
                new StateReader(
                        services,
                        services.lazy(Triggers.class),
                        services.lazy(QuarantineService.class),
                        services.lazy(ErasureLog.class),
                        services.lazy(SecretProvider.class));
        if (services.kernel().server()) {
            background.execute(RecordWarmup::run);
            background.execute(
                    new StateMonitor(
                            services.lazy(Barn.class), services.lazy(NodeLink.class), reader));
        }
    }

    @Deactivate
    void stop() {
        background.shutdownNow();
        reader.close();
    }

    @Override
    public DatasetStatusList states(Caller caller, StateQuery query) {
        return names(caller, query.herd())
                .resolve(
                        query.dataset(),
                        it ->
                                list(
                                        caller,
                                        new StateQuery(
                                                query.herd(), it, query.all(), query.page())));
    }

    private CatalogNames names(Caller caller, String herd) {
        return new CatalogNames(name ->
                catalog.get().dataset(caller, new PipelineCatalog.CatalogName(herd, name)).uri());
    }

    private DatasetStatusList list(Caller caller, StateQuery query) {
        ServiceContext context = new ServiceContext(services, caller);
        Predicate<String> whole =
                query.dataset().isEmpty()
                        ? _ -> query.all()
                        : RefreshScope.mayName(query.dataset());
        StateSnapshot snapshot =
                reader.read(Map.of(), it -> it.writing(whole).forEach(it::include));
        List<Job> jobs = snapshot.visible(context, query.herd());
        Predicate<String> named =
                new RefreshScope(context, snapshot).dataset(query.dataset(), jobs);
        Page<DatasetStatus> page =
                query.page()
                        .of(
                                jobs.stream()
                                        .flatMap(it -> snapshot.describe(it, query.all()))
                                        .filter(it -> named.test(it.dataset()))
                                        .toList(),
                                it ->
                                        String.join(
                                                " ",
                                                it.herd(),
                                                it.dataset(),
                                                it.partition(),
                                                it.deployment(),
                                                it.pipeline(),
                                                it.node(),
                                                Objects.toString(it.run(), "")));
        return new DatasetStatusList(page.items(), page.total(), page.next());
    }

    @Override
    public RefreshResult plan(Caller caller, RefreshRequest request) {
        return newRefresh(new ServiceContext(services, caller), request).plan();
    }

    @Override
    public RefreshResult refresh(Caller caller, RefreshRequest request) {
        return authorized(caller, request).finish();
    }

    @Override
    public RefreshResult submit(Caller caller, RefreshRequest request) {
        if (!services.kernel().server()) {
            throw ServiceError.NO_SERVER.exception(
                    "a detached refresh requires a running server",
                    "start one with 'runi server start'");
        }
        Refresh refresh = authorized(caller.with(CallListener.NONE), request);
        boolean running = refresh.advance();
        RefreshResult first =
                refresh.result(running ? RefreshOutcome.PLANNED : RefreshOutcome.BLOCKED);
        if (running) {
            background.execute(() -> finish(refresh));
        }
        return first;
    }

    private static void finish(Refresh refresh) {
        try {
            refresh.finish().steps().stream()
                    .filter(it -> it.outcome() == RefreshOutcome.FAILED)
                    .forEach(it ->
                            LOG.warn("the refresh of '{}' failed: {}", it.pipeline(), it.reason()));
        } catch (RuninkException e) {
            LOG.warn("a refresh has stopped: {}", e.getMessage());
        }
    }

    private Refresh newRefresh(ServiceContext context, RefreshRequest request) {
        RerunStarter starter = new RerunStarter(context, workflows, registry);
        return names(context.caller(), request.herd())
                .resolve(
                        request.dataset(),
                        it ->
                                new Refresh(
                                        context,
                                        starter,
                                        reader,
                                        new RefreshRequest(
                                                request.herd(),
                                                it,
                                                request.deployment(),
                                                request.repeat(),
                                                request.accept())));
    }

    private Refresh authorized(Caller caller, RefreshRequest request) {
        ServiceContext context = new ServiceContext(services, caller);
        Refresh refresh = newRefresh(context, request);
        if (request.herd().isEmpty()) {
            context.requireSomewhere(Action.RUN_START);
        } else {
            context.require(Action.RUN_START, request.herd());
        }
        refresh.accept();
        return refresh;
    }

    @Override
    public List<String> changedScenarios(Caller caller, Workflow workflow) {
        if (workflow.ended() == null || workflow.status() == RunStatus.COMPLETED) {
            return List.of();
        }
        try {
            return changedScenarios(caller, workflow, reader.read());
        } catch (RuninkException e) {
            // A damaged history must not prevent the retry of what has failed.
            caller.listener().warn(e.problems());
            return List.of();
        }
    }

    private List<String> changedScenarios(
            Caller caller, Workflow workflow, StateSnapshot snapshot) {
        ServiceContext context = new ServiceContext(services, caller);
        List<Job> members =
                snapshot.visible(context, workflow.herd()).stream()
                        .filter(job ->
                                job.workflow()
                                        .filter(it -> it.id().equals(workflow.id()))
                                        .isPresent())
                        .toList();
        // The user has asked to repeat what did not complete.
        List<Job> anyway = Rerun.continuing(workflow, List.of(), members).runs();
        List<Job> changed = new ArrayList<>();
        for (Job job : members) {
            JobState state = snapshot.state(job);
            if (anyway.contains(job)
                    || !state.due()
                    || state.cause() == JobState.Cause.DEFINITION
                    || state.state() != DatasetState.OUTDATED) {
                continue;
            }
            Rerun rerun = Rerun.continuing(workflow, List.of(job), members);
            if (state.cause() != JobState.Cause.REPAIR_BEHIND_BOOKMARK
                    && !job.complete()
                    && !snapshot.graph().workflowReplaced(job)
                    && context.platformBarn().upgraded()
                    && rerun.runs().stream()
                            .allMatch(it ->
                                    anyway.contains(it) || rerun.caution(it, snapshot).isEmpty())) {
                changed.addAll(rerun.due());
            } else {
                caller.listener().warn(List.of(notRepeated(job, state)));
            }
        }
        return Rerun.scenarios(changed);
    }

    private static Problem notRepeated(Job job, JobState state) {
        return RefreshError.NOT_REPEATED.problem(
                "the retry does not repeat scenario '%s', although %s"
                        .formatted(job.definition().scenario(), state.reason()),
                "see 'runi refresh --dry-run --herd " + job.definition().herd() + "'");
    }
}
