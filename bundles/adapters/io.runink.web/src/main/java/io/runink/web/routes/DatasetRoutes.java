package io.runink.web.routes;

import static io.runink.api.access.Action.RUN_READ;
import static io.runink.api.access.Action.RUN_START;

import io.runink.service.catalog.DatasetDetail;
import io.runink.service.catalog.PipelineCatalog;
import io.runink.service.catalog.PipelineCatalog.CatalogName;
import io.runink.service.catalog.PipelineCatalog.CatalogQuery;
import io.runink.service.catalog.PipelineCatalog.DatasetList;
import io.runink.service.catalog.PipelineCatalog.PipelineDetail;
import io.runink.service.catalog.PipelineCatalog.PipelineList;
import io.runink.service.lineage.LineageQueries;
import io.runink.service.lineage.LineageQueries.LineageGraph;
import io.runink.service.lineage.LineageQueries.LineageQuery;
import io.runink.service.refresh.RefreshService;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Resource;
import java.util.List;

/** Operations on pipelines, datasets and lineage. */
final class DatasetRoutes {

    private static final Resource<PipelineCatalog> PIPELINES =
            new Resource<>("pipelines", PipelineCatalog.class);
    private static final Resource<PipelineCatalog> DATASETS =
            new Resource<>("datasets", PipelineCatalog.class);
    private static final Resource<LineageQueries> LINEAGE =
            new Resource<>("datasets", LineageQueries.class);

    private static final Resource<RefreshService> REFRESH =
            new Resource<>("datasets", RefreshService.class);

    static final List<Operation> ALL =
            List.of(
                    REFRESH.get("dataset-states", "listDatasetStates", "List dataset states")
                            .accepts("herd", "dataset", "all", "limit", "after")
                            .calls(
                                    RUN_READ,
                                    RefreshService::states,
                                    RefreshService.StateQuery.class,
                                    RefreshService.DatasetStatusList.class),
                    REFRESH.get("refresh", "planRefresh", "Show what a refresh would run")
                            .accepts("herd", "dataset", "deployment")
                            .calls(
                                    RUN_READ,
                                    RefreshService::plan,
                                    RefreshService.RefreshRequest.class,
                                    RefreshService.RefreshResult.class),
                    REFRESH.post("refresh", "startRefresh", "Refresh outdated datasets")
                            .accepts("herd", "dataset", "deployment", "repeat", "accept")
                            .calls(
                                    RUN_START,
                                    RefreshService::submit,
                                    RefreshService.RefreshRequest.class,
                                    RefreshService.RefreshResult.class),
                    PIPELINES
                            .get("pipelines", "listPipelines", "List pipelines")
                            .accepts("herd", "limit", "after")
                            .calls(
                                    RUN_READ,
                                    PipelineCatalog::pipelines,
                                    CatalogQuery.class,
                                    PipelineList.class),
                    PIPELINES
                            .get("pipelines/{name}", "getPipeline", "Get a pipeline")
                            .accepts("herd")
                            .calls(
                                    RUN_READ,
                                    PipelineCatalog::pipeline,
                                    CatalogName.class,
                                    PipelineDetail.class),
                    DATASETS.get("datasets", "listDatasets", "List datasets")
                            .accepts("herd", "limit", "after")
                            .calls(
                                    RUN_READ,
                                    PipelineCatalog::datasets,
                                    CatalogQuery.class,
                                    DatasetList.class),
                    DATASETS.get("datasets/{dataset}", "getDataset", "Get a dataset")
                            .accepts("dataset=name", "herd")
                            .calls(
                                    RUN_READ,
                                    PipelineCatalog::detail,
                                    CatalogName.class,
                                    DatasetDetail.class),
                    LINEAGE.get("lineage", "traceLineage", "Trace a dataset or column")
                            .accepts("dataset*", "up", "down", "at", "depth")
                            .calls(
                                    RUN_READ,
                                    LineageQueries::trace,
                                    LineageQuery.class,
                                    LineageGraph.class));

    private DatasetRoutes() {}
}
