package io.runink.agent;

import io.runink.agent.commit.AttemptSweeper;
import io.runink.agent.commit.Cancellations;
import io.runink.agent.commit.CommitAlert;
import io.runink.agent.commit.CommitRetries;
import io.runink.agent.commit.DeadLetterArchive;
import io.runink.agent.commit.DetachedQueue;
import io.runink.agent.commit.Recovery;
import io.runink.agent.commit.RetryDecider;
import io.runink.agent.commit.RetryingBarn;
import io.runink.agent.commit.SinkFinisher;
import io.runink.agent.commit.StagedOutputCheck;
import io.runink.agent.commit.UndoLog;
import io.runink.agent.depot.RunPrefetcher;
import io.runink.agent.grant.ScratchSpace;
import io.runink.agent.output.OutputLocks;
import io.runink.agent.output.RelocatedHome;
import io.runink.agent.report.RunEventPublisher;
import io.runink.agent.run.AssignedDags;
import io.runink.agent.run.RunContext;
import io.runink.agent.run.RunServices;
import io.runink.agent.run.RunSupervisor;
import io.runink.agent.run.SinkSlices;
import io.runink.agent.task.FileWaits;
import io.runink.agent.task.RunTask;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.command.KernelInfo;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.RunPolicy;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.RunEvents;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunMonitor;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes only the assignments that it observes in the Barn, with one supervisor and one thread
 * per run.
 */
final class Agent implements RunMonitor, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

    /**
     * How long startup waits for external systems, so that a single command can finish the work
     * that an earlier one left incomplete.
     */
    private static final long FIRST_ATTEMPTS_SECONDS = 10;

    private final String name;
    private final Barn barn;
    private final KernelInfo kernel;
    private final AssignedDags dags;
    private final RunPrefetcher copies;
    private final RunContext context;
    private final RemoteRunTracker guests;
    private final RunEventPublisher events;
    private final FileWaits files;
    private final Clock clock;
    private final OutputLocks locks = new OutputLocks();
    private final CommitRetries retries = new CommitRetries();
    private final SinkFinisher sinks;
    private final UndoLog undo;
    private final AttemptSweeper sweeper;
    private final Map<String, RunSupervisor> supervisors = new ConcurrentHashMap<>();
    private final RunThreads threads = new RunThreads();
    private @Nullable Recovery recovery;
    private Barn.@Nullable Watch watch;

    /**
     * Creates the agent of this node.
     *
     * @param listeners the listeners for the start and end of runs; more may be added later
     */
    Agent(
            KernelInfo kernel,
            DagCompiler dags,
            RunServices services,
            Collection<RunEvents> listeners,
            Clock clock) {
        this.kernel = kernel;
        this.dags = new AssignedDags(dags, services.depot());
        this.copies = new RunPrefetcher(services.depot(), services.plugins(), kernel.server());
        this.barn = services.barn();
        this.name = barn.node();
        this.events = new RunEventPublisher(this.dags::of, listeners, services.replica(), barn);
        this.clock = clock;
        this.files = new FileWaits(barn, clock);
        this.sinks = new SinkSlices(services, this.dags::of, kernel.home());
        this.undo = new UndoLog(kernel.home(), services.replica());
        this.sweeper =
                new AttemptSweeper(barn, undo, sinks, threads::work, services.wires().link());
        this.context =
                new RunContext(
                        services,
                        events,
                        locks,
                        new Cancellations(),
                        sinks,
                        undo,
                        kernel.home(),
                        clock);
        this.guests = new RemoteRunTracker(this.dags, context);
    }

    /** Recovers the runs that an earlier agent left open, then watches the Barn. */
    void start() {
        BarnImage found = RetryDecider.returned(barn, clock.instant());
        BarnImage image = kernel.server() ? RunTask.resume(barn, found, clock.instant()) : found;
        ScratchSpace.of(kernel.home()).sweep();
        RelocatedHome relocated = RelocatedHome.of(kernel.home(), image.revision());
        recovery =
                new Recovery(
                        barn,
                        events,
                        clock,
                        relocated,
                        sinks,
                        undo,
                        this::policy,
                        new DeadLetterArchive(kernel.home()));
        List<CompletableFuture<Void>> attempts = new ArrayList<>();
        for (Assignment left : recover(image)) {
            attempts.add(startAttempts(left, finishing(left)));
        }
        for (Assignment run : undo.runs()) {
            if (!relocated.owns(run)) {
                undo.endLocally(run);
            } else if (undoes(run)) {
                attempts.add(startAttempts(run, () -> undo.undo(run, sinks)));
            }
        }
        CompletableFuture.allOf(attempts.toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, FIRST_ATTEMPTS_SECONDS, TimeUnit.SECONDS)
                .join();
        copies.follow(image);
        watch = barn.watch(image.revision(), this::onChange);
        files.start();
        sweeper.start();
    }

    private List<Assignment> recover(BarnImage image) {
        try {
            return recovery().recover(image, name);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    /** Starts a retry loop for a run. The future completes after the first attempt. */
    private CompletableFuture<Void> startAttempts(
            Assignment assignment, CommitRetries.Attempt attempt) {
        CompletableFuture<Void> first = new CompletableFuture<>();
        start(
                assignment,
                () ->
                        retry(
                                assignment.run(),
                                () -> {
                                    try {
                                        return attempt.make();
                                    } finally {
                                        first.complete(null);
                                    }
                                }));
        return first;
    }

    /** Returns whether a run has ended, and the sweeper does not undo it. */
    private boolean undoes(Assignment run) {
        RunRecord record = image().runs().get(run.run());
        return !undo.shared() && (record == null || record.status().ended());
    }

    private void onChange(Barn.Change change) {
        context.services().slices().follow(change.record());
        copies.follow(change.record());
        guests.follow(change);
        files.follow(change.record());
        context.services().replica().follow(change.record());
        switch (change.record()) {
            case BarnRecord.Assigned it -> start(it.assignment(), () -> supervise(it.assignment()));
            case BarnRecord.RunReleased it -> released(it.run(), false);
            case BarnRecord.RunCancelling it -> context.cancellations().cancel(it.run());
            // The supervisor will detect that another attempt owns the run. The lost node may be
            // one that hosts guest slices.
            case BarnRecord.RunRequeued it -> context.cancellations().cancel(it.run());
            case BarnRecord.RunMoved it when it.node().equals(name) -> released(it.run(), true);
            // Another node may have ended it, e.g. by removing this one during a partition.
            case BarnRecord.RunEnded it -> {
                context.cancellations().cancel(it.run());
                boolean _ = retries.wake(it.run());
            }
            case BarnRecord.Compacted _ -> catchUp(image());
            default -> {}
        }
    }

    /** Handles a run that was published, discarded or abandoned, or that committed normally. */
    private void released(String run, boolean moved) {
        RunSupervisor supervisor = supervisors.get(run);
        // If the run has moved away and back, the work in progress has a stale token.
        if ((retries.wake(run) || (supervisor != null && supervisor.commits())) && !moved) {
            return;
        }
        Assignment assignment = image().assignments().get(run);
        if (assignment != null) {
            start(assignment, () -> finish(assignment));
        }
    }

    /**
     * Resynchronizes after the watch was compacted while this node was disconnected, since
     * assignments may have been missed.
     */
    private void catchUp(BarnImage image) {
        copies.follow(image);
        guests.follow(image);
        image.automation().cancelling().keySet().forEach(context.cancellations()::cancel);
        supervisors.forEach((run, supervisor) -> {
            if (!supervisor.holds(image)) {
                context.cancellations().cancel(run);
            }
        });
        for (Assignment assignment : image.assignments().values()) {
            RunRecord run = image.runs().get(assignment.run());
            if (run != null && !threads.work(run.run())) {
                switch (run.status()) {
                    case RUNNING -> start(assignment, () -> supervise(assignment));
                    case COMMITTING, DISCARDING -> start(assignment, () -> finish(assignment));
                    default -> {}
                }
            }
        }
    }

    private void start(Assignment assignment, Runnable work) {
        if (assignment.agent().equals(name)) {
            threads.start(assignment.run(), work);
        }
    }

    /** Applies the Barn's decision to publish, discard or abandon a run, retrying on failure. */
    private void finish(Assignment assignment) {
        retry(assignment.run(), finishing(assignment));
    }

    private void retry(String run, CommitRetries.Attempt attempt) {
        try {
            retries.retry(run, attempt);
            locks.unlock(run);
        } catch (InterruptedException e) {
            // The agent resumes this work at its next start.
            Thread.currentThread().interrupt();
        }
    }

    private CommitRetries.Attempt finishing(Assignment assignment) {
        CommitAlert alert = new CommitAlert(barn, clock, assignment.run());
        return () -> alert.report(finished(assignment));
    }

    private List<Problem> finished(Assignment assignment) throws InterruptedException {
        try {
            BarnImage image = barn.image();
            RunRecord record = image.runs().get(assignment.run());
            if (record == null
                    || record.status().ended()
                    || record.status() == RunStatus.HELD
                    || !RetryDecider.holds(image, assignment)) {
                return List.of();
            }
            List<Problem> problems = recovery().end(record, assignment);
            if (!problems.isEmpty()) {
                locks.markOutstanding(
                        assignment.run(),
                        recovery().publications(record, assignment).stream()
                                .map(RunRecord.Publication::target)
                                .toList());
            }
            return problems;
        } catch (RuninkException e) {
            return e.problems();
        }
    }

    private Recovery recovery() {
        return Objects.requireNonNull(recovery, "the agent has not started");
    }

    /** Waits for a response, because the watch delivers each change only once. */
    private BarnImage image() {
        return new RetryingBarn(barn).image();
    }

    private void supervise(Assignment assignment) {
        BarnImage image = image();
        RunRecord record = image.runs().get(assignment.run());
        if (record == null || record.status().ended() || !RetryDecider.holds(image, assignment)) {
            return;
        }
        try {
            if (!worked(assignment, record)) {
                finish(assignment);
            } else if (undo.contains(assignment) && undoes(assignment)) {
                retry(assignment.run(), () -> undo.undo(assignment, sinks));
            }
        } finally {
            // Always unlock, because other runs are waiting for these files.
            locks.unlock(assignment.run());
        }
    }

    /** Executes a run. Returns false if the Barn's decision has yet to be applied. */
    private boolean worked(Assignment assignment, RunRecord record) {
        try {
            RunSupervisor supervisor = new RunSupervisor(assignment, record, dags, context);
            supervisors.put(assignment.run(), supervisor);
            supervisor.run();
            return !supervisor.outstanding();
        } catch (RuninkException e) {
            LOG.error("run '{}' cannot be executed: {}", assignment.run(), e.getMessage());
            return ended(record, assignment);
        } finally {
            supervisors.remove(assignment.run());
        }
    }

    private boolean ended(RunRecord record, Assignment assignment) {
        try {
            return recovery().end(record, assignment).isEmpty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Returns the retry policy. Only a server can start another attempt. */
    private RunPolicy policy(Assignment assignment) {
        return kernel.server() ? dags.of(assignment).dag().policy() : RunPolicy.NONE;
    }

    @Override
    public Optional<RunProgress> progress(String run) {
        RunSupervisor supervisor = supervisors.get(run);
        if (supervisor != null) {
            return Optional.of(supervisor.progress());
        }
        return threads.work(run) && !retries.waits(run)
                ? Optional.of(new RunProgress(0, 0, 0, 0, 0))
                : Optional.empty();
    }

    @Override
    public List<Problem> outstanding(String run) {
        return retries.problems(run);
    }

    @Override
    public List<Problem> spoiled(RunRecord held) {
        Assignment assignment = barn.image().assignments().get(held.run());
        RunRecord run = DetachedQueue.reachable(held, assignment, barn.image());
        return StagedOutputCheck.of(run, recovery().publications(run, assignment));
    }

    /** Stops the watch and all active runs. Recovery marks them as failed at the next start. */
    @Override
    public void close() {
        if (watch != null) {
            watch.close();
        }
        sweeper.close();
        files.close();
        guests.close();
        threads.close();
    }
}
