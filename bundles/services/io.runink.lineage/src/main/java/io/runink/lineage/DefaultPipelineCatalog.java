package io.runink.lineage;

import io.runink.api.files.Glob;
import io.runink.api.lineage.DatasetName;
import io.runink.api.scheme.Schemes;
import io.runink.lineage.catalog.PipelineDatasets;
import io.runink.lineage.catalog.PipelineState;
import io.runink.service.Caller;
import io.runink.service.Page;
import io.runink.service.catalog.PipelineCatalog;
import io.runink.service.lineage.Trace;
import io.runink.service.lineage.TraceError;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.ServiceContext;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Answers from an index of the run history, so its cost does not grow with the number of runs. */
@Component(service = PipelineCatalog.class)
public final class DefaultPipelineCatalog implements PipelineCatalog {

    private final Services services;

    private final PipelineDatasets datasets = new PipelineDatasets();

    @Activate
    public DefaultPipelineCatalog(@Reference Services services) {
        this.services = services;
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
        requireOne(name, found.stream().map(it -> "herd " + it.herd()).toList(), "pipelines");
        Set<Dataset> used = datasets.of(context, found).keySet();
        return new PipelineDetail(
                found.getFirst().describe(),
                used.stream().filter(it -> !it.readers().isEmpty()).map(Dataset::uri).toList(),
                used.stream().filter(it -> !it.writers().isEmpty()).map(Dataset::uri).toList());
    }

    @Override
    public DatasetList datasets(Caller caller, CatalogQuery query) {
        ServiceContext context = new ServiceContext(services, caller);
        Set<Dataset> all =
                datasets.of(context, PipelineState.visible(context, query.herd())).keySet();
        Page<Dataset> page = query.page().of(all, it -> it.herd() + "/" + it.uri());
        return new DatasetList(page.items(), page.total(), page.next());
    }

    @Override
    public Dataset dataset(Caller caller, CatalogName name) {
        ServiceContext context = new ServiceContext(services, caller);
        Map<Dataset, DatasetName> all =
                datasets.of(context, PipelineState.visible(context, name.herd()));
        Schemes schemes = context.plugins().schemes();
        Set<DatasetName> known = new LinkedHashSet<>(all.values());
        Optional<DatasetName> sought =
                new DatasetReference(
                                context.workspace(), new DatasetUris(context), schemes, name.name())
                        .dataset(name.name(), known);
        boolean exact = sought.filter(known::contains).isPresent();
        List<Dataset> found =
                new ArrayList<>(exact ? List.of() : matching(all.keySet(), name.name()));
        if (found.isEmpty() && sought.isPresent()) {
            DatasetName it = sought.get();
            all.forEach((dataset, other) -> {
                if (exact
                        ? other.equals(it)
                        : Trace.feeds(it, other, schemes) || Trace.feeds(other, it, schemes)) {
                    found.add(dataset);
                }
            });
        }
        if (found.isEmpty()) {
            throw TraceError.UNKNOWN.exception(
                    "dataset '" + name.name() + "' was not found",
                    "list the datasets with 'runi datasets list'");
        }
        requireOne(
                name,
                found.stream().map(it -> it.uri() + " in herd " + it.herd()).toList(),
                "datasets");
        return found.getFirst();
    }

    /**
     * Returns the datasets whose URI or address is a pattern for a URI. A partition belongs to the
     * dataset that is written, rather than to the patterns with which others read it.
     */
    private static List<Dataset> matching(Set<Dataset> all, String uri) {
        List<Dataset> found =
                all.stream()
                        .filter(it ->
                                Stream.of(it.uri(), it.address())
                                        .filter(Objects::nonNull)
                                        .anyMatch(pattern -> new Glob(pattern).matches(uri)))
                        .toList();
        List<Dataset> written = found.stream().filter(it -> !it.writers().isEmpty()).toList();
        return written.isEmpty() ? found : written;
    }

    private static void requireOne(CatalogName name, List<String> matches, String kind) {
        if (matches.size() > 1) {
            throw TraceError.SEVERAL.exception(
                    "'%s' matches %s %s, expected one".formatted(name.name(), matches.size(), kind),
                    "specify one of: "
                            + String.join(
                                    ", ",
                                    matches.stream().limit(DatasetReference.LISTED_MAX).toList()));
        }
    }
}
