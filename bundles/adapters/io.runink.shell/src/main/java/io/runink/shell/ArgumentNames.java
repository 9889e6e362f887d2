package io.runink.shell;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.error.RuninkException;
import io.runink.service.Caller;
import io.runink.service.PageRequest;
import io.runink.service.alert.AlertService;
import io.runink.service.cluster.NodeService;
import io.runink.service.deploy.DeploymentService;
import io.runink.service.workflow.WorkflowService;
import io.runink.servicekit.Services;
import java.util.stream.Stream;

/** Lists the names of the objects that console commands accept, for completion. */
record ArgumentNames(Services services) {

    /** The newest workflows are sufficient for completion. */
    private static final PageRequest RECENT = new PageRequest(200, "");

    /** Returns the names for a placeholder of a synopsis; none if they are unavailable. */
    Stream<String> of(String placeholder) {
        Caller owner = Caller.remote(Principal.OWNER, services.kernel());
        try {
            return switch (placeholder) {
                case "DEPLOYMENT" ->
                        services
                                .need(DeploymentService.class)
                                .list(owner, PageRequest.ALL)
                                .deployments()
                                .stream()
                                .map(it -> it.name());
                case "WORKFLOW" ->
                        services
                                .need(WorkflowService.class)
                                .list(owner, RECENT)
                                .workflows()
                                .stream()
                                .map(it -> it.id());
                case "ALERT" ->
                        services
                                .need(AlertService.class)
                                .list(owner, new AlertService.AlertQuery(false, PageRequest.ALL))
                                .notices()
                                .stream()
                                .map(it -> it.key());
                case "NODE" ->
                        services.need(NodeService.class).list(owner).members().stream()
                                .map(it -> it.name());
                case "HERD" -> services.need(Barn.class).image().herds().keySet().stream();
                default -> Stream.empty();
            };
        } catch (RuninkException _) {
            // The command reports the problem when the user runs it.
            return Stream.empty();
        }
    }
}
