package io.runink.preview;

import io.runink.api.contract.ContractReader;
import io.runink.api.discover.Discovery;
import io.runink.api.herd.EnvironmentReader;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.consumer.ConsumerService;
import io.runink.service.preview.DatasetLocation;
import io.runink.service.preview.DatasetPreview;
import io.runink.service.preview.DatasetProfile;
import io.runink.service.preview.DatasetRows;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.dataset.AdHocPipeline;
import io.runink.servicekit.dataset.ExternalCatalog;
import io.runink.servicekit.dataset.FormatDetector;
import io.runink.servicekit.dataset.ResolvedDataset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Reads datasets with generated pipelines. */
@Component(service = DatasetPreview.class)
public final class DefaultDatasetPreview implements DatasetPreview {

    private static final long HEAD_ROWS = 10;

    private final Services services;
    private final Supplier<EnvironmentReader> environmentReader;
    private final Supplier<Discovery> discovery;
    private final Supplier<ContractReader> contracts;

    @Activate
    public DefaultDatasetPreview(@Reference Services services) {
        this.services = services;
        this.environmentReader = services.lazy(EnvironmentReader.class);
        this.discovery = services.lazy(Discovery.class);
        this.contracts = services.lazy(ContractReader.class);
    }

    /** A connection in a URI belongs to the herd that reads it. */
    private ServiceContext context(Caller caller, String herd) {
        return new ServiceContext(services, herd.isEmpty() ? caller : caller.inHerd(herd));
    }

    static long headRows(@Nullable Long requested) {
        return requested == null ? HEAD_ROWS : Math.max(1, requested);
    }

    @Override
    public DatasetRows head(Caller caller, Sample sample) {
        ServiceContext context = context(caller, sample.dataset().herd());
        DatasetLocation dataset = ExternalCatalog.withFormat(context, sample.dataset());
        Map<String, List<String>> options = dataset.options();
        ResolvedDataset address = ResolvedDataset.inspected(dataset.uri(), options, context);
        SensitiveColumns.Found sensitive =
                new SensitiveColumns(context, environmentReader).of(address);
        AdHocPipeline pipeline = new AdHocPipeline(context, sample.dataset().herd());
        return new FormatDetector(pipeline, address, headRows(sample.rows()), sensitive.hidden())
                .head(sensitive.options(options));
    }

    @Override
    public DatasetProfile profile(Caller caller, Sample sample) {
        ServiceContext context = context(caller, sample.dataset().herd());
        DatasetLocation dataset = ExternalCatalog.withFormat(context, sample.dataset());
        ResolvedDataset address =
                ResolvedDataset.inspected(dataset.uri(), dataset.options(), context);
        SensitiveColumns.Found sensitive =
                new SensitiveColumns(context, environmentReader).of(address);
        DatasetProfile profile =
                new FormatDetector(
                                new AdHocPipeline(context, dataset.herd()),
                                address,
                                Objects.requireNonNullElse(sample.rows(), AdHocPipeline.ALL_ROWS),
                                sensitive.hidden())
                        .detect(sensitive.options(dataset.options()))
                        .profile();
        return new DatasetProfile(
                profile.columns(),
                profile.rows(),
                profile.malformed(),
                profile.dataset(),
                profile.warnings().stream().map(AdHocPipeline::forCommandLine).toList());
    }

    @Override
    public DatasetRows query(Caller caller, SqlQuery query) {
        return new QueryPipeline(context(caller, query.herd()), discovery, environmentReader, query)
                .run();
    }

    @Override
    public ExternalListing discover(Caller caller, DatasetLocation location) {
        ServiceContext context = context(caller, location.herd());
        return new DatasetListing(context, discovery, contracts, environmentReader)
                .of(ExternalCatalog.withScheme(context, location));
    }

    @Override
    public Connection connect(Caller caller, DatasetLocation location) {
        ServiceContext context = context(caller, location.herd());
        String uri = location.uri();
        if (!(ResolvedDataset.of(uri, location.options(), context)
                instanceof ResolvedDataset.InSystem system)) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'" + uri + "' is a file, expected a URI in an external system",
                    "run 'runi head " + uri + "' to check that it is readable");
        }
        long start = System.nanoTime();
        AdHocPipeline pipeline = new AdHocPipeline(context, location.herd());
        int entries =
                ExternalCatalog.rows(pipeline, system, location.options())
                        .orElseGet(() -> pipeline.rows(system, location.options(), 1, List.of()))
                        .size();
        return new Connection(
                system.toString(), true, entries, (System.nanoTime() - start) / 1_000_000);
    }

    @Override
    public ConsumerService.CaptureCheck checkCapture(Caller caller, CapturedTables request) {
        // Only warnings are reported, since row counts of the catalog mean nothing.
        Caller quiet = caller.with(it -> caller.listener().warn(it));
        return DefaultLogAccess.inspect(context(quiet, request.database().herd()), request);
    }
}
