package io.runink.lineage.catalog;

import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetRecords;
import io.runink.lineage.catalog.PipelineRuns.Execution;
import io.runink.lineage.catalog.Use.Basis;
import io.runink.service.run.RunDefinition;
import io.runink.service.run.RunSummary;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.StoredRuns;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the last run of a writer or reader. A record has only the ID of its latest run. */
final class LastRuns {

    record Run(String id, Instant started) {}

    private final ServiceContext context;
    private final DatasetRecords records;
    private final Endpoints endpoints;
    private final PipelineParts parts;
    private final Map<String, Set<DatasetId>> built = new HashMap<>();
    private final Map<String, PipelineState> pipelines = new HashMap<>();
    private final Map<String, RunSummary> summaries = new HashMap<>();
    private final Map<String, RunDefinition> definitions = new HashMap<>();

    LastRuns(
            ServiceContext context,
            DatasetRecords records,
            List<PipelineState> visible,
            Endpoints endpoints,
            PipelineParts parts) {
        this.parts = parts;
        this.context = context;
        this.records = records;
        this.endpoints = endpoints;
        for (PipelineState pipeline : visible) {
            pipelines.put(pipeline.key(), pipeline);
            pipeline.runs.recent().forEach(it -> summaries.put(it.run(), it));
        }
    }

    /** Reads the runs that the summaries of the pipelines do not describe, in one query. */
    void load(List<CatalogEntry> entries) {
        Set<String> ids =
                entries.stream()
                        .flatMap(entry ->
                                changes(entry)
                                        .map(DatasetChange::reference)
                                        .filter(id ->
                                                !summaries.containsKey(id)
                                                        || entry.writers()
                                                                .anyMatch(it ->
                                                                        it.basis()
                                                                                == Basis.FORMER)))
                        .collect(Collectors.toSet());
        new StoredRuns(context)
                .find(ids)
                .forEach(run -> {
                    summaries.put(run.run(), RunSummary.of(run));
                    RunDefinition.of(run).ifPresent(it -> definitions.put(run.run(), it));
                });
    }

    private Stream<DatasetChange> changes(CatalogEntry entry) {
        return entry.in(records).stream()
                .flatMap(it -> it.changes().stream())
                .filter(it -> it.cause().inHistory());
    }

    Optional<Run> of(CatalogEntry entry, Use use) {
        Optional<Execution> published = pipeline(entry, use).map(it -> it.runs.published());
        if (!use.writes()) {
            return published.filter(_ -> use.basis() != Basis.FORMER).map(it -> run(it.run()));
        }
        Stream<Run> changing = changes(entry).flatMap(it -> author(entry, use, it).stream());
        if (use.inputs() != null) {
            // A part that fails is a change too, and a run that fails may have built the dataset.
            Stream<Run> recent =
                    pipeline(entry, use).stream()
                            .flatMap(it -> it.runs.recent().stream())
                            .map(LastRuns::run);
            return Stream.concat(recent, changing)
                    .filter(it -> built(entry, it).contains(use.dataset().id()))
                    .findFirst();
        }
        // A run that finds no new rows is not a change, but it confirms the dataset.
        Stream<Run> confirming =
                published
                        .filter(it -> declaredBy(it.definition(), entry, use).isPresent())
                        .map(it -> run(it.run()))
                        .stream();
        return Stream.concat(confirming, changing).max(Comparator.comparing(Run::started));
    }

    private Set<DatasetId> built(CatalogEntry entry, Run run) {
        return built.computeIfAbsent(run.id(), it -> parts.built(context, entry.herd(), it));
    }

    /** Returns the run of a change, if that belongs to a writer. */
    private Optional<Run> author(CatalogEntry entry, Use use, DatasetChange change) {
        RunSummary run = summaries.get(change.reference());
        if (run != null) {
            return Optional.of(run(run)).filter(_ -> run.scenario().equals(use.pipeline()));
        }
        // The run has expired.
        return Optional.of(new Run(change.reference(), change.from()))
                .filter(_ -> entry.writers().allMatch(it -> it.pipeline().equals(use.pipeline())));
    }

    /** Returns the node of a use, in the version that last wrote if it is no longer current. */
    Optional<Endpoint> endpoint(CatalogEntry entry, Use use) {
        return use.basis() == Basis.FORMER
                ? of(entry, use).flatMap(it -> declaredBy(definitions.get(it.id()), entry, use))
                : Optional.ofNullable(use.endpoint());
    }

    private Optional<Endpoint> declaredBy(
            @Nullable RunDefinition run, CatalogEntry entry, Use use) {
        return Optional.ofNullable(run).stream()
                .flatMap(it -> endpoints.of(context, it).stream())
                .filter(it -> it.writes() && it.node().equals(use.node()))
                .filter(it -> entry.ids().contains(it.dataset().id()))
                .findFirst();
    }

    /** Returns the digest of the latest DAG of a use's pipeline; empty if it is unknown. */
    String dag(CatalogEntry entry, Use use) {
        return pipeline(entry, use).map(PipelineState::dag).orElse("");
    }

    private Optional<PipelineState> pipeline(CatalogEntry entry, Use use) {
        return Optional.ofNullable(pipelines.get(PipelineRuns.key(entry.herd(), use.pipeline())));
    }

    private static Run run(RunSummary run) {
        return new Run(run.run(), run.started());
    }
}
