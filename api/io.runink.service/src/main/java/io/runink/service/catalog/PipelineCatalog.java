package io.runink.service.catalog;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.runink.service.Caller;
import io.runink.service.PageRequest;
import io.runink.service.run.RunSummary;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists pipelines, from recorded DAGs, deployments and all retained runs except internal ones. It
 * also lists the datasets that have a record, and those that the pipelines would use next. Herds
 * whose runs the caller may not read are treated as if they did not exist.
 */
public interface PipelineCatalog {

    /**
     * Selects a page of a list that is sorted by herd and name.
     *
     * @param herd empty for all
     */
    record CatalogQuery(String herd, PageRequest page) {}

    /**
     * Identifies a pipeline or a dataset.
     *
     * @param herd may be empty if only one herd has that name
     * @param name a scenario name; or a dataset's URI, its path, or a unique suffix of either
     */
    record CatalogName(String herd, String name) {}

    /**
     * Numbers of runs by outcome.
     *
     * @param active those that have not finished, including held runs
     */
    record PipelineRunCounts(long active, long completed, long failed, long cancelled) {}

    /**
     * All versions of a scenario in one herd.
     *
     * @param dag the digest of the latest run's DAG, else of a deployed one, else of the most
     *     recently recorded one
     * @param deployments their names
     * @param runs at most the 25 latest, newest first
     * @param lastCompleted the latest run that published outputs, not counting replays
     */
    record Pipeline(
            String herd,
            String name,
            String dag,
            List<String> deployments,
            PipelineRunCounts counts,
            List<RunSummary> runs,
            @Nullable RunSummary lastCompleted) {}

    /** A pipeline with the URIs of its datasets. */
    record PipelineDetail(
            @JsonUnwrapped Pipeline pipeline, List<String> inputs, List<String> outputs) {}

    /** A page of pipelines. */
    record PipelineList(List<Pipeline> pipelines, int total, @Nullable String next) {}

    /**
     * A source or sink of a pipeline.
     *
     * @param dag the digest of the DAG that has the node; empty if it is no longer known
     * @param declared the URI in the DAG, before overrides are applied and paths are resolved; null
     *     if that DAG is no longer known
     * @param lastRun for a writer, the pipeline's last run or replay that wrote this dataset; for a
     *     reader, the ID of {@link Pipeline#lastCompleted}
     * @param lastStarted when that run started
     * @param inputs the URIs of the datasets from which a task reports building this one; null for
     *     readers and other writers, which may use all inputs of their pipeline
     * @param deployments the names of those whose runs use the dataset in this way
     * @param former whether only earlier runs have used it, and the pipeline now uses other
     *     datasets
     */
    record DatasetUse(
            String pipeline,
            String dag,
            @Nullable String node,
            @Nullable String declared,
            @Nullable String lastRun,
            @Nullable Instant lastStarted,
            @Nullable List<String> inputs,
            List<String> deployments,
            boolean former) {

        /** Creates a current use without deployments. */
        public DatasetUse(
                String pipeline,
                String dag,
                @Nullable String node,
                @Nullable String declared,
                @Nullable String lastRun,
                @Nullable Instant lastStarted,
                @Nullable List<String> inputs) {
            this(pipeline, dag, node, declared, lastRun, lastStarted, inputs, List.of(), false);
        }

        public DatasetUse withInputs(List<String> uris) {
            return new DatasetUse(
                    pipeline, dag, node, declared, lastRun, lastStarted, uris, deployments, former);
        }
    }

    /**
     * A column of a dataset.
     *
     * @param personal whether any writer or reader marks or masks it, or a member of it
     */
    record DatasetColumn(String name, boolean personal) {}

    /**
     * A dataset as the pipelines of one herd use it.
     *
     * @param uri as in lineage, with {@code *} in place of each partition placeholder
     * @param type {@code FILE}, {@code TABLE} or {@code TOPIC}, as in OpenLineage
     * @param contract its ID; null if none is declared, or the caller may not read contracts
     * @param columns those of all writers and readers; empty if they are unknown, as for
     *     dead-letter queues and tasks, or the caller may not read contracts
     * @param includes the URIs of other written datasets that its readers also read, such as the
     *     files that match its pattern
     * @param aliases other spellings of its URI, such as with or without a default schema
     * @param address its absolute URI as a scenario writes it; null if it is local, or if only its
     *     name in lineage is known
     * @param table a short name for a table, without the database if it has a schema; null for
     *     other datasets, and for a table that is named by a path
     */
    record Dataset(
            String herd,
            String uri,
            String type,
            @Nullable String contract,
            List<DatasetUse> writers,
            List<DatasetUse> readers,
            List<DatasetColumn> columns,
            List<String> includes,
            List<String> aliases,
            @Nullable String address,
            @Nullable String table) {

        /** Creates a dataset without an address or a short name. */
        public Dataset(
                String herd,
                String uri,
                String type,
                @Nullable String contract,
                List<DatasetUse> writers,
                List<DatasetUse> readers,
                List<DatasetColumn> columns,
                List<String> includes,
                List<String> aliases) {
            this(
                    herd, uri, type, contract, writers, readers, columns, includes, aliases, null,
                    null);
        }
    }

    /** A page of datasets. */
    record DatasetList(List<Dataset> datasets, int total, @Nullable String next) {}

    PipelineList pipelines(Caller caller, CatalogQuery query);

    PipelineDetail pipeline(Caller caller, CatalogName name);

    DatasetList datasets(Caller caller, CatalogQuery query);

    /** Returns one dataset. A file name also finds the pattern or directory that contains it. */
    Dataset dataset(Caller caller, CatalogName name);

    /** Finds a dataset likewise, and adds its protection, its states and its recent changes. */
    DatasetDetail detail(Caller caller, CatalogName name);
}
