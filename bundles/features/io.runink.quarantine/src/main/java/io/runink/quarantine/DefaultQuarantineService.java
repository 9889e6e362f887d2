package io.runink.quarantine;

import io.runink.api.access.Action;
import io.runink.api.access.Principal;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.run.Runs;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.LostChanges;
import io.runink.quarantine.queue.LaterRuns;
import io.runink.quarantine.queue.QuarantineCounter;
import io.runink.quarantine.queue.QueueIndex;
import io.runink.quarantine.queue.QueuePage;
import io.runink.quarantine.queue.QueueStorage;
import io.runink.quarantine.queue.RejectingRun;
import io.runink.quarantine.queue.RowDiscard;
import io.runink.quarantine.queue.RowSelection;
import io.runink.quarantine.replay.ForwardedRepair;
import io.runink.quarantine.replay.KeySearch;
import io.runink.quarantine.replay.KeyedQueue;
import io.runink.quarantine.replay.RepairCalls;
import io.runink.quarantine.replay.RepairTarget;
import io.runink.quarantine.replay.ReplayDryRun;
import io.runink.quarantine.replay.ReplayPlan;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.preview.BucketQueues;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.quarantine.QuarantineService.DiscardRequest;
import io.runink.service.quarantine.QuarantineService.DiscardResult;
import io.runink.service.quarantine.QuarantineService.ErasedRows;
import io.runink.service.quarantine.QuarantineService.FixResult;
import io.runink.service.quarantine.QuarantineService.OpenRows;
import io.runink.service.quarantine.QuarantineService.QuarantinePage;
import io.runink.service.quarantine.QuarantineService.QuarantineSummary;
import io.runink.service.quarantine.QuarantineService.RejectedRowsQuery;
import io.runink.service.quarantine.QuarantineService.RepairRequest;
import io.runink.service.quarantine.QuarantineService.ReplayRequest;
import io.runink.service.quarantine.QuarantineService.ReplayResult;
import io.runink.service.quarantine.QuarantineService.ReplayScope;
import io.runink.service.quarantine.QuarantineService.SubmittedReplay;
import io.runink.service.quarantine.QuarantineService.SummaryQuery;
import io.runink.service.quarantine.QuarantineService.WithdrawRequest;
import io.runink.service.quarantine.QuarantineService.WithdrawResult;
import io.runink.service.registry.DagRegistry;
import io.runink.service.run.RunCatalog;
import io.runink.service.run.RunResult;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.forward.ForwardedCall;
import io.runink.servicekit.forward.Forwarder;
import io.runink.servicekit.forward.ForwardingService;
import io.runink.servicekit.history.DatasetChangeLog;
import io.runink.support.home.FileKind;
import io.runink.support.run.KeyTracking;
import io.runink.support.run.QueueExpiry;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the run among those that the caller may read, and delegates. */
@Component(
        service = {
            QuarantineService.class,
            KeyTracking.class,
            QueueExpiry.class,
            ForwardingService.class
        })
public final class DefaultQuarantineService
        implements QuarantineService, KeyTracking, QueueExpiry, ForwardingService {

    private static final Logger LOG = LoggerFactory.getLogger(DefaultQuarantineService.class);

    private final Services services;
    private final QueueStorage storage;
    private final Supplier<Runs> platformRuns;
    private final Supplier<RunCatalog> catalog;
    private final Supplier<DagRegistry> registry;
    private final Supplier<Forwarder> forwarder;

    private final QueueIndex queues;

    @Activate
    public DefaultQuarantineService(@Reference Services services) {
        this.services = services;
        this.storage = new QueueStorage(services);
        this.platformRuns = services.lazy(Runs.class);
        this.catalog = services.lazy(RunCatalog.class);
        this.registry = services.lazy(DagRegistry.class);
        this.forwarder = services.lazy(Forwarder.class);
        this.queues = new QueueIndex(catalog);
    }

    @Override
    public QuarantineSummary summarize(Caller caller, SummaryQuery query) {
        return counter(caller, query).summary();
    }

    @Override
    public List<OpenRows> openRows(Caller caller) {
        return counter(caller, new SummaryQuery(null, "", "", "", "", false)).openRows(_ -> true);
    }

    private QuarantineCounter counter(Caller caller, SummaryQuery query) {
        ServiceContext context = new ServiceContext(services, caller);
        context.files().require(FileKind.QUARANTINE);
        queues.update(context);
        return new QuarantineCounter(context, storage, query, laterRuns(context));
    }

    @Override
    public QuarantinePage rows(Caller caller, RejectedRowsQuery query) {
        if (query.run().isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'runi quarantine' requires a command or a run ID",
                    "count rejected rows with 'runi quarantine list'");
        }
        ServiceContext context = new ServiceContext(services, caller);
        RejectingRun run =
                RejectingRun.of(context, storage, new PastRuns(context).require(query.run()));
        Set<Long> lasting = Set.of();
        queues.update(context);
        try {
            lasting = query.open() ? lasting : KeyedQueue.lasting(run, queues, query.filter());
        } catch (RuninkException e) {
            // A worker cannot decrypt corrections.
            caller.listener().warn(e.problems());
        }
        return new QueuePage(run, query, laterRuns(context), lasting).read();
    }

    @Override
    public WithdrawResult withdraw(Caller caller, WithdrawRequest request) {
        ServiceContext context = new ServiceContext(services, caller);
        Optional<ForwardedRepair> forwarded = forwarded(context);
        if (forwarded.isPresent()) {
            return forwarded.get().withdraw(request);
        }
        RejectingRun run =
                RejectingRun.of(context, storage, new PastRuns(context).require(request.run()));
        context.require(Action.RUN_RELEASE, run.run().herd());
        context.files().require(FileKind.QUARANTINE);
        return new RowDiscard(run)
                .corrections(KeyedQueue.lasting(run, queues.update(context), request.filter()));
    }

    @Override
    public Search begin(RunRecord run, Set<String> local, Consumer<Problem> warnings) {
        ServiceContext context =
                new ServiceContext(services, Caller.remote(Principal.OWNER, services.kernel()));
        return new KeySearch(context, storage, queues, run, local, warnings);
    }

    @Override
    public void expiring(Collection<String> files) {
        Caller platform = Caller.remote(Principal.OWNER, services.kernel());
        ServiceContext context = new ServiceContext(services, platform);
        Set<String> names = Set.copyOf(files);
        if (!context.platformBarn().recordsDatasets()
                || names.stream().noneMatch(it -> it.endsWith(".jsonl"))) {
            return;
        }
        openRows(platform, names)
                .filter(it -> it.rows() > 0)
                .forEach(open ->
                        new DatasetChangeLog(context)
                                .record(
                                        open.run(),
                                        dag ->
                                                LostChanges.sinks(
                                                        dag,
                                                        context.plugins(),
                                                        it ->
                                                                open.step().isEmpty()
                                                                        || open.step().equals(it),
                                                        Set.of()),
                                        DatasetChange.Cause.LOST_CHANGE));
    }

    /** A queue that cannot be read must not keep itself or others beyond their retention. */
    private Stream<OpenRows> openRows(Caller platform, Set<String> files) {
        try {
            return counter(platform, new SummaryQuery(null, "", "", "", "", false))
                    .openRows(it ->
                            files.contains(it.run() + ".jsonl")
                                    && BucketQueues.directory(it).isEmpty())
                    .stream();
        } catch (RuninkException | UncheckedIOException e) {
            if (files.size() > 1) {
                return files.stream()
                        .filter(it -> it.endsWith(".jsonl"))
                        .flatMap(it -> openRows(platform, Set.of(it)));
            }
            LOG.warn("{} expires, and may have open rows: {}", files, e.getMessage());
            return Stream.empty();
        }
    }

    private ReplayPlan plan(ServiceContext context, RepairRequest request) {
        return new ReplayPlan(context, target(context), request, queues);
    }

    @Override
    public FixResult fix(Caller caller, RepairRequest request) {
        ServiceContext context = new ServiceContext(services, caller);
        Optional<ForwardedRepair> forwarded = forwarded(context);
        if (forwarded.isPresent()) {
            return forwarded.get().fix(request);
        }
        return new ReplayDryRun(context, plan(context, request)).run();
    }

    @Override
    public ReplayResult replay(Caller caller, ReplayRequest request) {
        ServiceContext context = new ServiceContext(services, caller);
        Optional<ForwardedRepair> forwarded = forwarded(context);
        if (forwarded.isPresent()) {
            return forwarded.get().replay(request);
        }
        ReplayPlan plan = plan(context, request.repair());
        ReplayScope scope = plan.scope();
        return new ReplayResult(
                RunResult.of(context.run(plan.request(), request.maxWait())), scope);
    }

    @Override
    public SubmittedReplay submitReplay(Caller caller, ReplayRequest request) {
        ServiceContext context = new ServiceContext(services, caller);
        Optional<ForwardedRepair> forwarded = forwarded(context);
        if (forwarded.isPresent()) {
            return forwarded.get().submit(request);
        }
        ReplayPlan plan = plan(context, request.repair());
        ReplayScope scope = plan.scope();
        String run = context.submit(plan.request(), request.maxWait());
        return new SubmittedReplay(run, RunStatus.PENDING.text(), scope);
    }

    @Override
    public DiscardResult discard(Caller caller, DiscardRequest request) {
        ServiceContext context = new ServiceContext(services, caller);
        RunRecord run = new PastRuns(context).require(request.run());
        context.require(Action.RUN_RELEASE, run.herd());
        return new RowDiscard(RejectingRun.of(context, storage, run))
                .selected(
                        RowSelection.of(
                                request.filter(), RejectingRun.of(context, storage, run), queues),
                        request.reason());
    }

    @Override
    public DiscardResult discardErased(Caller caller, ErasedRows rows) {
        ServiceContext context = new ServiceContext(services, caller);
        return new RowDiscard(RejectingRun.of(context, storage, rows.run())).erased(rows.rows());
    }

    private LaterRuns laterRuns(ServiceContext context) {
        return new LaterRuns(context, queues, platformRuns.get(), catalog.get());
    }

    private RepairTarget target(ServiceContext context) {
        return new RepairTarget(context, storage, registry);
    }

    private Optional<ForwardedRepair> forwarded(ServiceContext context) {
        return ForwardedRepair.ifRequired(context, target(context), forwarder.get());
    }

    @Override
    public List<ForwardedCall.Handler<?, ?>> handlers() {
        return RepairCalls.handlers(this);
    }
}
