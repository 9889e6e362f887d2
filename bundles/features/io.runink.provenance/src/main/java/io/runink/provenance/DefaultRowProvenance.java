package io.runink.provenance;

import io.runink.api.run.RunRecord;
import io.runink.provenance.row.MissingRowSearch;
import io.runink.provenance.row.OutputRow;
import io.runink.provenance.row.RowExplainer;
import io.runink.provenance.row.RowLocation;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.preview.BucketQueues;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.RowProvenance;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.home.FileKind;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Explains rows of the runs that the caller may read. */
@Component(service = RowProvenance.class)
public final class DefaultRowProvenance implements RowProvenance {

    private final Services services;
    private final Supplier<RowSearch> search;
    private final Supplier<BucketQueues> buckets;

    @Activate
    public DefaultRowProvenance(@Reference Services services) {
        this.services = services;
        this.search = services.lazy(RowSearch.class);
        this.buckets = services.lazy(BucketQueues.class);
    }

    @Override
    public RowExplanation explainLine(Caller caller, FileLine line) {
        return new RowExplainer(new ServiceContext(services, caller), buckets)
                .explain(RowLocation.of(caller.workspace(), line.file().path(), line.line()));
    }

    @Override
    public RowExplanation explainRow(Caller caller, OutputRowQuery query) {
        ServiceContext context = new ServiceContext(services, caller);
        RunRecord run = new PastRuns(context).require(query.id());
        return new OutputRow(context, run, query.output(), query.row())
                .explain(new RowExplainer(context, buckets));
    }

    @Override
    public MissingRows findMissing(Caller caller, MissingRowQuery query) {
        ServiceContext context = new ServiceContext(services, caller);
        if (query.key().isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "the key is empty", "specify the value of the primary key, or COLUMN=VALUE");
        }
        String id = query.id();
        RunRecord run =
                id == null
                        ? MissingRowSearch.latest(
                                context.workspace(), new PastRuns(context), query.scenario())
                        : new PastRuns(context).require(id);
        // An earlier run may have read the row.
        context.files().require(FileKind.ROWS, FileKind.QUARANTINE, FileKind.DAGS);
        // The search is a run of that herd, so the Barn requires permission to start one.
        return new MissingRowSearch(context, search, buckets, run, query.output())
                .find(query.key());
    }
}
