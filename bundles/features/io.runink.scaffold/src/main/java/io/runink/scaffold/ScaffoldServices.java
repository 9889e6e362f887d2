package io.runink.scaffold;

import io.runink.api.contract.ContractFormats;
import io.runink.api.contract.ContractReader;
import io.runink.api.discover.Discovery;
import io.runink.api.herd.HerdReader;
import io.runink.api.scenario.ScenarioStyle;
import io.runink.api.secret.SecretStore;
import io.runink.service.herd.HerdService;
import io.runink.servicekit.Services;
import java.util.function.Supplier;

/** The services that propose, convert and format generated files. */
public record ScaffoldServices(
        Supplier<ContractFormats> formats,
        Supplier<ContractReader> contractReader,
        Supplier<Discovery> discovery,
        Supplier<HerdReader> herdReader,
        Supplier<HerdService> herds,
        Supplier<ScenarioStyle> style,
        Supplier<SecretStore> secretStore) {

    public ScaffoldServices(Services services) {
        this(
                services.lazy(ContractFormats.class),
                services.lazy(ContractReader.class),
                services.lazy(Discovery.class),
                services.lazy(HerdReader.class),
                services.lazy(HerdService.class),
                services.lazy(ScenarioStyle.class),
                services.lazy(SecretStore.class));
    }
}
