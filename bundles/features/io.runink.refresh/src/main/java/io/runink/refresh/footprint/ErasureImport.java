package io.runink.refresh.footprint;

import io.runink.api.barn.Barn;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetChange.Cause;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.DatasetUpdate;
import io.runink.dataset.ErasureChanges;
import io.runink.dataset.Periods;
import io.runink.service.provenance.Erasure;
import java.net.URI;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Derives the changes of the erasures that the dataset records lack: those of earlier releases, and
 * those that followed a restored backup. The changes have their original times.
 */
public record ErasureImport(DatasetRecords records, Schemes schemes) {

    /** Stores the changes. Idempotent. */
    public void store(List<Erasure> erasures, Barn barn) {
        records.batches(changes(erasures), DatasetRecord::dataset)
                .forEach(it -> barn.submit(new DatasetUpdate.Import(it).command()));
        barn.submit(new DatasetUpdate.ErasuresImported().command());
    }

    /** Returns records that have only the missing changes of erasures and of their lifts. */
    List<DatasetRecord> changes(List<Erasure> erasures) {
        Map<Dataset, DatasetRecord> all = new LinkedHashMap<>();
        BiConsumer<Dataset, DatasetChange> add =
                (dataset, change) ->
                        all.put(
                                dataset,
                                all.getOrDefault(dataset, DatasetRecord.of(dataset)).with(change));
        Instant since = records.since().orElse(Instant.MAX);
        for (Erasure erasure : erasures) {
            String id = erasure.id();
            Instant approved = erasure.approved();
            if (approved != null && (approved.isBefore(since) || erasure.restored() != null)) {
                Instant finished = Objects.requireNonNullElse(erasure.finished(), approved);
                for (DatasetRecord record : records.in(erasure.herd()).toList()) {
                    for (Periods it : periods(record, erasure)) {
                        add.accept(
                                record.dataset(),
                                new DatasetChange(Cause.ERASURE, it, approved, finished, id));
                    }
                }
            }
            Instant lifted = erasure.lift() == null ? null : erasure.lift().approved();
            if (lifted != null && lifted.isBefore(since)) {
                for (Dataset it : ErasureChanges.liftedIn(records, erasure.herd(), id)) {
                    add.accept(it, new DatasetChange(Cause.LIFT, Periods.ALL, lifted, lifted, id));
                }
            }
        }
        return List.copyOf(all.values());
    }

    /** Returns the periods of the changes that {@link ErasureChanges} describes. */
    private Set<Periods> periods(DatasetRecord record, Erasure erasure) {
        Dataset dataset = record.dataset();
        Set<Periods> found = new LinkedHashSet<>();
        erasure.deleted().stream()
                .filter(it -> it.what().equals("output") || it.what().equals("table"))
                .forEach(it -> in(dataset, it.file()).ifPresent(found::add));
        boolean left = erasure.finished() == null;
        for (Erasure.Left it : erasure.left()) {
            Optional<Periods> place = in(dataset, it.dataset());
            left |= place.isPresent();
            place.filter(_ -> it.searched() || ofTask(record)).ifPresent(found::add);
        }
        boolean anywhere = !erasure.deleted().isEmpty() || !erasure.left().isEmpty();
        if (anywhere
                && !left
                && !record.layers().isEmpty()
                && !ofTask(record)
                && (!found.isEmpty() || ErasureChanges.hasKey(records, record))) {
            found.add(Periods.NONE);
        }
        return found;
    }

    /** A record names a part after its task and a slash. */
    private boolean ofTask(DatasetRecord record) {
        return record.layers().stream()
                .anyMatch(it ->
                        it.node().contains("/")
                                || records.content(it.content()).kind() == Content.Kind.ASSUMED);
    }

    /**
     * Returns the periods of a dataset that contain a file or a table.
     *
     * @param place a path, or a {@link DatasetName#uri}
     */
    private Optional<Periods> in(Dataset dataset, String place) {
        if (place.startsWith("/") || place.startsWith("file:")) {
            String path = place.startsWith("/") ? place : URI.create(place).getPath();
            return DatasetOverlap.exists(dataset.uri(), "file://" + path, schemes)
                    ? Optional.of(dataset.periodsOf(new DatasetName("file", path)))
                    : Optional.empty();
        }
        return DatasetName.of(dataset.uri()).stream()
                .flatMap(it -> Stream.concat(Stream.of(it), it.aliases(schemes).stream()))
                .filter(it -> it.uri().equals(place))
                .findAny()
                .map(_ -> Periods.ALL);
    }
}
