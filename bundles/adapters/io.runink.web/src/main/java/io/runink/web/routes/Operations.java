package io.runink.web.routes;

import io.runink.web.operation.Operation;
import java.util.List;
import java.util.stream.Stream;

/** All operations of the API. The first one that matches a request handles it. */
public final class Operations {

    public static final List<Operation> ALL =
            Stream.of(
                            RunRoutes.ALL,
                            WorkflowRoutes.ALL,
                            DeploymentRoutes.ALL,
                            ConsumerRoutes.ALL,
                            AlertRoutes.ALL,
                            RegistryRoutes.ALL,
                            DraftRoutes.ALL,
                            DatasetRoutes.ALL,
                            QuarantineRoutes.ALL,
                            ProvenanceRoutes.ALL,
                            ComplianceRoutes.ALL,
                            AdminRoutes.ALL,
                            ClusterRoutes.ALL)
                    .flatMap(List::stream)
                    .toList();

    private Operations() {}
}
