package io.runink.agent.run;

import io.runink.agent.error.AgentError;
import io.runink.agent.grant.Grants;
import io.runink.agent.report.Assertions;
import io.runink.agent.report.ControlTotalCheck;
import io.runink.agent.report.Reports;
import io.runink.api.dag.DagArchive;
import io.runink.api.error.Problem;
import java.time.Duration;
import java.util.List;

/** Waits while the processes of a run process its rows. */
record WorkPhase(String run, RunProcesses processes, RunEventQueue events) {

    /** How long to wait for the root cause after the first failure. */
    private static final Duration DIAGNOSIS = Duration.ofMillis(400);

    /** The additional wait for other nodes, which first diagnose and stop their own slices. */
    private static final Duration DIAGNOSIS_ELSEWHERE = Duration.ofSeconds(2);

    /** How long a command may take to exit after its slice has received all its rows. */
    private static final Duration LINGERING = Duration.ofSeconds(10);

    /** Waits for the slices of a run that another node coordinates. */
    void await(Grants grants, long timeoutMillis) throws InterruptedException {
        await(grants, timeoutMillis, new TaskPhase());
    }

    /**
     * Waits until all slices have prepared, or one has failed and the diagnosis period is over.
     *
     * @param timeoutMillis the time limit; 0 for none
     */
    void await(Grants grants, long timeoutMillis, TaskPhase task) throws InterruptedException {
        Deadline timeout = Deadline.ofMillis(task.remaining(timeoutMillis));
        Deadline lingering = Deadline.NONE;
        while (true) {
            task.respond(processes, events.cancelled());
            // Read this before checking for failures: the last guest may report one.
            boolean prepared = processes.prepared();
            if (processes.failed()) {
                break;
            }
            if (events.cancelled()) {
                throw AgentError.CANCELLED.exception(
                        "run '" + run + "' was cancelled", "nothing was published");
            }
            processes.startNext(grants);
            if (prepared && processes.commandsEnded()) {
                return;
            }
            if (prepared && !lingering.set()) {
                lingering = Deadline.in(LINGERING);
            }
            events.poll(timeout.orEarlier(lingering));
            if (timeout.passed()) {
                throw AgentError.TIMEOUT.exception(
                        "run '"
                                + run
                                + "' exceeded its scenario's timeout of "
                                + Deadline.text(timeoutMillis),
                        "find the cause of the delay, or raise @timeout; nothing was published");
            }
            if (lingering.passed() && !processes.commandsEnded()) {
                throw processes.lingering();
            }
        }
        Deadline silence = Deadline.in(DIAGNOSIS);
        while (!silence.passed()) {
            events.poll(silence);
        }
        Deadline elsewhere = Deadline.in(DIAGNOSIS_ELSEWHERE);
        while (!processes.guestsEnded() && !elsewhere.passed()) {
            events.poll(elsewhere);
        }
    }

    /** Returns the problems that prevent the commit after {@link #await}. */
    List<Problem> problems(DagArchive archive, Grants grants) {
        if (processes.failed()) {
            return processes.diagnosis();
        }
        List<Problem> broken =
                Assertions.broken(
                        archive.dag(),
                        Reports.rows(archive, processes.slices()),
                        Reports.passed(processes.slices()));
        if (broken.isEmpty()) {
            broken = ControlTotalCheck.broken(archive.dag(), processes.slices());
        }
        return broken.isEmpty() ? grants.changed() : broken;
    }
}
