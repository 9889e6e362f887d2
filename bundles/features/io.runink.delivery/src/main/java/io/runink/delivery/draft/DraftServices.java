package io.runink.delivery.draft;

import io.runink.api.contract.ContractReader;
import io.runink.api.scenario.ScenarioReader;
import io.runink.delivery.plan.PlanServices;
import io.runink.service.deploy.DeploymentService;
import io.runink.service.plan.PlanService;
import io.runink.service.workspace.LanguageService;
import io.runink.servicekit.Services;
import java.util.function.Supplier;

/** The services that check, try and deploy a draft. */
public record DraftServices(
        Supplier<LanguageService> language,
        Supplier<ScenarioReader> scenarios,
        Supplier<ContractReader> contracts,
        Supplier<PlanService> plans,
        Supplier<DeploymentService> deployments,
        PlanServices planning) {

    public DraftServices(Services services) {
        this(
                services.lazy(LanguageService.class),
                services.lazy(ScenarioReader.class),
                services.lazy(ContractReader.class),
                services.lazy(PlanService.class),
                services.lazy(DeploymentService.class),
                new PlanServices(services));
    }
}
