package io.runink.api.workflow;

import io.runink.api.access.Principal;
import io.runink.api.run.RunListener;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts and follows workflows. The Barn's commands cancel and retry them. */
public interface Workflows {
    /**
     * Checks that every scenario can be planned, and stores the workflow. A server then runs it.
     *
     * @param who the caller, who must be allowed to start each scenario
     * @param scenarios a request for each scenario, in order
     * @param wait how long the first runs may wait for capacity; null for no limit
     * @return the workflow's ID
     */
    String open(Principal who, List<RunRequest> scenarios, @Nullable Duration wait);

    /** Stores a workflow, after naming it as {@link RunListener#starting} does. */
    default String open(
            Principal who,
            List<RunRequest> scenarios,
            @Nullable Duration wait,
            Consumer<String> starting) {
        return open(who, scenarios, wait);
    }

    /**
     * Waits until a workflow has ended, or only held runs remain. Without a server, it also starts
     * the runs. Interrupting the caller cancels the workflow.
     *
     * @param ended receives each run that ends or is held, except completed rows of {@code @each}
     * @param listener receives the progress of one unfinished run at a time
     */
    Workflow follow(Principal who, String id, Consumer<RunRecord> ended, RunListener listener);

    /** Explains why a ready part waits for a lost node, as "waits for…"; empty if it does not. */
    default Optional<String> obstacle(Workflow workflow, String part) {
        return Optional.empty();
    }
}
