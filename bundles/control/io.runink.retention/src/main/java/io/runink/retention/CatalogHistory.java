package io.runink.retention;

import io.runink.api.run.RunHistory;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.service.run.RunCatalog;
import io.runink.service.run.RunFilter;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Provides the run catalog through the interface that plugins use. */
@Component(service = RunHistory.class)
public final class CatalogHistory implements RunHistory {

    private final RunCatalog catalog;

    @Activate
    public CatalogHistory(@Reference RunCatalog catalog) {
        this.catalog = catalog;
    }

    @Override
    public List<RunRecord> since(Instant from) {
        return select(RunFilter.ALL.from(from)).toList();
    }

    @Override
    public List<RunRecord> find(String id) {
        return catalog.withPrefix(id).sorted(RunCatalog.NEWEST_FIRST).toList();
    }

    @Override
    public List<RunRecord> failedPartitions() {
        return select(RunFilter.ALL.where(it -> it.status() == RunStatus.FAILED))
                .filter(it -> !it.partition().isEmpty())
                .toList();
    }

    private Stream<RunRecord> select(RunFilter filter) {
        return catalog.snapshot(List.of()).select(filter).map(RunCatalog::withoutDetails);
    }
}
