package io.runink.api.run;

import io.runink.api.access.Principal;
import io.runink.api.dag.Dag;
import io.runink.api.error.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts, watches and lists runs. */
public interface Runs {

    /**
     * Waits for capacity and runs a DAG to completion. Interrupting the caller cancels the run.
     *
     * @param request the run request
     * @param progress called about twice a second, from one thread at a time
     * @return the report, even if the run failed
     * @throws io.runink.api.error.RuninkException if the run was rejected before it started
     */
    RunReport run(RunRequest request, Consumer<RunProgress> progress);

    /**
     * Runs a DAG to completion, and also reports why it is waiting.
     *
     * @param wait the maximum time to wait for capacity; null for no limit, or zero to reject the
     *     run if there is none
     */
    default RunReport run(RunRequest request, @Nullable Duration wait, RunListener listener) {
        return run(request, listener::progress);
    }

    /**
     * Queues a detached run.
     *
     * @param wait the maximum time to wait for capacity; null for no limit
     * @return the run's ID
     * @throws io.runink.api.error.RuninkException if it can never run, or no server is running
     */
    String submit(RunRequest request, @Nullable Duration wait);

    /** Queues a detached run, after naming it as {@link RunListener#starting} does. */
    default String submit(RunRequest request, @Nullable Duration wait, Consumer<String> starting) {
        return submit(request, wait);
    }

    /**
     * A request as {@link #submit} would plan it.
     *
     * @param dag the DAG with its partition, parameters and connections bound
     * @param uris the absolute URI of each dataset, by node
     * @param missing the problems with input files that do not exist now
     */
    record Resolved(Dag dag, Map<String, String> uris, List<Problem> missing) {}

    /**
     * Plans a request without starting it. The caller must have checked the right to start it.
     *
     * @throws io.runink.api.error.RuninkException if it cannot be planned
     */
    default Resolved resolve(RunRequest request) {
        throw new UnsupportedOperationException("this implementation has no previews");
    }

    /**
     * Removes the bookmarks of all consumers of a scenario, so that their next runs read all rows.
     * {@link BookmarkMode#RESTART} affects only the consumer of one run.
     */
    default void readAgain(Dag dag) {}

    /**
     * Explains why a run has not started; empty unless it is waiting.
     *
     * @param run the run's ID
     */
    default Optional<WaitReason> why(String run) {
        return Optional.empty();
    }

    /**
     * Cancels a run and waits until it has ended. None of its outputs are published.
     *
     * @param run the run's ID
     * @return the report of the canceled run
     * @throws io.runink.api.error.RuninkException if the run is held, committed or has ended
     */
    RunReport cancel(String run);

    /** Returns all runs in the Barn, newest first. */
    List<RunRecord> list();

    /** Finds a run by its ID or an unambiguous prefix. */
    Optional<RunRecord> find(String id);

    /** See {@link RunMonitor#bring}. */
    default void bring(String run) {}

    /** Returns the progress of a run on any node. The caller must have checked access to it. */
    default Optional<RunProgress> progress(String run) {
        return Optional.empty();
    }

    /** See {@link RunMonitor#loggedElsewhere}. */
    default List<String> loggedElsewhere(String run) {
        return List.of();
    }

    /**
     * Publishes a held run's outputs, and waits until they are visible.
     *
     * @param run the run's ID
     * @return the report of the completed run
     * @throws io.runink.api.error.RuninkException if the run is not held or its staged files have
     *     changed; nothing is published
     */
    RunReport publish(String run);

    /**
     * Discards a held run's staged outputs.
     *
     * @param run the run's ID
     * @return the report of the canceled run
     * @throws io.runink.api.error.RuninkException if the run is not held
     */
    RunReport discard(String run);

    /** Returns a view with a user's rights. Other callers act as the platform itself. */
    Runs as(Principal who);
}
