package io.runink.audit.check;

import io.runink.api.access.PolicyReader;
import io.runink.api.contract.ContractLinter;
import io.runink.api.contract.ContractReader;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.herd.HerdReader;
import io.runink.api.scenario.ScenarioReader;
import io.runink.api.scenario.ScenarioStyle;
import io.runink.api.secret.SecretStore;
import io.runink.service.access.PolicyService;
import io.runink.service.herd.HerdService;
import io.runink.service.workspace.HomeContracts;
import io.runink.service.workspace.WorkspaceCompiler;
import io.runink.servicekit.Services;
import io.runink.spi.isolation.Launcher;
import java.util.function.Supplier;

/** The services that check the files of a workspace. */
public record CheckServices(
        Supplier<ContractComparer> comparer,
        Supplier<ContractLinter> linter,
        Supplier<ContractReader> contractReader,
        Supplier<HerdReader> herdReader,
        Supplier<HerdService> herds,
        Supplier<HomeContracts> homeContracts,
        Supplier<Launcher> launcher,
        Supplier<PolicyReader> policyReader,
        Supplier<PolicyService> policies,
        Supplier<ScenarioReader> scenarioReader,
        Supplier<ScenarioStyle> style,
        Supplier<SecretStore> secretStore,
        Supplier<WorkspaceCompiler> workspaceCompiler) {

    public CheckServices(Services services) {
        this(
                services.lazy(ContractComparer.class),
                services.lazy(ContractLinter.class),
                services.lazy(ContractReader.class),
                services.lazy(HerdReader.class),
                services.lazy(HerdService.class),
                services.lazy(HomeContracts.class),
                services.lazy(Launcher.class),
                services.lazy(PolicyReader.class),
                services.lazy(PolicyService.class),
                services.lazy(ScenarioReader.class),
                services.lazy(ScenarioStyle.class),
                services.lazy(SecretStore.class),
                services.lazy(WorkspaceCompiler.class));
    }
}
