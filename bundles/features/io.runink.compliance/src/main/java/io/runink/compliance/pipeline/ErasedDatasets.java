package io.runink.compliance.pipeline;

import io.runink.api.barn.Barn;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetChange.Cause;
import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.ErasureChanges;
import io.runink.dataset.Periods;
import io.runink.dataset.PipelineUse;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.DatasetChangeLog;
import io.runink.servicekit.history.StoredDatasets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records what one erasure does to datasets, so that their readers become outdated. {@link
 * ErasureChanges} describes the changes. Not thread-safe.
 */
public final class ErasedDatasets {
    private static final Logger LOG = LoggerFactory.getLogger(ErasedDatasets.class);

    private record End(
            PipelineRun by, Node node, Dataset dataset, DatasetName name, Schemes schemes) {}

    private final ServiceContext context;
    private final DatasetChangeLog log;

    private final String erasure;
    private final List<End> ends = new ArrayList<>();
    private final Set<DatasetName> seen = new HashSet<>();
    private final Map<Periods, Set<Dataset>> affected = new HashMap<>();

    public ErasedDatasets(ServiceContext context, VisiblePipelines all, String erasure) {
        this.context = context;
        this.log = new DatasetChangeLog(context);

        this.erasure = erasure;
        all.readers().forEach(by -> log.pipeline(by.run()).ifPresent(it -> addEnds(by, it)));
        // An earlier attempt may have deleted rows that this one no longer finds.
        DatasetRecords.of(context.platformBarn().image()).in("").forEach(this::resume);
    }

    private void resume(DatasetRecord record) {
        for (Periods periods : ErasureChanges.periods(record, erasure)) {
            affected.computeIfAbsent(periods, _ -> new HashSet<>()).add(record.dataset());
        }
    }

    private void addEnds(PipelineRun by, PipelineUse use) {
        Schemes schemes = by.schemes(context);
        for (Node node : by.ends().toList()) {
            use.dataset(node)
                    .ifPresent(it ->
                            ends.add(new End(by, node, it, by.dataset(context, node), schemes)));
        }
    }

    /** Records the sources and outputs that contain the given files or tables. */
    public void found(Collection<DatasetName> places) {
        Map<Periods, Set<Dataset>> more = new HashMap<>();
        for (DatasetName place : places.stream().filter(seen::add).toList()) {
            ends.stream()
                    .filter(it -> contains(it, place))
                    .forEach(it ->
                            more.computeIfAbsent(
                                            it.dataset().periodsOf(place), _ -> new HashSet<>())
                                    .add(it.dataset()));
        }
        add(more);
    }

    /** Records the datasets that have no evidence until they are rebuilt. */
    public void unproven(Set<Dataset> outputs) {
        add(Map.of(Periods.ALL, outputs));
    }

    private void add(Map<Periods, Set<Dataset>> more) {
        more.forEach((periods, datasets) -> {
            Set<Dataset> known = affected.computeIfAbsent(periods, _ -> new HashSet<>());
            log.record(
                    datasets.stream().filter(known::add).toList(), periods, Cause.ERASURE, erasure);
        });
    }

    /**
     * Repeats the changes after their effect, and records the outputs that need no rebuild.
     *
     * @param remaining the files and tables that may still have rows of the person
     */
    public void finish(
            SubjectKey key,
            Collection<DatasetName> remaining,
            Set<String> unsearched,
            Set<Dataset> unproven) {
        affected.forEach(
                (periods, datasets) -> log.record(datasets, periods, Cause.ERASURE, erasure));
        Set<DatasetId> found =
                affected.values().stream()
                        .flatMap(Set::stream)
                        .map(Dataset::id)
                        .collect(Collectors.toSet());
        List<End> sinks = ends.stream().filter(it -> it.node() instanceof Node.Sink).toList();
        Set<DatasetId> left =
                sinks.stream()
                        .filter(it ->
                                unsearched.contains(it.name().uri())
                                        || unproven.stream()
                                                .anyMatch(other ->
                                                        other.id().equals(it.dataset().id()))
                                        || remaining.stream()
                                                .anyMatch(place -> contains(it, place)))
                        .map(it -> it.dataset().id())
                        .collect(Collectors.toSet());
        log.record(
                sinks.stream()
                        .filter(it -> !found.isEmpty() && !left.contains(it.dataset().id()))
                        .filter(it ->
                                found.contains(it.dataset().id())
                                        || KeyColumns.of(context.plugins(), key, it.by(), it.node())
                                                .complete())
                        .map(End::dataset)
                        .toList(),
                Periods.NONE,
                Cause.ERASURE,
                erasure);
    }

    private static boolean contains(End end, DatasetName place) {
        DatasetName own = end.name();
        Schemes schemes = end.schemes();
        return own.equals(place)
                || own.isAlias(place, schemes)
                || (place.local()
                        && DatasetOverlap.exists(
                                end.dataset().uri(), "file://" + place.name(), schemes));
    }

    /** Lifts a suppression, and records that in each source of the herd that has subject keys. */
    public static void lift(ServiceContext context, String herd, String erasure, Runnable effect) {
        Barn barn = context.platformBarn();
        lifted(context, DatasetRecords.of(barn.image()), herd, erasure);
        effect.run();
        DatasetRecords records = DatasetRecords.of(barn.image());
        try {
            // Only now, because the import can take long, or fail on a node that lacks a file.
            records = barn.recordsDatasets() ? StoredDatasets.read(context) : records;
        } catch (RuninkException | IllegalStateException e) {
            LOG.warn("the lift is not recorded for earlier runs: {}", e.getMessage());
        }
        lifted(context, records, herd, erasure);
    }

    private static void lifted(
            ServiceContext context, DatasetRecords records, String herd, String erasure) {
        new DatasetChangeLog(context)
                .record(
                        ErasureChanges.liftedIn(records, herd, erasure),
                        Periods.ALL,
                        Cause.LIFT,
                        erasure);
    }
}
