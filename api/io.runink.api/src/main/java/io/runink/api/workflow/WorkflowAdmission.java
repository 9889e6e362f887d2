package io.runink.api.workflow;

import io.runink.api.run.RunRequest;
import org.osgi.annotation.versioning.ConsumerType;

/** Checks the masks of a run whose datasets are known only when a workflow starts it. */
@ConsumerType
public interface WorkflowAdmission {
    /**
     * Checks a request whose DAG specifies its herd. It proposes no approval.
     *
     * @throws io.runink.api.error.RuninkException if it weakens a mask without an approval
     */
    void admit(RunRequest request);
}
