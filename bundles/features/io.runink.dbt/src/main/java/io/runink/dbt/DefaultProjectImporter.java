package io.runink.dbt;

import io.runink.api.scenario.ScenarioReader;
import io.runink.api.scenario.ScenarioStyle;
import io.runink.service.Caller;
import io.runink.service.access.SecretService;
import io.runink.service.herd.HerdService;
import io.runink.service.preview.PipelineGenerator;
import io.runink.service.preview.ProjectImporter;
import io.runink.service.preview.ProjectImporter.GeneratedProject;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import java.util.Optional;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Generates the files for a dbt project. */
@Component(service = ProjectImporter.class)
public final class DefaultProjectImporter implements ProjectImporter {

    private final Services services;
    private final Supplier<ScenarioReader> scenarioReader;
    private final Supplier<HerdService> herds;
    private final Supplier<ScenarioStyle> style;
    private final Supplier<SecretService> secretService;
    private final Supplier<PipelineGenerator> generator;

    @Activate
    public DefaultProjectImporter(@Reference Services services) {
        this.services = services;
        this.scenarioReader = services.lazy(ScenarioReader.class);
        this.herds = services.lazy(HerdService.class);
        this.style = services.lazy(ScenarioStyle.class);
        this.secretService = services.lazy(SecretService.class);
        this.generator = services.lazy(PipelineGenerator.class);
    }

    @Override
    public Optional<GeneratedProject> project(Caller caller, ProjectGeneration generation) {
        caller.workspace().requireLocal("a workspace");
        ServiceContext context = new ServiceContext(services, caller);
        return DbtProject.at(
                        context.workspace(),
                        scenarioReader,
                        generation.options().source().uri(),
                        generation.variables())
                .map(it ->
                        new DbtWorkspace(
                                        context,
                                        herds,
                                        style,
                                        secretService,
                                        it,
                                        generation.options())
                                .write(generator.get().missingHerd(caller)));
    }
}
