package io.runink.api.task;

import io.runink.api.error.Problem;
import io.runink.api.error.TaskError;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * What the Barn knows about one execution of a task. All attempts with the same key share it.
 *
 * @param key the idempotency key
 * @param herd the herd of its runs
 * @param run the latest run that changed it
 * @param node the task's name in the DAG
 * @param work identifies the deployment, scenario, partition and parameter values, so that a
 *     backfill continues an unfinished task; empty for an unpartitioned run
 * @param writes the absolute URIs that the task declares that it writes, and those of its parts
 *     that deployments await
 * @param since when that run first started, which is when its timeout began
 * @param phase the progress of its effect
 * @param memo the state that the task stored when it last waited; empty for none
 * @param pause what its run waits for; null unless the run has returned to the queue
 * @param rows its result; null before it finishes, if it is too large, and after its run completes
 * @param decidedBy the user who decided its outcome or approved it; otherwise empty
 */
public record TaskState(
        String key,
        String herd,
        String run,
        String node,
        String work,
        List<String> writes,
        Instant since,
        Phase phase,
        String memo,
        @Nullable Pause pause,
        @Nullable TaskRows rows,
        String decidedBy) {

    /** The maximum size of {@code memo} in UTF-8 bytes. */
    public static final int MEMO_BYTES_MAX = 4096;

    /** The error that an agent reports for the unfinished runs that it finds at startup. */
    private static final String AGENT_GONE = "RNK-AGENT-006";

    public TaskState {
        writes = List.copyOf(writes);
    }

    /** The progress of a task's effect. */
    public enum Phase {
        /** No effect is in progress. The task may be called, with its stored state. */
        READY,
        /** An effect that is safe to repeat has begun. */
        BEGUN_REPEATABLE,
        /** An effect that is not safe to repeat has begun. */
        BEGUN,
        /** Such an effect has failed after it changed something. Only a user may retry it. */
        FAILED,
        /** Such an effect has begun, and its run has ended without a result. A user must decide. */
        UNKNOWN,
        /** The effect has finished, but its run has not completed. */
        DONE,
        /** A user has confirmed that the effect happened, or has given the approval. */
        CONFIRMED,
        /** Its run has completed. */
        COMPLETED
    }

    /**
     * The reason why a task's run has returned to the queue.
     *
     * @param subject the time, the absolute URI of the files, or the question. The time of a poll
     *     may be followed by what its last check found
     */
    public record Pause(Kind kind, String subject) {

        /** The events that end a pause. */
        public enum Kind {
            TIME,
            POLL,
            FILE,
            APPROVAL
        }

        /** Returns a description that can follow the task's name. */
        public String text() {
            return switch (kind) {
                case TIME -> "waits until " + subject;
                case POLL -> "checks again at " + subject;
                case FILE -> "waits for '" + subject + "'";
                case APPROVAL -> "waits for approval: " + subject;
            };
        }
    }

    /** Returns the state of a task that no run has changed. */
    public static TaskState initial(
            String key, RunRecord run, String node, List<String> writes, Instant now) {
        return new TaskState(
                key,
                run.herd(),
                run.run(),
                node,
                work(run),
                writes,
                now,
                Phase.READY,
                "",
                null,
                null,
                "");
    }

    /** Returns the {@code work} of a run. */
    public static String work(RunRecord run) {
        RunOrigin origin = run.origin();
        return origin == null || origin.deployment().isEmpty() || origin.partition().isEmpty()
                ? ""
                : String.join(
                        "/",
                        run.herd(),
                        origin.deployment(),
                        run.scenario(),
                        origin.partition(),
                        origin.parameters().toString());
    }

    /** Returns a copy for a run. The timeout of a new attempt starts now. */
    public TaskState continuedBy(String other, Instant now) {
        return new TaskState(
                key,
                herd,
                other,
                node,
                work,
                writes,
                other.equals(run) ? since : now,
                phase,
                memo,
                null,
                rows,
                // A decision to repeat the task concerns only the earlier attempt.
                other.equals(run) || phase == Phase.CONFIRMED ? decidedBy : "");
    }

    /** Returns a copy in a phase, which is not paused. */
    public TaskState in(Phase next, String nextMemo, @Nullable TaskRows result) {
        return new TaskState(
                key, herd, run, node, work, writes, since, next, nextMemo, null, result, decidedBy);
    }

    /** Returns a copy that writes other datasets. */
    public TaskState writing(List<String> uris) {
        return new TaskState(
                key, herd, run, node, work, uris, since, phase, memo, pause, rows, decidedBy);
    }

    /** Returns a copy that waits. */
    public TaskState paused(String nextMemo, Pause reason) {
        return new TaskState(
                key,
                herd,
                run,
                node,
                work,
                writes,
                since,
                Phase.READY,
                nextMemo,
                reason,
                null,
                decidedBy);
    }

    /** Returns a copy with a user's decision. */
    public TaskState decided(Phase next, String user) {
        return new TaskState(key, herd, run, node, work, writes, since, next, "", null, null, user);
    }

    /** Returns whether the effect has finished, but a later attempt cannot obtain its rows. */
    public boolean resultGone() {
        return phase == Phase.DONE && (rows == null || !rows.whole());
    }

    /** Returns whether the task's run is in the queue until a user approves it. */
    public boolean awaitsApproval() {
        return pause != null && pause.kind() == Pause.Kind.APPROVAL;
    }

    /** Returns whether restarting its run automatically could repeat the effect. */
    public boolean unsafe() {
        return phase == Phase.BEGUN || phase == Phase.FAILED || resultGone();
    }

    /** Returns why a run that is {@link #unsafe} to restart is not retried. */
    public Problem notRetried() {
        return obstacle()
                .orElseGet(() ->
                        TaskError.NOT_RETRIED.problem(
                                "task '"
                                        + node
                                        + "' may have had a partial effect, so it is not"
                                        + " retried automatically",
                                "check its effect and run 'runi runs retry "
                                        + run
                                        + "', or declare idempotent=true"));
    }

    /** Returns why no new attempt may start. */
    public Optional<Problem> obstacle() {
        if (phase == Phase.COMPLETED) {
            return Optional.of(
                    TaskError.TAKEN.problem(
                            "task '%s' has already completed in run '%s'".formatted(node, run),
                            "start a new run to execute it again"));
        }
        if (resultGone()) {
            return Optional.of(
                    TaskError.RESULT_GONE.problem(
                            ("task '%s' finished in run '%s', but its result rows were not"
                                            + " retained: they are too large, or have"
                                            + " personal or nested columns")
                                    .formatted(node, run),
                            "run 'runi runs decide "
                                    + run
                                    + " happened' to continue without them, or 'again'"
                                    + " to repeat the task"));
        }
        return phase == Phase.UNKNOWN ? Optional.of(unknown()) : Optional.empty();
    }

    /** Returns the error that a task with an unknown outcome causes. */
    public Problem unknown() {
        return unknown("");
    }

    private Problem unknown(String cause) {
        return TaskError.UNKNOWN.problem(
                "the outcome of task '%s' in run '%s' is unknown%s".formatted(node, run, cause),
                ("check whether its effect happened, then run 'runi runs decide %s happened' or"
                                + " 'runi runs decide %s again'")
                        .formatted(run, run));
    }

    /** Returns whether a run has failed because the outcome of its task is unknown. */
    public static boolean unknown(RunReport report) {
        return report.problems().stream()
                .anyMatch(it -> it.code().equals(TaskError.UNKNOWN.code()));
    }

    /**
     * Returns the final report of the run, given this state. The remedies of other errors would
     * suggest running it again, so only their descriptions remain if the outcome is unknown.
     */
    public RunReport applyTo(RunReport report) {
        if (!run.equals(report.run()) || unknown(report)) {
            return report;
        }
        if (phase != Phase.BEGUN) {
            // Backfills and workflows would start an interrupted run again.
            boolean interrupted =
                    report.problems().stream().anyMatch(it -> it.code().equals(AGENT_GONE));
            return interrupted && unsafe() ? failed(report, notRetried()) : report;
        }
        String cause =
                report.problems().stream()
                        .findFirst()
                        .map(it -> " (" + it.code() + ": " + it.message() + ")")
                        .orElse("");
        return failed(report, unknown(cause));
    }

    /** Returns a copy of a report for a run that has failed with one problem. */
    public static RunReport failed(RunReport it, Problem problem) {
        return new RunReport(
                it.run(),
                it.herd(),
                RunStatus.FAILED.text(),
                it.dag(),
                it.isolation(),
                it.rows(),
                it.steps(),
                it.outputs(),
                it.dlq(),
                it.millis(),
                List.of(problem),
                it.rules(),
                it.warnings(),
                it.stages(),
                it.ruleTimes(),
                it.inputs(),
                it.balance());
    }

    /** Returns the retained rows of a completed run, unless the contract rejected any of them. */
    public Optional<List<SortedMap<String, String>>> result(RunReport report) {
        return Optional.ofNullable(rows)
                .map(TaskRows::rows)
                .filter(all ->
                        report.steps().stream()
                                .noneMatch(it ->
                                        it.step().equals(node) && it.rowsOut() != all.size()));
    }
}
