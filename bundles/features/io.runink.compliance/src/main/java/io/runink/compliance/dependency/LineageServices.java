package io.runink.compliance.dependency;

import io.runink.api.lineage.LineageIndex;
import io.runink.service.lineage.LineageQueries;
import io.runink.servicekit.Services;
import java.util.function.Supplier;

/** Provides the data flows of completed runs, and those that a DAG plans. */
public record LineageServices(Supplier<LineageQueries> queries, Supplier<LineageIndex> index) {

    public LineageServices(Services services) {
        this(services.lazy(LineageQueries.class), services.lazy(LineageIndex.class));
    }
}
