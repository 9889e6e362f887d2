package io.runink.provenance;

import io.runink.api.dag.Dag;
import io.runink.api.run.RunRecord;
import io.runink.provenance.row.IndexedRunTracker;
import io.runink.provenance.row.ProducingRun;
import io.runink.service.Caller;
import io.runink.service.provenance.ErasureLog;
import io.runink.service.provenance.RowTracking;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Locates rows by the row indexes in the home. */
@Component(service = RowTracking.class)
public final class DefaultRowTracking implements RowTracking {

    private final Services services;
    private final Supplier<ErasureLog> erasures;

    @Activate
    public DefaultRowTracking(@Reference Services services) {
        this.services = services;
        this.erasures = services.lazy(ErasureLog.class);
    }

    @Override
    public WrittenFile writerOf(Caller caller, Path file) {
        return ProducingRun.describe(new ServiceContext(services, caller), file);
    }

    @Override
    public RunTracker track(Caller caller, RunRecord run, Dag dag) {
        return new IndexedRunTracker(new ServiceContext(services, caller), erasures, run, dag);
    }
}
