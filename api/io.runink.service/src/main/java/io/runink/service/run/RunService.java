package io.runink.service.run;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.runink.api.deploy.RunCause;
import io.runink.api.log.RunOutputs.OutputLine;
import io.runink.api.run.RunStatus;
import io.runink.api.run.WaitReason;
import io.runink.api.slice.LiveSlice;
import io.runink.api.slice.SliceMonitor;
import io.runink.api.task.TaskChange;
import io.runink.service.Caller;
import io.runink.service.OneOf;
import io.runink.service.preview.WrittenRows;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Starts, lists, inspects and stops runs. */
public interface RunService {

    /** The ID of a run, or a unique prefix of it. */
    record RunId(String id) {}

    /**
     * Selects runs. An empty or null filter matches every run.
     *
     * @param since a date in UTC, such as 2026-12-01; includes the runs in the history
     * @param pipeline the name of a scenario
     * @param deployment the deployment that started the run, or for which it was started
     * @param hideInternal whether to omit the runs whose purpose is {@link RunPurpose#TRIAL}
     * @param limit the maximum number of runs; 0 for all
     * @param after {@code next} of the previous page
     */
    record RunQuery(
            String since,
            String herd,
            @Nullable RunStatus status,
            String pipeline,
            String deployment,
            String partition,
            boolean hideInternal,
            int limit,
            String after,
            RunCause.@Nullable Kind trigger,
            String user) {}

    /**
     * A page of runs, newest first.
     *
     * @param total the number of matching runs on all pages
     * @param next the value of {@code after} for the next page; null on the last page
     * @param hidden the number of matching runs that were omitted as internal, for text output
     */
    record RunList(
            List<RunSummary> runs, int total, @Nullable String next, @JsonIgnore int hidden) {}

    /** Selects a run, and how long to wait until it has finished or is held. */
    record RunLookup(String id, @Nullable Duration timeout) {}

    /**
     * The reason why a run has not started. The cause, reason and change are null unless it waits.
     *
     * @param change a single change that would let it start; empty if there is none
     * @param server whether a server runs on this node
     * @param idle whether no node has a server that could start it
     */
    record RunWait(
            String run,
            @OneOf(RunStatus.class) String status,
            @OneOf(WaitReason.Cause.class) @Nullable String cause,
            @Nullable String reason,
            @Nullable String change,
            boolean server,
            @JsonIgnore boolean idle) {}

    /** Selects the log of a run, without its first {@code after} lines. */
    record RunLogQuery(String id, int after) {}

    /** A line of the log. */
    record RunLogLine(String at, String level, String text) {}

    /** Lines of a run's log, oldest first, and the value of {@code after} for the next request. */
    record RunLogPage(String run, List<RunLogLine> lines, int next) {}

    /**
     * Selects what the programs and steps of a run have printed.
     *
     * @param step the only step to read; empty for all
     * @param after {@code next} of the previous page
     * @param tail the number of last lines to start with; 0 for all
     */
    record RunOutputQuery(String id, String step, String after, int tail) {}

    /**
     * Lines that the programs and steps of a run have printed, oldest first.
     *
     * @param next the value of {@code after} for the next request
     * @param more whether further lines are already stored
     * @param finished whether the run has finished or is held, and so prints no more
     * @param unreachable the nodes whose lines, if they have any, are missing
     */
    record RunOutputPage(
            String run,
            List<OutputLine> lines,
            String next,
            boolean more,
            boolean finished,
            List<String> unreachable) {}

    /** The sorted names of the text files that a run's task has retained. */
    record RunArtifactList(String run, List<String> artifacts) {}

    /** Selects an artifact of a run. */
    record RunArtifactQuery(String id, String name) {}

    /** A text file that a run's task has retained, without the run's secrets. */
    record RunArtifact(String run, String name, String text) {}

    /**
     * Selects an output of a run.
     *
     * @param output the name of the sink; empty for the first
     * @param limit the number of rows; null for 10
     * @param profile whether to return a profile of the columns instead of rows
     */
    record RunRowsQuery(String id, String output, @Nullable Long limit, boolean profile) {}

    /**
     * A source column from which an output column is derived.
     *
     * @param masked whether its values are masked on every path to the output
     * @param how describes the last step that changed it
     */
    record ColumnOrigin(String source, String uri, String column, boolean masked, String how) {}

    /** The origins of each column that a sink wrote. */
    record OutputLineage(String name, String uri, SortedMap<String, List<ColumnOrigin>> columns) {}

    /** The column lineage of a run. */
    record RunLineage(String run, List<OutputLineage> outputs) {}

    /** The DAG that a retry uses. */
    enum RetryCode {
        /** The DAG of the failed run. */
        SAME,
        /** The DAG that is deployed, or else that of the scenario's latest run. */
        LATEST
    }

    /**
     * Selects a failed or canceled run to execute again.
     *
     * @param code null for {@link RetryCode#SAME}
     * @param timeout how long the retry may wait for capacity; null for no limit
     * @param once whether to reject a run that a later run has already repeated
     */
    record RetryRequest(
            String id, @Nullable RetryCode code, @Nullable Duration timeout, boolean once) {}

    /** A decision on the unknown outcome of a run's task, or on the approval that it waits for. */
    record TaskDecision(String id, TaskChange.Choice choice) {}

    /** The running slices, oldest first, and the statistics of the warm pool. */
    record SliceList(List<LiveSlice> slices, SliceMonitor.PoolFigures pool) {}

    /** The name of a running slice. */
    record SliceName(String name) {}

    /** A running slice. */
    record SliceDetail(LiveSlice slice) {}

    RunList list(Caller caller, RunQuery query);

    RunDetail show(Caller caller, RunLookup lookup);

    RunWait why(Caller caller, RunId run);

    RunLogPage log(Caller caller, RunLogQuery query);

    /** Requires {@code run.output}, because programs may print personal data. */
    RunOutputPage output(Caller caller, RunOutputQuery query);

    /** Returns the last lines of a failed run; none without {@code run.output}. */
    RunOutputPage lastOutput(Caller caller, RunId run);

    /** Requires {@code run.output}. Other nodes have the artifacts when the run has ended. */
    RunArtifactList artifacts(Caller caller, RunId run);

    /** Requires {@code run.output}, because artifacts may contain personal data. */
    RunArtifact artifact(Caller caller, RunArtifactQuery query);

    /** Reads an output. This starts a slice, so the caller must be permitted to start runs. */
    WrittenRows.OutputPreview rows(Caller caller, RunRowsQuery query);

    RunLineage lineage(Caller caller, RunId run);

    /** Stops a run, and waits until it has stopped. */
    RunResult cancel(Caller caller, RunId run);

    /** Makes the outputs of a held run visible. */
    RunResult publish(Caller caller, RunId run);

    /** Deletes the staged outputs of a held run. */
    RunResult discard(Caller caller, RunId run);

    /** Records a decision on a run's task. A run with an unknown outcome can then be retried. */
    TaskStatus decide(Caller caller, TaskDecision decision);

    /** Retries a run, and waits until the retry has finished. */
    RunResult retry(Caller caller, RetryRequest request);

    /** Queues the retry of a run. */
    SubmittedRun submitRetry(Caller caller, RetryRequest request);

    SliceList slices(Caller caller);

    SliceDetail slice(Caller caller, SliceName slice);
}
