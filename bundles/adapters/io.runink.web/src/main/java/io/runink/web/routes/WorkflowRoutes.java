package io.runink.web.routes;

import static io.runink.api.access.Action.RUN_READ;
import static io.runink.api.access.Action.RUN_START;

import io.runink.service.PageRequest;
import io.runink.service.workflow.WorkflowDetail;
import io.runink.service.workflow.WorkflowService;
import io.runink.service.workflow.WorkflowService.WorkflowId;
import io.runink.service.workflow.WorkflowService.WorkflowList;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Resource;
import java.util.List;

/** Operations on workflows. */
final class WorkflowRoutes {
    private static final Resource<WorkflowService> WORKFLOWS =
            new Resource<>("runs", WorkflowService.class);

    static final List<Operation> ALL =
            List.of(
                    WORKFLOWS
                            .get("workflows", "listWorkflows", "List workflows, newest first")
                            .accepts("limit", "after")
                            .calls(
                                    RUN_READ,
                                    WorkflowService::list,
                                    PageRequest.class,
                                    WorkflowList.class),
                    WORKFLOWS
                            .get("workflows/{id}", "getWorkflow", "Get a workflow's scenarios")
                            .calls(
                                    RUN_READ,
                                    WorkflowService::show,
                                    WorkflowId.class,
                                    WorkflowDetail.class),
                    WORKFLOWS
                            .post("workflows/{id}/cancel", "cancelWorkflow", "Cancel a workflow")
                            .calls(
                                    RUN_START,
                                    WorkflowService::cancel,
                                    WorkflowId.class,
                                    WorkflowDetail.class),
                    WORKFLOWS
                            .post("workflows/{id}/retry", "retryWorkflow", "Continue a workflow")
                            .accepts("from")
                            .calls(
                                    RUN_START,
                                    WorkflowService::submitRetry,
                                    WorkflowService.WorkflowRetry.class,
                                    WorkflowDetail.class));

    private WorkflowRoutes() {}
}
