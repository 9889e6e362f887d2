package io.runink.lineage.catalog;

import io.runink.api.dag.PartitionKey;
import io.runink.api.files.Glob;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.Layer;
import io.runink.lineage.catalog.Use.Basis;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Combines the writers and readers in the records with those of the pipelines' next runs. */
final class RecordedUses {

    private final DatasetRecords records;
    private final List<Use> planned;
    private final Map<List<Object>, List<Use>> byNode;

    RecordedUses(DatasetRecords records, List<Use> planned) {
        this.records = records;
        this.planned = planned;
        this.byNode = planned.stream().collect(Collectors.groupingBy(Use::nodeKey));
    }

    /** Returns all uses in some herds. A guess is omitted if its node has a record. */
    List<Use> in(List<String> herds) {
        List<Use> recorded = new ArrayList<>();
        herds.stream().flatMap(records::in).forEach(it -> recorded.addAll(of(it)));
        Set<List<Object>> known = new HashSet<>();
        recorded.stream()
                .filter(it -> it.basis() == Basis.CURRENT)
                .forEach(it -> known.add(it.nodeKey()));
        List<Use> all = new ArrayList<>(planned);
        all.removeIf(it -> it.basis() == Basis.GUESSED && known.contains(it.nodeKey()));
        all.addAll(recorded);
        return all;
    }

    private List<Use> of(DatasetRecord record) {
        List<Use> uses = new ArrayList<>();
        Set<List<String>> builders = new HashSet<>();
        for (Layer it : record.layers().reversed()) {
            String node = node(record, it.pipeline(), it.node(), true);
            boolean part = !node.equals(it.node());
            uses.add(use(record, it.pipeline(), node, true, part ? inputs(record, it) : null));
            builders.add(List.of(it.pipeline(), node));
        }
        for (DatasetRecord.Reader it : record.readers()) {
            String node = node(record, it.pipeline(), it.node(), false);
            // The parts of a task read each other's outputs, which is no cycle.
            if (node.equals(it.node()) || !builders.contains(List.of(it.pipeline(), node))) {
                uses.add(use(record, it.pipeline(), node, false, null));
            }
        }
        return uses;
    }

    /** A record names a part after its task and a slash. */
    private String node(DatasetRecord record, String pipeline, String recorded, boolean writes) {
        return byNode.containsKey(Use.nodeKey(record.id().herd(), pipeline, recorded, writes))
                ? recorded
                : recorded.split("/", 2)[0];
    }

    private List<String> inputs(DatasetRecord record, Layer layer) {
        return layer.inputs().stream()
                .filter(it -> it.herd().equals(record.id().herd()) && !it.equals(record.id()))
                .flatMap(it -> records.find(it).stream())
                .map(it -> location(it.dataset()))
                .toList();
    }

    private Use use(
            DatasetRecord record,
            String pipeline,
            String node,
            boolean writes,
            @Nullable List<String> inputs) {
        DatasetId id = record.id();
        Dataset dataset = record.dataset();
        List<Use> same =
                byNode.getOrDefault(Use.nodeKey(id.herd(), pipeline, node, writes), List.of());
        for (Use it : same) {
            if (it.dataset().id().equals(id) || partitionOf(it.dataset(), dataset)) {
                return it.at(dataset, it.location());
            }
        }
        // The record of a partitioned sink includes its subdirectories.
        String location =
                writes ? location(dataset).replaceFirst("/\\*\\*$", "/") : location(dataset);
        return same.stream()
                .filter(it -> it.basis() == Basis.GUESSED || varies(it))
                .findFirst()
                .map(it -> it.at(dataset, location))
                .orElseGet(() ->
                        new Use(
                                dataset,
                                location,
                                pipeline,
                                node,
                                writes,
                                Basis.FORMER,
                                null,
                                "",
                                inputs));
    }

    /** Runs of earlier releases recorded their partition in place of a placeholder. */
    private static boolean partitionOf(Dataset whole, Dataset other) {
        return !whole.template().equals(whole.uri()) && new Glob(whole.uri()).matches(other.uri());
    }

    /** Manual runs with other values of parameters do not supersede each other. */
    private static boolean varies(Use current) {
        Endpoint endpoint = current.endpoint();
        return endpoint != null && endpoint.varies() && current.deployment().isEmpty();
    }

    private static String location(Dataset dataset) {
        return PartitionKey.every(dataset.template());
    }
}
