package io.runink.service.launch;

import io.runink.api.herd.IsolationLevel;
import io.runink.api.run.RunRequest;
import io.runink.service.Caller;
import io.runink.service.registry.PipelineSource;
import io.runink.service.run.RunExitStatus;
import io.runink.service.run.RunResult;
import io.runink.service.run.SubmittedRun;
import io.runink.service.workflow.WorkflowDetail;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Admits pipelines and starts their runs. Every start enforces the approval of weaker masks. */
public interface RunLauncher {

    /**
     * Specifies the pipelines to run.
     *
     * @param inputs overrides of sources, each as {@code NAME=URI}; {@code outputs} likewise
     * @param isolation null for the level of the herd
     * @param best whether a weaker level is accepted if the machine lacks the required one
     * @param plugins names or absolute paths of builds that replace the installed ones
     * @param recordings the directory for Java Flight Recordings; null for none
     * @param timeout how long a run may wait for capacity; null for no limit
     * @param parameters the values of parameters, by name
     */
    record LaunchRequest(
            PipelineSource source,
            List<String> inputs,
            List<String> outputs,
            @Nullable IsolationLevel isolation,
            boolean best,
            List<String> plugins,
            String partition,
            String engine,
            RereadOptions reread,
            @Nullable Path recordings,
            @Nullable Duration timeout,
            Map<String, String> parameters) {

        /** Returns a request with default options and the values of parameters. */
        public static LaunchRequest of(
                PipelineSource source,
                String partition,
                String engine,
                Map<String, String> parameters) {
            return new LaunchRequest(
                    source,
                    List.of(),
                    List.of(),
                    null,
                    false,
                    List.of(),
                    partition,
                    engine,
                    RereadOptions.NONE,
                    null,
                    null,
                    parameters);
        }
    }

    /**
     * Controls the bookmarks of incremental sources.
     *
     * @param all whether to read all rows again
     * @param from {@code [SOURCE=]VALUE}, the first value to read again; null for none
     * @param keep not null to use the bookmarks although a source or its sinks changed; it may be
     *     the URI of a former sink, to select its bookmarks
     */
    record RereadOptions(boolean all, @Nullable String from, @Nullable String keep) {

        public static final RereadOptions NONE = new RereadOptions(false, null, null);
    }

    /** Receives each run as it starts and finishes, on the caller's thread. */
    interface LaunchObserver {

        /** Called when all pipelines are compiled and admitted, before the first run. */
        default void admitted(int pipelines) {}

        default void starting(RunRequest request) {}

        /**
         * Called when a run has finished or is held.
         *
         * @param result includes the warnings of the compilation
         * @param incremental whether a source read only the rows that are new since the last run
         */
        default void finished(RunRequest request, RunResult result, boolean incremental) {}
    }

    /** A request whose caller waits for the runs. */
    record ObservedLaunch(LaunchRequest request, LaunchObserver observer) {}

    /**
     * The last run, and the scenarios that were not run because it did not complete.
     *
     * @param last null for a workflow
     * @param workflow null unless the pipelines form one
     */
    record LaunchResult(
            @Nullable RunResult last, List<String> skipped, @Nullable WorkflowDetail workflow) {

        /** Returns the exit status of the command. */
        public int exitStatus() {
            return workflow == null
                    ? RunExitStatus.of(Objects.requireNonNull(last).report())
                    : workflow.exitStatus();
        }
    }

    /**
     * Selects a stored DAG by its digest. The partition and the engine may be empty.
     *
     * @param herd the herd to run in; empty for that of the scenario
     * @param set the values of parameters, each as {@code NAME=VALUE}
     */
    record StoredDagRun(
            String dag, String partition, String engine, String herd, List<String> set) {}

    /** Runs a workflow, or else the pipelines in order until one does not complete. */
    LaunchResult run(Caller caller, ObservedLaunch launch);

    /** The stored DAG of a plugin's sample, and the directory of the sample's files. */
    record SampleRun(String dag, Path directory) {}

    /**
     * Runs a plugin's sample for a local caller. The run is internal if all its datasets are in the
     * sample's directory.
     */
    RunResult runSample(Caller caller, SampleRun request);

    /** Queues a workflow, or the run of exactly one pipeline. */
    SubmittedRun submit(Caller caller, LaunchRequest request);

    /** Queues the run of a stored DAG, with default options. */
    SubmittedRun submitStored(Caller caller, StoredDagRun request);

    /** Returns what {@link #submitStored} would read and write. It admits and starts nothing. */
    RunPreview previewStored(Caller caller, StoredDagRun request);
}
