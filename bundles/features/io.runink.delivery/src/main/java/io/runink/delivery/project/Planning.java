package io.runink.delivery.project;

import io.runink.api.deploy.Deployments;
import io.runink.service.deploy.DeploymentListener;
import io.runink.service.lineage.LineageQueries;
import io.runink.service.plan.PlanService;
import io.runink.servicekit.Services;
import io.runink.servicekit.deploy.Admissions;
import java.util.function.Supplier;

/** The services that check and prepare the apply or rollback of a project. */
public record Planning(
        Supplier<PlanService> plans,
        Supplier<Deployments> deployments,
        Supplier<LineageQueries> lineage,
        Supplier<Admissions> admissions,
        Supplier<DeploymentListener> listener) {

    public Planning(Services services) {
        this(
                services.lazy(PlanService.class),
                services.lazy(Deployments.class),
                services.lazy(LineageQueries.class),
                services.lazy(Admissions.class),
                services.lazy(DeploymentListener.class));
    }
}
