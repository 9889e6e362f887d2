package io.runink.agent.slice;

import io.runink.agent.egress.EgressProxy;
import io.runink.agent.error.AgentError;
import io.runink.agent.grant.Grants;
import io.runink.agent.log.RunOutput;
import io.runink.agent.scratch.ScratchProcess;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.RunProgress.StepProgress;
import io.runink.api.run.RunReport;
import io.runink.api.slice.Claim;
import io.runink.api.slice.SliceMessage;
import io.runink.api.task.TaskPart;
import io.runink.json.Json;
import io.runink.spi.isolation.ReleaseCheck;
import io.runink.spi.isolation.SliceExit;
import io.runink.spi.isolation.SliceProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A run's lease on one slice: its process, its control channel, and its last messages. */
public final class RunningSlice implements AutoCloseable {

    private final SlicePlan plan;
    private final PooledSlice slice;
    private final SliceProcess process;
    private final RunOutput output;
    private volatile List<SliceMessage.Figures> figures = List.of();
    private volatile SliceMessage.@Nullable Prepared prepared;
    private volatile SliceMessage.@Nullable Failed failed;
    private volatile boolean worked;
    private volatile @Nullable Consumer<TaskPart> parts;
    private final Map<String, SliceMessage.Recognized> recognized = new ConcurrentHashMap<>();
    private final CompletableFuture<SliceMessage.Committed> committed = new CompletableFuture<>();

    /** A slice waits for a response to each step, so it never has two. */
    private final BlockingQueue<SliceMessage.TaskStep> steps = new ArrayBlockingQueue<>(1);

    private final Optional<ReuseKey> key;
    private final int earlierClaims;

    /** Completes when the process has exited, or has been frozen for another claim. */
    private final CompletableFuture<SliceExit> exit = new CompletableFuture<>();

    /** Whether the outcome of the run has been sent, after which no further message is sent. */
    private volatile boolean decided;

    /** The release check; null unless the slice has finished a reusable claim. */
    private volatile @Nullable ReleaseCheck check;

    private boolean returned;
    private volatile long claimedNanos;
    private volatile long reportedNanos;

    /** Wraps a started slice. */
    public RunningSlice(SlicePlan plan, PooledSlice slice, RunOutput output) {
        this.plan = plan;
        this.slice = slice;
        this.process = slice.process().join();
        this.output = output;
        this.key = slice.key();
        this.earlierClaims = slice.claims() - 1;
        process.filterOutput(output.filter());
        slice.onEnd(this::exited);
    }

    public PooledSlice slice() {
        return slice;
    }

    /** Signals a state change of a slice or its command. */
    public record Event(String slice) {}

    /** Returns whether the slice should wait for another claim after this one. */
    public boolean reusable() {
        return key.isPresent();
    }

    /** Lets the connections of a claim outlive the run, if the slice's key permits that. */
    public Claim retaining(Claim claim, EgressProxy egress) {
        return key.map(ReuseKey::retention).isPresent()
                ? egress.retain(claim, slice.relays())
                : claim;
    }

    /**
     * Sends the claim and starts receiving messages.
     *
     * @param events the queue that is notified after each message and when the claim ends
     */
    public void claim(Claim claim, List<Grants.Grant> grants, BlockingQueue<Event> events) {
        claimedNanos = System.nanoTime();
        slice.listen(message -> handle(message) && events.add(new Event(plan.name())));

        CompletableFuture<Void> _ = exit.thenRun(() -> events.add(new Event(plan.name())));
        Claim granted =
                process instanceof ScratchProcess scratch
                        ? scratch.grant(claim, this::scratchExceeded)
                        : claim;
        process.control()
                .send(Json.bytes(granted), grants.stream().map(Grants.Grant::descriptor).toList());
    }

    private void exited(SliceExit end) {
        // A slice that failed its release check had already done its work when it was killed.
        ReleaseCheck finished = check;
        exit.complete(finished == null ? end : finished.claim());
    }

    private void scratchExceeded() {
        Problem problem =
                AgentError.SCRATCH_EXCEEDED.problem(
                        "slice '"
                                + plan.name()
                                + "' exceeded its "
                                + (plan.resources().scratchBytes() >> 20)
                                + " MiB of scratch space and was terminated",
                        "raise 'storage' in the herd's quota, or look for code that writes files");
        failed = new SliceMessage.Failed("", List.of(problem));
    }

    /** Handles a message. Returns false if it is illegal: the slice is hostile or faulty. */
    private boolean handle(SliceMessage message) {
        return switch (message) {
            case SliceMessage.Ready ready -> true;
            case SliceMessage.Parked parked -> true;
            case SliceMessage.Working _ -> {
                worked = true;
                yield true;
            }
            case SliceMessage.Output printed -> {
                output.print(step(printed.node()), printed.text());
                yield true;
            }
            case SliceMessage.Progress progress -> {
                reported(progress.nodes());
                yield true;
            }
            case SliceMessage.Prepared done -> {
                reported(done.nodes());
                prepared = done;
                yield true;
            }
            case SliceMessage.Failed broken -> {
                failed = broken;
                yield true;
            }
            case SliceMessage.Recognized it ->
                    plan.nodes().contains(it.source())
                            && recognized.putIfAbsent(it.source(), it) == null;
            case SliceMessage.TaskStep step -> steps.offer(step);
            case SliceMessage.PartChanged it -> {
                Optional.ofNullable(parts).ifPresent(log -> log.accept(it.part()));
                yield parts != null;
            }
            case SliceMessage.Artifact it -> {
                if (parts != null) {
                    output.artifact(plan.nodes().getFirst(), it.name(), it.lines());
                }
                yield parts != null;
            }
            case SliceMessage.Committed done -> committed.complete(done);
            case SliceMessage.Released it -> released(it);
            case SliceMessage.WarmUp _,
                    SliceMessage.Commit _,
                    SliceMessage.Leave _,
                    SliceMessage.Abort _,
                    SliceMessage.TaskCall _ ->
                    false;
        };
    }

    /** Checks a slice that has finished its claim. It is dead or frozen when the claim ends. */
    private boolean released(SliceMessage.Released message) {
        if (key.isEmpty() || !decided) {
            return false;
        }
        // A frozen slice must send no further message.
        slice.listen(_ -> false);
        // The work is done, even if the slice is killed during the check.
        check = ReleaseCheck.failed("it was killed during the check");
        ReleaseCheck found = process.release(key.get().builtIn(), slice.relays().names());
        if (!message.quiescent()) {
            List<String> findings = new ArrayList<>(found.findings());
            findings.add(
                    "its run has left a thread or task running, or replaced a standard stream");
            found = new ReleaseCheck(found.claim(), 0, findings);
        }
        slice.relays().keep(found.relays());
        check = found;
        if (found.passed()) {
            exit.complete(found.claim());
        } else {
            process.kill();
        }
        return true;
    }

    private void reported(List<SliceMessage.Figures> nodes) {
        reportedNanos = System.nanoTime();
        figures = nodes;
    }

    /** Returns the rows of the slice's steps, as last reported. */
    public Stream<StepProgress> progress() {
        List<SliceMessage.Figures> nodes = figures;
        double seconds = Math.max(1, reportedNanos - claimedNanos) / 1e9;
        return nodes.stream()
                .filter(it -> plan.nodes().contains(it.node()))
                .map(it ->
                        new StepProgress(
                                it.node(),
                                it.rowsIn(),
                                it.rowsOut(),
                                it.rejected(),
                                Math.round(Math.max(it.rowsIn(), it.rowsOut()) / seconds)));
    }

    /** Returns the step to which output belongs. A slice cannot name the step of another. */
    private String step(String claimed) {
        return plan.nodes().contains(claimed) ? claimed : plan.nodes().getFirst();
    }

    /** Sends the outcome of the run. A slice that has already died is ignored. */
    public void tell(SliceMessage message) {
        // A second outcome would be read as the slice's next claim.
        if (decided) {
            return;
        }
        decided = !(message instanceof SliceMessage.TaskCall);
        try {
            process.control().send(Json.bytes(message), List.of());
        } catch (RuninkException e) {
            process.kill();
        }
    }

    /** Waits for the claim to end, and kills the slice after the timeout. */
    public SliceExit end(long millis) {
        try {
            return exit.get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            process.kill();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            process.kill();
        } catch (java.util.concurrent.ExecutionException e) {
            return new SliceExit(70, 0, false, 0);
        }
        return exit.copy()
                .completeOnTimeout(new SliceExit(70, 0, false, 0), 5, TimeUnit.SECONDS)
                .join();
    }

    /**
     * Returns what the slice's sinks reported on their commit. Call after the claim has ended; its
     * last message may still be unread.
     */
    public SliceMessage.Committed committed() throws InterruptedException {
        drain();
        SliceMessage.Committed sent = committed.getNow(new SliceMessage.Committed(Map.of()));
        Map<String, RunReport.Changes> own = new TreeMap<>(sent.changes());
        own.keySet().retainAll(plan.nodes());
        return new SliceMessage.Committed(own, sent.warnings());
    }

    /** Waits until the messages of a slice whose claim has ended are handled. */
    public void drain() throws InterruptedException {
        if (check == null) {
            slice.awaitLastMessage();
        }
    }

    /** Permits the slice to report parts and artifacts, which only that of a task may do. */
    public void reportTo(Consumer<TaskPart> log) {
        parts = log;
    }

    /** Removes and returns the step that the slice's task has reported. */
    public Optional<SliceMessage.TaskStep> step() {
        return Optional.ofNullable(steps.poll());
    }

    /** Returns what a source has found, once the slice has prepared. */
    public Optional<SliceMessage.Recognized> recognized(String source) {
        return Optional.ofNullable(recognized.get(source));
    }

    public SlicePlan plan() {
        return plan;
    }

    public SliceProcess process() {
        return process;
    }

    /** Returns whether the slice built its pipeline, so its sinks may have started writing. */
    public boolean worked() {
        return worked;
    }

    /** Returns a snapshot of the slice's state. */
    public SliceStatus status() {
        // Read the exit first, so that the messages in the snapshot are at least as recent.
        SliceExit end = exit.getNow(null);
        SliceMessage.Prepared done = prepared;
        return new SliceStatus(
                plan,
                process.pid(),
                process.uid(),
                slice.shape().isolation(),
                slice.shape().jars().stream().map(SliceLauncher.Jar::build).toList(),
                figures,
                done,
                failed,
                end,
                earlierClaims == 0 ? null : earlierClaims);
    }

    /** Ends the lease after a successful run. The pool decides whether the slice is reused. */
    public synchronized void returnTo(WarmPool pool) {
        ReleaseCheck found = check;
        if (found != null && !returned) {
            returned = true;
            pool.release(slice, found);
        }
    }

    /** Terminates the slice, unless it has been returned. */
    @Override
    public synchronized void close() {
        if (!returned) {
            process.close();
        }
    }
}
