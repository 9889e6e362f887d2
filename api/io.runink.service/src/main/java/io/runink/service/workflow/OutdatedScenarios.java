package io.runink.service.workflow;

import io.runink.api.command.Callback;
import io.runink.api.workflow.Workflow;
import io.runink.service.Caller;
import java.util.List;

/** Tells the retry of a workflow which of its results are no longer current. */
@Callback
public interface OutdatedScenarios {

    /**
     * Returns the completed scenarios that a retry of a workflow must repeat because their inputs
     * have changed. It warns of those that are unsafe to repeat, and omits them.
     */
    List<String> changedScenarios(Caller caller, Workflow workflow);
}
