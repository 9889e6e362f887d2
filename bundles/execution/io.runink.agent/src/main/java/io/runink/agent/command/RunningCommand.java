package io.runink.agent.command;

import io.runink.agent.slice.RunningSlice;
import io.runink.api.plan.SlicePlan;
import io.runink.spi.isolation.SliceExit;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;

/** An external command that runs alongside its slice. */
public final class RunningCommand implements AutoCloseable {

    private final SlicePlan plan;
    private final RunningProgram process;

    /**
     * Wraps a started command.
     *
     * @param plan the plan of the slice that the command belongs to
     */
    RunningCommand(SlicePlan plan, RunningProgram process) {
        this.plan = plan;
        this.process = process;
    }

    /** Adds an event to the queue when the command exits. */
    public void listen(BlockingQueue<RunningSlice.Event> events) {
        CompletableFuture<Void> _ =
                process.exit().thenRun(() -> events.add(new RunningSlice.Event(plan.name())));
    }

    public SlicePlan plan() {
        return plan;
    }

    public RunningProgram program() {
        return process;
    }

    /** Returns the exit status, or empty while the command is running. */
    public Optional<SliceExit> exited() {
        return process.exit().isDone() && !process.exit().isCompletedExceptionally()
                ? Optional.of(process.exit().join())
                : Optional.empty();
    }

    /** Terminates the command if it is still running. */
    @Override
    public void close() {
        process.close();
    }
}
