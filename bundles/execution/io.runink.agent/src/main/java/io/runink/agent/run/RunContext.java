package io.runink.agent.run;

import io.runink.agent.commit.Cancellations;
import io.runink.agent.commit.SinkFinisher;
import io.runink.agent.commit.UndoLog;
import io.runink.agent.error.AgentError;
import io.runink.agent.output.OutputLocks;
import io.runink.agent.report.RunEventPublisher;
import io.runink.api.error.Problem;
import io.runink.api.plan.Assignment;
import io.runink.api.slice.SinkTask;
import io.runink.support.run.ContinuousRuns;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.slf4j.Logger;

/**
 * The state shared by all runs of an agent.
 *
 * @param events the publisher of run events
 * @param locks the locks on outputs that are being committed
 * @param cancellations the notifier for supervisors of canceled runs
 * @param sinks the finisher for data prepared in external systems
 * @param undo the log of external changes that have yet to be undone
 * @param home the kernel's home
 * @param clock the clock for reports
 */
public record RunContext(
        RunServices services,
        RunEventPublisher events,
        OutputLocks locks,
        Cancellations cancellations,
        SinkFinisher sinks,
        UndoLog undo,
        Path home,
        Clock clock) {

    /**
     * Removes the data that a run's sinks left in external systems, and returns a warning if that
     * fails.
     *
     * @param wrote whether the sinks may have started writing
     */
    List<Problem> undone(Assignment assignment, boolean wrote) throws InterruptedException {
        List<SinkTask> tasks = SinkFinisher.aborts(assignment);
        if (tasks.isEmpty()) {
            return List.of();
        }
        List<Problem> problems = wrote ? sinks.finish(assignment, tasks) : List.of();
        if (problems.isEmpty()) {
            undo.end(assignment);
            return List.of();
        }
        return List.of(
                AgentError.NOT_UNDONE.problem(
                        "run '"
                                + assignment.run()
                                + "' may have left uncommitted, invisible rows in "
                                + tasks.stream().map(SinkTask::uri).toList()
                                + ": "
                                + problems.getFirst().message(),
                        "no action is required: they are removed when the external system"
                                + " responds and accepts the login"));
    }

    /** Logs the start or end of a run. Compact runs must not push other entries out of the log. */
    static void log(Logger log, Assignment run, String event) {
        if (!ContinuousRuns.compact(run) || !List.of("started", "completed").contains(event)) {
            log.info("run {}", event);
        }
    }
}
