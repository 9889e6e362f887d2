package io.runink.service.refresh;

import com.fasterxml.jackson.annotation.JsonValue;
import io.runink.api.error.ExitStatus;
import io.runink.service.Caller;
import io.runink.service.PageRequest;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reports the states of datasets, and runs the pipelines of those that are not current. */
public interface RefreshService {

    /**
     * Selects datasets. An empty string matches all.
     *
     * @param dataset a URI or path, or a suffix of either
     * @param all whether to include the past partitions that are current
     */
    record StateQuery(String herd, String dataset, boolean all, PageRequest page) {}

    /**
     * The state of what one pipeline writes to a dataset for one partition.
     *
     * @param dataset the absolute URI
     * @param node the sink or task
     * @param deployment empty if the pipeline was run manually
     * @param reason why it is not current, or that a user has accepted it; otherwise empty
     * @param refreshable whether a refresh would run the pipeline
     * @param acceptable whether it may lack changes behind its bookmark, which a user can accept
     * @param running whether the pipeline is running, or is about to start
     * @param run the last run that completed; null if none is known
     * @param written when that run ended
     */
    record DatasetStatus(
            String herd,
            String dataset,
            String partition,
            String pipeline,
            String node,
            String deployment,
            DatasetState state,
            String reason,
            boolean refreshable,
            boolean acceptable,
            boolean running,
            @Nullable String run,
            @Nullable Instant written) {}

    /** A page of states, sorted by herd, dataset and partition. */
    record DatasetStatusList(List<DatasetStatus> datasets, int total, @Nullable String next) {}

    /**
     * Selects what to refresh. An empty string matches all.
     *
     * @param dataset a dataset, which is refreshed with everything that it depends on
     * @param deployment a deployment, which is refreshed with everything before and after it
     * @param repeat the pipelines that may run although their steps have a caution
     * @param accept the pipelines whose outputs count as right without the changes behind their
     *     bookmarks. This requires {@code run.release}
     */
    record RefreshRequest(
            String herd,
            String dataset,
            String deployment,
            List<String> repeat,
            List<String> accept) {}

    /** The progress of a step. */
    enum RefreshOutcome {
        /** It has not started. */
        PLANNED,
        /** It, or a scenario that would run with it, has a caution that was not accepted. */
        UNCONFIRMED,
        /** Its run is unfinished, for example because it is held or waits for an approval. */
        RUNNING,
        COMPLETED,
        /** The request accepts its earlier rows, and it has nothing else to do. */
        ACCEPTED,
        /** The steps before it changed none of its inputs. */
        UNNEEDED,
        FAILED,
        /** It is still not current, for example because an earlier step failed. */
        BLOCKED;

        @JsonValue
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One partition of one pipeline in a refresh.
     *
     * @param reason why it runs, or why it did not succeed
     * @param caution why it runs only if the request names it; empty if it is safe
     * @param acceptable whether it waits for a user, who can accept its outputs instead
     * @param run its run in this refresh, once that has ended
     */
    record RefreshStep(
            String herd,
            String pipeline,
            String partition,
            List<String> datasets,
            String reason,
            String caution,
            boolean acceptable,
            RefreshOutcome outcome,
            @Nullable String run) {}

    /** The steps of a refresh, each after those that it depends on. */
    record RefreshResult(List<RefreshStep> steps) {

        /** Returns the exit status of a refresh that has ended. */
        public ExitStatus exit() {
            if (has(RefreshOutcome.FAILED)) {
                return ExitStatus.RUN_FAILED;
            }
            if (has(RefreshOutcome.UNCONFIRMED)) {
                return ExitStatus.REFUSED;
            }
            return has(RefreshOutcome.RUNNING)
                            || has(RefreshOutcome.BLOCKED)
                            || has(RefreshOutcome.PLANNED)
                    ? ExitStatus.FINDINGS
                    : ExitStatus.DONE;
        }

        private boolean has(RefreshOutcome outcome) {
            return steps.stream().anyMatch(it -> it.outcome() == outcome);
        }
    }

    DatasetStatusList states(Caller caller, StateQuery query);

    /** Returns what a refresh would do, and starts nothing. */
    RefreshResult plan(Caller caller, RefreshRequest request);

    /** Refreshes datasets, and waits until nothing more can be done without a user. */
    RefreshResult refresh(Caller caller, RefreshRequest request);

    /** Starts the first steps, and leaves the others to the server. */
    RefreshResult submit(Caller caller, RefreshRequest request);
}
