package io.runink.lineage;

import io.runink.api.secret.SecretProvider;
import io.runink.lineage.catalog.DatasetCatalog;
import io.runink.lineage.catalog.DatasetReference;
import io.runink.lineage.catalog.PipelineDatasets;
import io.runink.lineage.catalog.PipelineState;
import io.runink.service.Caller;
import io.runink.service.Page;
import io.runink.service.catalog.DatasetDetail;
import io.runink.service.catalog.PipelineCatalog;
import io.runink.service.lineage.TraceError;
import io.runink.service.refresh.DatasetStates;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Answers from an index of the run history, so its cost does not grow with the number of runs. */
@Component(service = PipelineCatalog.class)
public final class DefaultPipelineCatalog implements PipelineCatalog {

    private final Services services;
    private final Supplier<DatasetStates> states;
    private final Supplier<SecretProvider> secrets;

    private final PipelineDatasets datasets = new PipelineDatasets();

    @Activate
    public DefaultPipelineCatalog(@Reference Services services) {
        this.services = services;
        this.states = services.lazy(DatasetStates.class);
        this.secrets = services.lazy(SecretProvider.class);
    }

    @Override
    public PipelineList pipelines(Caller caller, CatalogQuery query) {
        ServiceContext context = new ServiceContext(services, caller);
        Page<PipelineState> page =
                query.page().of(PipelineState.visible(context, query.herd()), PipelineState::key);
        return new PipelineList(
                page.items().stream().map(PipelineState::describe).toList(),
                page.total(),
                page.next());
    }

    @Override
    public PipelineDetail pipeline(Caller caller, CatalogName name) {
        ServiceContext context = new ServiceContext(services, caller);
        List<PipelineState> found =
                PipelineState.visible(context, name.herd()).stream()
                        .filter(it -> it.name().equals(name.name()))
                        .toList();
        if (found.isEmpty()) {
            throw TraceError.PIPELINE_UNKNOWN.exception(
                    "pipeline '" + name.name() + "' was not found",
                    "list the pipelines with 'runi pipelines list'");
        }
        if (found.size() > 1) {
            throw TraceError.SEVERAL.exception(
                    "'%s' matches %s pipelines, expected one".formatted(name.name(), found.size()),
                    found.stream()
                            .limit(DatasetReference.LISTED_MAX)
                            .map(it -> "herd " + it.herd())
                            .collect(Collectors.joining(", ", "specify one of: ", "")));
        }
        PipelineState pipeline = found.getFirst();
        DatasetCatalog catalog = datasets.of(context, pipeline.herd(), found);
        return new PipelineDetail(
                pipeline.describe(),
                catalog.usedBy(pipeline, false),
                catalog.usedBy(pipeline, true));
    }

    @Override
    public DatasetList datasets(Caller caller, CatalogQuery query) {
        Page<Dataset> page = catalog(caller, query.herd()).page(query.page());
        return new DatasetList(page.items(), page.total(), page.next());
    }

    @Override
    public Dataset dataset(Caller caller, CatalogName name) {
        return catalog(caller, name.herd()).dataset(name.name());
    }

    @Override
    public DatasetDetail detail(Caller caller, CatalogName name) {
        return catalog(caller, name.herd()).detail(name.name(), states, secrets);
    }

    private DatasetCatalog catalog(Caller caller, String herd) {
        ServiceContext context = new ServiceContext(services, caller);
        return datasets.of(context, herd, PipelineState.visible(context, herd));
    }
}
