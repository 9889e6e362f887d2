package io.runink.delivery.drift;

import io.runink.api.contract.ContractFormats;
import io.runink.api.contract.ContractReader;
import io.runink.api.dag.DagCompiler;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.evolution.DriftDetector;
import io.runink.api.plugin.Plugins;
import io.runink.api.scenario.ScenarioReader;
import io.runink.service.preview.ArrivedData;
import io.runink.service.registry.ContractRegistry;
import io.runink.servicekit.Services;
import java.util.function.Supplier;

/** The services that detect drift and adopt it. */
public record DriftServices(
        Supplier<ArrivedData> arrivedData,
        Supplier<ContractComparer> comparer,
        Supplier<DagCompiler> compiler,
        Supplier<ContractFormats> formats,
        Supplier<ContractReader> contractReader,
        Supplier<ContractRegistry> contractRegistry,
        Supplier<DriftDetector> detector,
        Supplier<Plugins> plugins,
        Supplier<ScenarioReader> scenarioReader) {

    public DriftServices(Services services) {
        this(
                services.lazy(ArrivedData.class),
                services.lazy(ContractComparer.class),
                services.lazy(DagCompiler.class),
                services.lazy(ContractFormats.class),
                services.lazy(ContractReader.class),
                services.lazy(ContractRegistry.class),
                services.lazy(DriftDetector.class),
                services.lazy(Plugins.class),
                services.lazy(ScenarioReader.class));
    }
}
