package io.runink.compliance.proof;

import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.Layer;
import io.runink.service.compliance.SignedReport;
import io.runink.service.provenance.Erasure;
import io.runink.servicekit.history.StoredDatasets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Determines since when datasets have had no data of an erased person. Not thread-safe. */
final class CleanTimes {

    private final Erasure erasure;
    private final CleanSince finished;
    private final Findings findings;
    private final PersonalDatasets scope;
    private final SearchExtent searches;
    private final Predicate<Item> notPersonal;
    private final Suppressing suppressing;
    private @Nullable Map<DatasetId, List<StoredDatasets.Write>> writes;
    private final Map<DatasetId, Optional<List<CleanSince>>> known = new HashMap<>();

    /**
     * @param erasure one that has finished, and whose suppression is active
     */
    CleanTimes(Erasure erasure, SearchExtent searches, Predicate<Item> notPersonal) {
        this.erasure = erasure;
        this.finished = CleanSince.at(Objects.requireNonNull(erasure.finished()));
        this.findings = searches.findings();
        this.scope = findings.scope();
        this.searches = searches;
        this.notPersonal = notPersonal;
        this.suppressing = new Suppressing(findings);
    }

    Erasure erasure() {
        return erasure;
    }

    Findings findings() {
        return findings;
    }

    /** Returns the times after which a dataset was clean; empty if it may not be clean now. */
    private Optional<List<CleanSince>> clean(DatasetRecord record) {
        // A dataset counts as unproven while it is examined, which ends cycles.
        Optional<List<CleanSince>> result = known.putIfAbsent(record.id(), Optional.empty());
        if (result == null) {
            result = all(Item.of(record).stream().map(it -> clean(record, it)));
            known.put(record.id(), result);
        }
        return result;
    }

    private Optional<List<CleanSince>> clean(DatasetRecord record, Item item) {
        if (notPersonal.test(item)) {
            return Optional.of(List.of());
        }
        return erased(record, item)
                .or(() -> Rebuilt.of(item, this).map(Rebuilt::since))
                .or(() -> Attested.of(item, this).map(it -> CleanSince.at(it.attestation().at())))
                .filter(_ -> findings.rows(record).isEmpty())
                .map(List::of);
    }

    /** The erasure has left no row, none is there now, and no run can have added one between. */
    private Optional<CleanSince> erased(DatasetRecord record, Item item) {
        Layer layer = item.layer();
        return Optional.of(finished)
                .filter(_ ->
                        layer != null
                                && searches.complete(item).isPresent()
                                && !scope.absent(record))
                .filter(_ ->
                        erasure.left().stream()
                                .noneMatch(it -> findings.includes(record, it.dataset())))
                .filter(_ ->
                        layer != null && unaffectedSince(record, layer, finished.until(), true));
    }

    /**
     * Returns whether all writes to a layer after a time had clean inputs.
     *
     * @param keyed whether the suppression of the key suffices for inputs that Runink writes
     */
    boolean unaffectedSince(DatasetRecord record, Layer layer, Instant time, boolean keyed) {
        if (!layer.until().isAfter(time)) {
            return true;
        }
        // The rows that a task returns can come from anywhere.
        boolean known = scope.byTask(layer) || !PersonalDatasets.hasUnlistedInputs(layer);
        List<DatasetRecord> inputs = scope.inputs(record, layer);
        return known
                && !inputs.isEmpty()
                && inputs.stream()
                        .filter(it -> !it.id().equals(record.id()))
                        .filter(it -> !(keyed && suppresses(layer, it)))
                        .allMatch(it ->
                                read(layer, it)
                                        .filter(all ->
                                                all.stream()
                                                        .noneMatch(since ->
                                                                since.until().isAfter(time)))
                                        .isPresent());
    }

    /**
     * Returns the times after which a run reads no data of the person from the other inputs of a
     * layer; empty if it still may, or if its personal data has no known origin.
     */
    Optional<List<CleanSince>> inputs(DatasetRecord record, Layer layer) {
        List<DatasetRecord> inputs =
                scope.inputs(record, layer).stream()
                        .filter(it -> !it.id().equals(record.id()))
                        .toList();
        return inputs.isEmpty()
                ? Optional.empty()
                : all(
                        Stream.concat(
                                Stream.of(Optional.of(List.of(finished))),
                                inputs.stream().map(it -> read(layer, it))));
    }

    private Optional<List<CleanSince>> read(Layer layer, DatasetRecord input) {
        if (suppressing.onlyNamesOutputs(input)) {
            return Optional.of(List.of());
        }
        boolean changes = Suppressing.readsChanges(layer, input);
        if ((changes || input.layers().isEmpty()) && suppresses(layer, input)) {
            return Optional.of(List.of(finished));
        }
        return changes || !input.id().herd().equals(erasure.herd())
                ? Optional.empty()
                : clean(input);
    }

    /** Runs load an erased person for held outputs, and for the unknown ones that may be held. */
    private boolean suppresses(Layer layer, DatasetRecord input) {
        return erasure.left().stream()
                        .noneMatch(it -> it.why().equals(SignedReport.WHY_MISSING) || it.held())
                && suppressing.test(layer, input);
    }

    private static Optional<List<CleanSince>> all(Stream<Optional<List<CleanSince>>> parts) {
        List<Optional<List<CleanSince>>> all = parts.toList();
        return all.stream().allMatch(Optional::isPresent)
                ? Optional.of(
                        all.stream().flatMap(it -> it.orElseThrow().stream()).distinct().toList())
                : Optional.empty();
    }

    /**
     * Returns the writes since the erasure, oldest first. An expired run can only delay a proof.
     */
    List<StoredDatasets.Write> writes(DatasetRecord record) {
        if (writes == null) {
            writes =
                    StoredDatasets.writesSince(findings.context(), erasure.herd(), erasure.asked())
                            .stream()
                            .collect(Collectors.groupingBy(it -> it.rows().dataset().id()));
        }
        return writes.getOrDefault(record.id(), List.of());
    }
}
