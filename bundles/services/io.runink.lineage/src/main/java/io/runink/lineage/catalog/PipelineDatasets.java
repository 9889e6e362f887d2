package io.runink.lineage.catalog;

import io.runink.api.access.Action;
import io.runink.api.dag.TaskNode;
import io.runink.api.herd.Herd;
import io.runink.api.lineage.DatasetName;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.DatasetRecords;
import io.runink.lineage.catalog.PipelineRuns.Execution;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.StoredDatasets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Lists the datasets that have a record, and those that pipelines would use next. Thread-safe. */
public final class PipelineDatasets {

    private static final BinaryOperator<DatasetName> SHORTER =
            BinaryOperator.minBy(Comparator.comparingInt(it -> it.name().length()));

    private final Endpoints endpoints = new Endpoints();
    private final PipelineParts parts = new PipelineParts();

    /**
     * Returns the datasets that the caller may see.
     *
     * @param herd the herd, or empty for all herds
     * @param pipelines the visible ones in that herd
     */
    public DatasetCatalog of(ServiceContext context, String herd, List<PipelineState> pipelines) {
        DatasetRecords records = StoredDatasets.read(context);
        Map<String, Herd> known = context.platformBarn().image().herds();
        List<Use> planned = new ArrayList<>();
        for (PipelineState it : pipelines) {
            Herd own = Optional.ofNullable(known.get(it.herd)).orElseGet(() -> Herd.named(it.herd));
            planned.addAll(reported(context, it));
            planned.addAll(new PlannedUses(context, endpoints, it, own).all());
        }
        List<String> herds =
                Stream.concat(known.keySet().stream(), pipelines.stream().map(PipelineState::herd))
                        .distinct()
                        .filter(it ->
                                (herd.isEmpty() || herd.equals(it))
                                        && context.may(Action.RUN_READ, it))
                        .toList();
        List<CatalogEntry> entries =
                entries(new RecordedUses(records, planned).in(herds), context.plugins().schemes());
        return new DatasetCatalog(context, records, pipelines, entries, endpoints, parts);
    }

    private List<Use> reported(ServiceContext context, PipelineState pipeline) {
        return Optional.ofNullable(pipeline.runs.latest())
                .filter(Execution::task)
                .map(Execution::definition)
                .map(it ->
                        parts.of(
                                context,
                                pipeline,
                                endpoints.task(context, it).orElse(TaskNode.SLICE)))
                .orElse(List.of());
    }

    /** Groups by herd and dataset. A table that has several spellings gets the shortest one. */
    private static List<CatalogEntry> entries(List<Use> uses, Schemes schemes) {
        Map<List<Object>, DatasetName> names = new HashMap<>();
        for (Use use : uses) {
            DatasetName.of(use.location()).ifPresent(it -> names.merge(key(use), it, SHORTER));
        }
        Map<DatasetName, DatasetName> shorter = new HashMap<>();
        names.values().forEach(it -> shorter.merge(it.qualified(schemes), it, SHORTER));
        Map<String, CatalogEntry> entries = new TreeMap<>();
        List<Use> writers = uses.stream().filter(Use::writes).toList();
        for (Use use : uses) {
            String herd = use.dataset().id().herd();
            Optional.ofNullable(names.get(key(owner(use, writers))))
                    .map(it -> shorter.getOrDefault(it.qualified(schemes), it))
                    .map(name ->
                            entries.computeIfAbsent(
                                    herd + "/" + name.uri(),
                                    _ -> new CatalogEntry(herd, name, new ArrayList<>())))
                    .ifPresent(it -> it.uses().add(use));
        }
        return List.copyOf(entries.values());
    }

    /** A pattern for some partitions of a dataset, such as the hours of a day, is no dataset. */
    private static Use owner(Use use, List<Use> writers) {
        return use.writes() || !use.location().contains("*")
                ? use
                : writers.stream()
                        .filter(it -> it.dataset().id().herd().equals(use.dataset().id().herd()))
                        .filter(it -> use.dataset().selects(it.dataset()))
                        .findFirst()
                        .orElse(use);
    }

    /** Lineage has a name for each connector through which a table is reached. */
    private static List<Object> key(Use use) {
        return List.of(
                use.dataset().id(), DatasetName.of(use.location()).map(DatasetName::namespace));
    }
}
