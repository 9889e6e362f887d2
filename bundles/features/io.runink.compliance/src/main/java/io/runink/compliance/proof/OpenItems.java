package io.runink.compliance.proof;

import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DeletingWrites;
import io.runink.dataset.ErasureChanges;
import io.runink.dataset.Layer;
import io.runink.dataset.TaskUse;
import io.runink.dataset.WriteEffect;
import io.runink.service.compliance.SignedReport;
import io.runink.service.provenance.Erasure;
import io.runink.servicekit.context.ServiceContext;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Explains why items have no evidence, and how to obtain it. It does not affect the verdict. */
public final class OpenItems {

    private final SearchExtent extent;
    private final Findings findings;
    private final PersonalDatasets scope;
    private final List<Erasure> erasures;
    private final Set<Item> items;
    private final Map<Item, Boolean> rebuildable = new HashMap<>();
    private final Map<Item, Boolean> stale = new HashMap<>();

    OpenItems(SearchExtent extent, List<Erasure> erasures, List<Item> items) {
        this.extent = extent;
        this.findings = extent.findings();
        this.scope = findings.scope();
        this.erasures = erasures;
        this.items = new LinkedHashSet<>(items);
    }

    /** Returns the pipelines whose outputs are unknown, and that no user has attested. */
    public List<String> missing() {
        return findings.pipelines().missing().stream()
                .filter(it -> items.contains(Item.of(it)))
                .toList();
    }

    /** Returns the reasons by place, except for missing pipelines and for rows that were found. */
    public Map<String, String> unsearched() {
        Map<String, String> all = new TreeMap<>();
        items.forEach(it -> reasons(it).forEach(all::putIfAbsent));
        return all;
    }

    String reason(Item item) {
        String reasons = String.join("; ", reasons(item).values());
        return !reasons.isEmpty()
                ? reasons
                : missing().contains(item.place())
                        ? SignedReport.WHY_MISSING
                        : "it has rows of the person";
    }

    private Map<String, String> reasons(Item item) {
        DatasetRecord record = item.record();
        Map<String, String> all = new TreeMap<>();
        (record == null
                        ? findings.failures().stream().filter(it -> it.place().equals(item.place()))
                        : findings.failures(record).stream())
                .forEach(it -> all.putIfAbsent(it.place(), it.why()));
        if (!all.isEmpty()) {
            return Collections.unmodifiableMap(all);
        }
        if (record == null) {
            return Searches.HOME.contains(item.place())
                    ? Map.of(item.place(), "they were not searched")
                    : Map.of();
        }
        if (findings.hasErasableRows(record) && extent.complete(item).isPresent()) {
            return Map.of();
        }
        return Map.of(item.place(), withoutSearch(record, item));
    }

    private String withoutSearch(DatasetRecord record, Item item) {
        Layer layer = item.layer();
        if (findings.writtenMeanwhile(item)) {
            return "a run has written it during the search; try again";
        }
        if (layer == null) {
            return "it has personal data, and no known pipeline reads it with a subject key";
        }
        if (record.dataset().undeclared()) {
            return "the task can reach personal data, and does not declare its outputs;"
                    + " add 'writes' to it, and run it again";
        }
        if (item.archived()) {
            return "its earlier versions may have rows of the person";
        }
        if (scope.content(layer).kind() == Content.Kind.UNKNOWN) {
            return "the DAG with which '%s' wrote some of its rows has expired"
                    .formatted(layer.pipeline());
        }
        boolean queried =
                layer.inputs().stream()
                        .flatMap(it -> findings.records().find(it).stream())
                        .filter(it ->
                                it.id().herd().equals(record.id().herd())
                                        && it.dataset().part().equals(Dataset.QUERY))
                        .flatMap(it -> it.readers().stream())
                        .anyMatch(it -> it.pipeline().equals(layer.pipeline()));
        if (queried) {
            return PersonalDatasets.queriedBy(layer.pipeline());
        }
        return scope.byTask(layer)
                ? PersonalDatasets.copiedBy(layer.pipeline())
                : "it derives from personal data that was not searched";
    }

    /** Returns the unproven datasets that a task has written, or that a refresh would prove. */
    public Set<Dataset> outdated() {
        Set<Dataset> all = new HashSet<>();
        for (Item item : items) {
            DatasetRecord record = item.record();
            Layer layer = item.layer();
            if (record != null
                    && layer != null
                    && !record.dataset().undeclared()
                    && (scope.byTask(layer) || (layer.periods().all() && rebuildable(item)))) {
                all.add(record.dataset());
            }
        }
        return all;
    }

    /** Returns whether running its pipeline, after those of its inputs, would prove an item. */
    private boolean rebuildable(Item item) {
        DatasetRecord record = item.record();
        Layer layer = item.layer();
        // An item counts as unsuitable while it is examined, which ends cycles.
        if (rebuildable.putIfAbsent(item, false) == null
                && record != null
                && layer != null
                && Rebuilt.eligible(item, scope)
                && !findings.doubted(record)
                && replaced(record, layer)) {
            List<DatasetRecord> inputs = scope.inputs(record, layer);
            rebuildable.put(
                    item,
                    !inputs.isEmpty() && inputs.stream().allMatch(it -> becomesClean(layer, it)));
        }
        return rebuildable.getOrDefault(item, false);
    }

    private boolean becomesClean(Layer reader, DatasetRecord input) {
        Suppressing suppressing = new Suppressing(findings);
        if (input.layers().isEmpty() || Suppressing.readsChanges(reader, input)) {
            return suppressing.onlyNamesOutputs(input) || suppressing.test(reader, input);
        }
        return findings.rows(input).stream().allMatch(Searches.Rows::erasable)
                && Item.of(input).stream()
                        .allMatch(it ->
                                !items.contains(it)
                                        || extent.complete(it).isPresent()
                                        || rebuildable(it));
    }

    /** Returns whether the next run of a layer's writer removes all of its rows. */
    private boolean replaced(DatasetRecord record, Layer layer) {
        if (TaskUse.isPart(layer)) {
            return findings.pipelines().parts().replaces(record.uri());
        }
        ServiceContext context = findings.context();
        if (scope.byTask(layer)) {
            return findings.pipelines().list().stream()
                    .filter(it ->
                            it.run().herd().equals(record.id().herd())
                                    && it.run().scenario().equals(layer.pipeline()))
                    .flatMap(it -> TaskNode.of(it.dag()).stream())
                    .anyMatch(it -> DeletingWrites.empties(it, record.uri()));
        }
        return findings.uses(record.id(), layer.pipeline(), Node.Sink.class).stream()
                .anyMatch(it ->
                        findings.pipelines().list().contains(it.getKey())
                                && WriteEffect.of(it.getValue(), context.plugins())
                                        == WriteEffect.REPLACE);
    }

    /** Returns, by place, the command that closes a gap. It has none before an approval. */
    public SortedMap<String, String> remedies() {
        SortedMap<String, String> all = new TreeMap<>();
        for (Item item : items) {
            DatasetRecord record = item.record();
            Erasure erasure =
                    erasures.reversed().stream()
                            .filter(it -> record == null || it.herd().equals(record.id().herd()))
                            .findFirst()
                            .orElse(null);
            boolean gap = !reasons(item).isEmpty() || missing().contains(item.place());
            if (erasure != null
                    && gap
                    && !findings.blocked(item.place())
                    && !findings.writtenMeanwhile(item)) {
                // An attestation covers all layers of a dataset.
                String command = remedy(item, erasure);
                all.merge(
                        item.place(),
                        command,
                        (one, other) -> one.startsWith("runi refresh") ? other : one);
            }
        }
        return all;
    }

    private String remedy(Item item, Erasure erasure) {
        return stale(item, erasure)
                ? "runi refresh --herd " + erasure.herd()
                : "runi compliance attest '%s' --erasure %s --reason TEXT"
                        .formatted(item.place().replace("'", "'\\''"), erasure.id());
    }

    /** Returns whether a refresh would run the writer of an item, and could prove it. */
    private boolean stale(Item item, Erasure erasure) {
        DatasetRecord record = item.record();
        Layer layer = item.layer();
        if (stale.putIfAbsent(item, false) == null
                && record != null
                && layer != null
                && layer.periods().all()
                && rebuildable(item)) {
            boolean outdated =
                    !ErasureChanges.periods(record, erasure.id()).isEmpty()
                            && layer.until().isBefore(Objects.requireNonNull(erasure.finished()));
            stale.put(
                    item,
                    outdated
                            || scope.inputs(record, layer).stream()
                                    .flatMap(it -> Item.of(it).stream())
                                    .anyMatch(it ->
                                            items.contains(it)
                                                    ? stale(it, erasure)
                                                    : rebuiltAfter(it, layer)));
        }
        return stale.getOrDefault(item, false);
    }

    /** An input that was searched may be written all the time, and is no reason for a refresh. */
    private boolean rebuiltAfter(Item input, Layer reader) {
        Layer layer = input.layer();
        return layer != null
                && layer.from().isAfter(reader.from())
                && extent.complete(input).isEmpty();
    }
}
