package io.runink.service.refresh;

import io.runink.api.workflow.Workflow;
import io.runink.service.Caller;
import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/** Tells the summary of a day and the retry of a workflow which datasets are not current. */
@ConsumerType
public interface DatasetStates {

    /** See {@link RefreshService#states}. */
    RefreshService.DatasetStatusList states(Caller caller, RefreshService.StateQuery query);

    /**
     * Returns the completed scenarios that a retry of a workflow must repeat because their inputs
     * have changed. It warns of those that are unsafe to repeat, and omits them.
     */
    List<String> changedScenarios(Caller caller, Workflow workflow);
}
