package io.runink.operations.deploy;

import io.runink.api.deploy.Deployments;
import io.runink.operations.consumer.Consumers;
import io.runink.service.lineage.LineageQueries;
import io.runink.service.plan.PlanService;
import io.runink.servicekit.Services;
import java.util.function.Supplier;

/** The services that check and prepare the apply or rollback of a project. */
public record Planning(
        Supplier<PlanService> plans,
        Supplier<Deployments> deployments,
        Supplier<LineageQueries> lineage,
        Consumers consumers) {

    public Planning(Services services) {
        this(
                services.lazy(PlanService.class),
                services.lazy(Deployments.class),
                services.lazy(LineageQueries.class),
                new Consumers(services));
    }
}
