package io.runink.agent.run;

import io.runink.agent.commit.Cancellations;
import io.runink.agent.commit.DatasetRecorder;
import io.runink.agent.depot.RunReplica;
import io.runink.agent.error.AgentError;
import io.runink.agent.report.Reports;
import io.runink.agent.slice.RunningSlice;
import io.runink.agent.task.PartLog;
import io.runink.agent.task.RunTask;
import io.runink.api.barn.Barn;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.slice.SliceMessage;
import io.runink.api.slice.SliceMessage.TaskStep;
import io.runink.api.task.TaskState.Phase;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the task of a run to its supervisor and slice. Does nothing for a run without a task.
 */
final class TaskPhase {

    private static final Logger LOG = LoggerFactory.getLogger(TaskPhase.class);

    private final @Nullable RunTask task;
    private volatile @Nullable PartLog parts;
    private @Nullable RunReplica replica;
    private final @Nullable DatasetRecorder datasets;
    private boolean called;

    /** Whether the task may have had an effect that the dataset records do not have yet. */
    private boolean writing;

    /** Creates the phase of a run without a task. */
    TaskPhase() {
        this(null, null);
    }

    TaskPhase(@Nullable RunTask task, @Nullable DatasetRecorder datasets) {
        this.task = task;
        this.datasets = datasets;
    }

    /** Returns whether the run has started before, and was returned to the queue. */
    boolean resumed() {
        return task != null && task.resumed();
    }

    /** Returns the problems of a run that needs no slice; empty if it needs slices. */
    Optional<List<Problem>> withoutSlices(RunContext context, List<Problem> warnings) {
        try {
            replica = context.services().replica();
            parts = task == null ? null : task.parts(context.home(), replica);
            return task == null || task.prepare(warnings)
                    ? Optional.empty()
                    : Optional.of(List.of());
        } catch (RuninkException e) {
            return Optional.of(e.problems());
        }
    }

    /** Adds the progress of the task. Any thread may call this. */
    RunProgress addTo(RunProgress progress) {
        PartLog log = parts;
        return log == null ? progress : progress.withParts(log.count());
    }

    /** Returns the part of the timeout that earlier waiting has left. */
    long remaining(long timeoutMillis) {
        return task == null || !task.resumed() ? timeoutMillis : task.remaining();
    }

    /**
     * Lets the slice call the task, and records each of its steps before it continues.
     *
     * @throws RuninkException if the task waits, so that the processes are stopped
     */
    void respond(RunProcesses processes, boolean cancelled) throws InterruptedException {
        RunningSlice slice =
                task == null || cancelled ? null : processes.sliceOf(task.node()).orElse(null);
        PartLog log = parts;
        if (task == null || slice == null || log == null) {
            return;
        }
        log.check();
        Optional<TaskStep> step = slice.step();
        if (step.isPresent()) {
            record(task, step.get());
        }
        if (task.waits()) {
            throw AgentError.CANCELLED.exception("the task waits", "no action is required");
        }
        if (step.isPresent() || !called) {
            slice.reportTo(log::add);
            slice.tell(called ? task.call() : task.call(log));
            called = true;
        }
    }

    /**
     * Stops the slices of a failed run. A task has a few seconds to stop and report its outcome.
     */
    void abort(RunProcesses processes) throws InterruptedException {
        processes.tell(new SliceMessage.Abort());
        if (task == null || task.waits()) {
            processes.kill();
            return;
        }
        RunningSlice slice = processes.sliceOf(task.node()).orElse(null);
        if (slice != null && slice.status().prepared().isEmpty()) {
            var _ = slice.end(RunProcesses.LEAVE_MILLIS);
            // The outcome may still be queued behind artifacts.
            slice.drain();
        }
    }

    /**
     * Records the last step of the task, after the processes have exited.
     *
     * @return the final report; empty if the run has returned to the queue
     */
    Optional<RunReport> finish(RunProcesses processes, RunReport report, Barn barn)
            throws InterruptedException {
        if (task == null) {
            return Optional.of(Cancellations.told(report, barn));
        }
        Optional.ofNullable(parts).ifPresent(PartLog::close);
        RunReport last = report;
        try {
            // A beginning without a response has had no effect.
            Optional<TaskStep> step =
                    processes
                            .sliceOf(task.node())
                            .flatMap(RunningSlice::step)
                            .filter(it -> !begins(it));
            if (step.isPresent()) {
                record(task, step.get());
            }
            endWriting(false);
            if (task.waits()) {
                task.requeue();
                LOG.info("run waits");
                return Optional.empty();
            }
        } catch (RuninkException e) {
            last = Reports.with(report, RunStatus.FAILED, e.problems());
        }
        return Optional.of(task.told(Cancellations.told(last, barn)));
    }

    private void record(RunTask running, TaskStep step) throws InterruptedException {
        if (parts != null && step.phase() == Phase.DONE) {
            parts.check();
            running.announce(parts);
        }
        if (parts != null && replica != null && begins(step)) {
            running.secure(parts, replica);
            if (datasets != null) {
                datasets.beginTask(parts.all());
            }
            writing = true;
        }
        running.record(step);
        if (step.phase() == Phase.DONE) {
            // A job that an earlier placement started has written until now.
            writing = true;
            endWriting(true);
        }
    }

    private void endWriting(boolean finished) throws InterruptedException {
        PartLog log = parts;
        if (writing && datasets != null && log != null) {
            datasets.endTask(log.all(), finished);
            writing = false;
        }
    }

    private static boolean begins(TaskStep step) {
        return step.phase() == Phase.BEGUN || step.phase() == Phase.BEGUN_REPEATABLE;
    }
}
