package io.runink.control;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.command.KernelInfo;
import io.runink.api.dag.Dag;
import io.runink.api.dag.RunPolicy;
import io.runink.api.deploy.RunCause;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Planner;
import io.runink.api.plan.Scheduler;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.BookmarkMode;
import io.runink.api.run.QueueScheduler;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunIds;
import io.runink.api.run.RunListener;
import io.runink.api.run.RunMonitor;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.run.Runs;
import io.runink.api.run.SlicePool;
import io.runink.api.run.WaitReason;
import io.runink.control.binding.RequestBinder;
import io.runink.control.error.ControlError;
import io.runink.control.failover.Obstacles;
import io.runink.control.node.ClusterMonitor;
import io.runink.control.node.NodeCapacity;
import io.runink.control.waiting.AwaitedService;
import io.runink.control.waiting.Retries;
import io.runink.control.waiting.WaitReasonCache;
import io.runink.spi.isolation.Launcher;
import io.runink.support.run.Contact;
import io.runink.support.run.RunAttributes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates a run: plans the request, queues it in the Barn, and waits until the agent has ended
 * it.
 */
final class RunCoordinator implements Runs {

    /** Longer than any leader election. */
    private static final long BARN_SECONDS_MAX = 30;

    /** The Barn's error code when an older node could not read a command of this version. */
    private static final String OLDER_NODE = "RNK-BARN-029";

    private final Services services;
    private final RunPlanner planner;
    private final AwaitedService<Barn> barn;
    private final AwaitedService<RunMonitor> agent;
    private final Clock clock;
    private final RandomGenerator random;
    private final Supplier<@Nullable NodeLink> link;

    /** The user on whose behalf requests are made; null for the platform itself. */
    private final @Nullable Principal who;

    /** The services that are available from startup. */
    record Services(
            KernelInfo kernel,
            Planner planner,
            Scheduler scheduler,
            Plugins plugins,
            QueueScheduler queue,
            Launcher launcher,
            SlicePool pool,
            HomeReplica replica) {}

    RunCoordinator(
            Services services,
            Clock clock,
            RandomGenerator random,
            Supplier<@Nullable NodeLink> link) {
        this.services = services;
        this.planner = new RunPlanner(services, clock);
        this.barn = new AwaitedService<>("the Barn");
        this.agent = new AwaitedService<>("the agent");
        this.clock = clock;
        this.random = random;
        this.link = link;
        this.who = null;
    }

    private RunCoordinator(RunCoordinator other, Principal who) {
        this.services = other.services;
        this.planner = other.planner;
        this.barn = other.barn;
        this.agent = other.agent;
        this.clock = other.clock;
        this.random = other.random;
        this.link = other.link;
        this.who = who;
    }

    @Override
    public Runs as(Principal other) {
        return new RunCoordinator(this, other);
    }

    /** Returns the Barn with the user's privileges. */
    private Barn asCaller(Barn store) {
        return who == null ? store : store.as(who);
    }

    AwaitedService<Barn> barn() {
        return barn;
    }

    AwaitedService<RunMonitor> agent() {
        return agent;
    }

    @Override
    public RunReport run(RunRequest request, Consumer<RunProgress> progress) {
        return run(request, null, new QuietListener(progress));
    }

    @Override
    public RunReport run(RunRequest request, @Nullable Duration wait, RunListener listener) {
        Instant started = Instant.now(clock);
        PlannedRun planned = plan(request);
        Barn store = store();
        String run = RunIds.next(started, random);
        RunPolicy policy = request.archive().dag().policy();
        try (RunWaiter end = new RunWaiter(store, run, true)) {
            listener.starting("run '" + run + "'");
            if (enqueue(planned, run, started, wait)) {
                RunReport report = await(end, store, listener);
                return Retries.warned(policy, end.failed(), report);
            }
        }
        return new Retries(policy, RunCoordinator::pause).run(() -> placeNow(request, listener));
    }

    @Override
    public String submit(RunRequest request, @Nullable Duration wait) {
        return submit(request, wait, _ -> {});
    }

    @Override
    public String submit(RunRequest request, @Nullable Duration wait, Consumer<String> starting) {
        if (!services.kernel().server()) {
            throw ControlError.NO_SERVER.exception(
                    "a detached run requires a running server",
                    "start one with 'runi server start'");
        }
        Instant started = Instant.now(clock);
        String run = RunIds.next(started, random);
        PlannedRun planned = plan(request);
        starting.accept("run '" + run + "'");
        if (!enqueue(planned, run, started, wait)) {
            throw ControlError.NO_SERVER.exception(
                    "a node of this cluster runs an older version that does not support queued"
                            + " runs",
                    "upgrade that node, or omit --detach");
        }
        return run;
    }

    @Override
    public Resolved resolve(RunRequest request) {
        return planner.resolve(request, who, store());
    }

    private PlannedRun plan(RunRequest request) {
        return planner.plan(request, who, this::store);
    }

    private Barn store() {
        return barn.await(BARN_SECONDS_MAX);
    }

    /**
     * Queues a run. Rejects it if it can never run, or if it cannot start now and may not wait.
     *
     * @return false if a cluster node runs an older version that has no queue
     */
    private boolean enqueue(PlannedRun planned, String run, Instant now, @Nullable Duration wait) {
        Barn store = store();
        // Opening a run requires the user's privileges; the platform places it.
        Barn caller = asCaller(store);
        planned.record(store, caller);
        boolean atOnce = wait != null && wait.isZero();
        BarnImage image = store.image();
        Assignment placed =
                planner.placed(planned, run, store, image, atOnce ? image.running() : List.of());
        Contact contact = new Contact(store, "run", run);
        try {
            contact.start(
                    caller,
                    new BarnCommand.EnqueueRun(
                            planned.opened(run, now, RunCause.requested(planned.request(), who)),
                            new QueuedRun(placed, now, wait == null ? null : now.plus(wait))
                                    .reaching(planner.reach(planned, image, store.node()))
                                    .standing(EligibleNodes.standing(planned, image, null))));
        } catch (RuninkException e) {
            if (e.problems().getFirst().code().equals(OLDER_NODE)
                    && !needsOrigin(planned.request())) {
                return false;
            }
            throw e;
        }
        contact.insist(() -> dispatch(store, run));
        return true;
    }

    /** Returns whether the run's origin is needed, for its bindings or to find its bookmarks. */
    private static boolean needsOrigin(RunRequest request) {
        return RequestBinder.needsHerd(request)
                || (!RunAttributes.of(request).bookmarkMode().equals(BookmarkMode.CONTINUE)
                        && !(request.inputs().isEmpty() && request.outputs().isEmpty()));
    }

    /** Places a run immediately or rejects it, as the first release does. */
    private RunReport placeNow(RunRequest request, RunListener listener) {
        Instant started = Instant.now(clock);
        PlannedRun planned = plan(request);
        Barn store = store();
        String run = RunIds.next(started, random);
        try (RunWaiter end = new RunWaiter(store, run, true)) {
            BarnImage image = store.image();
            Assignment placed = planner.placedWhole(planned, run, store, image);
            listener.starting("run '" + run + "'");
            asCaller(store).submit(planned.opened(run, started).withoutOrigin());
            store.submit(new BarnCommand.Assign(placed));
            return await(end, store, listener);
        }
    }

    /** Dispatches the run of a single-command kernel. A server's dispatch loop does this itself. */
    private void dispatch(Barn store, String run) {
        if (!services.kernel().server()) {
            // Wait for the agent, which first recovers the runs that were left open.
            RunMonitor _ = agent.await(BARN_SECONDS_MAX);
            dispatcher(store).look(it -> it.run().equals(run));
        }
    }

    private Dispatcher dispatcher(Barn store) {
        return new Dispatcher(store, services.queue(), NodeCapacity.of(store.node()), clock);
    }

    /** Waits for a run to end. Interrupting this thread cancels the run. */
    private RunReport await(RunWaiter end, Barn store, RunListener listener) {
        RunMonitor monitor = monitor(store);
        WaitReasonCache waiting = new WaitReasonCache(dispatcher(store)::why, System::nanoTime);
        try {
            return end.await(() -> {
                String run = end.run();
                // Do not poll a queued run: the watch knows as much, and requests are costly.
                Optional<RunProgress> progress =
                        end.placed() ? monitor.progress(run) : Optional.empty();
                if (progress.isPresent()) {
                    listener.progress(progress.get());
                    return;
                }
                dispatch(store, run);
                waiting.why(run).ifPresent(listener::waits);
                if (end.placed()) {
                    HeldRuns.requirePublishing(store, run, monitor.outstanding(run));
                }
            });
        } catch (InterruptedException e) {
            try {
                return new Cancellation(store, asCaller(store), caller()).cancel(end);
            } finally {
                Thread.currentThread().interrupt();
            }
        }
    }

    private String caller() {
        return who == null ? "the platform" : who.toString();
    }

    private static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ControlError.SERVICE_LATE.exception(
                    "the command was interrupted while waiting to retry",
                    "check the results of the attempts with 'runi runs list'");
        }
    }

    @Override
    public void readAgain(Dag dag) {
        Barn caller = asCaller(store());
        Herd herd = HerdResolver.of(caller.image(), dag.herd());
        if (caller.image().herds().containsKey(herd.name())) {
            caller.submit(new BarnCommand.ResetBookmarks(herd.name(), dag.scenario()));
        }
    }

    @Override
    public Optional<WaitReason> why(String run) {
        Barn store = store();
        return dispatcher(store)
                .why(run)
                .map(it -> Obstacles.withJoining(it, link.get(), store.image()));
    }

    @Override
    public RunReport cancel(String run) {
        Barn store = store();
        RunMonitor _ = agent.await(BARN_SECONDS_MAX);
        try (RunWaiter end = new RunWaiter(store, run, false)) {
            return new Cancellation(store, asCaller(store), caller()).cancel(end);
        }
    }

    /** A listener that ignores the reasons why a run is waiting. */
    private record QuietListener(Consumer<RunProgress> told) implements RunListener {
        @Override
        public void progress(RunProgress progress) {
            told.accept(progress);
        }

        @Override
        public void waits(WaitReason reason) {}
    }

    @Override
    public void bring(String run) {
        agent.await(BARN_SECONDS_MAX).bring(run);
    }

    @Override
    public List<String> loggedElsewhere(String run) {
        return agent.await(BARN_SECONDS_MAX).loggedElsewhere(run);
    }

    @Override
    public RunReport publish(String run) {
        return held().release(run, true);
    }

    @Override
    public RunReport discard(String run) {
        return held().release(run, false);
    }

    private HeldRuns held() {
        Barn store = store();
        return new HeldRuns(store, asCaller(store), monitor(store));
    }

    /** Returns a monitor for the runs of all nodes. */
    private RunMonitor monitor(Barn store) {
        return new ClusterMonitor(agent.await(BARN_SECONDS_MAX), store, link.get());
    }

    @Override
    public List<RunRecord> list() {
        // The list is accurate only after the agent has recovered open runs, which it does before
        // it registers.
        RunMonitor _ = agent.await(BARN_SECONDS_MAX);
        return asCaller(store()).image().runs().values().stream()
                .sorted(
                        Comparator.comparing(RunRecord::started)
                                .thenComparing(RunRecord::run)
                                .reversed())
                .toList();
    }

    @Override
    public Optional<RunRecord> find(String id) {
        List<RunRecord> found = list().stream().filter(it -> it.run().startsWith(id)).toList();
        return found.size() == 1 || found.stream().anyMatch(it -> it.run().equals(id))
                ? found.stream().min(Comparator.comparingInt(it -> it.run().length()))
                : Optional.empty();
    }
}
