package io.runink.registry.contract;

import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.flow.ColumnLink;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the values that each column holds. A mask applies to a column's name, so a copy that was
 * made before the mask can later be written under that name or another one.
 */
final class ColumnCopies {

    private final Dag dag;
    private final ColumnFlow flow;

    /** By node, column and original column: the mask that the copy of the original has. */
    private final Map<String, Map<String, Map<String, Field>>> held = new HashMap<>();

    private final Map<String, Set<String>> restored = new HashMap<>();

    ColumnCopies(Dag dag, ColumnFlow flow) {
        this.flow = flow;
        this.dag = dag;
    }

    /** Returns the columns of a sink that {@link #restore} has found. */
    Set<String> restored(Node.Sink sink) {
        return restored.getOrDefault(sink.name(), Set.of());
    }

    /**
     * Lowers each written column that holds a less protected copy of a masked column to that copy.
     *
     * @param columns the masks at the sink, by column
     */
    void restore(Node.Sink sink, Map<String, Field> columns) {
        Map<String, Field> byName = Map.copyOf(columns);
        Map<String, Map<String, Field>> arriving = held.getOrDefault(sink.name(), Map.of());
        for (Field written : dag.contract(sink.contract()).fields()) {
            String name = written.name();
            arriving.getOrDefault(name, Map.of())
                    .forEach((original, copy) -> {
                        if (SinkMasks.STRONGEST_FIRST.compare(
                                        byName.getOrDefault(original, copy), copy)
                                < 0) {
                            restored.computeIfAbsent(sink.name(), _ -> new HashSet<>()).add(name);
                            columns.merge(
                                    name,
                                    SinkMasks.masked(name, written, copy.masking(), copy.maskTo()),
                                    SinkMasks::weaker);
                        }
                    });
        }
    }

    /**
     * Follows the columns through a node. Nodes must be added in topological order.
     *
     * @param masks the masks that the node applies
     */
    void add(Node node, List<Field> masks) {
        Map<String, Map<String, Field>> in = incoming(node);
        Map<String, Map<String, Field>> out = new HashMap<>();
        switch (node) {
            case Node.Source source ->
                    dag.contract(source.contract())
                            .fields()
                            .forEach(it -> out.put(it.name(), own(it)));
            case Node.Step step ->
                    dag.contract(step.output())
                            .fields()
                            .forEach(it -> out.put(it.name(), produced(step, it, in)));
            case Node.Sink _, Node.Dlq _ -> out.putAll(in);
        }
        for (Field mask : masks) {
            out.getOrDefault(mask.name(), new HashMap<>())
                    .replaceAll((_, old) -> SinkMasks.applied(old, mask));
        }
        held.put(node.name(), out);
    }

    private static Map<String, Field> own(Field field) {
        return new HashMap<>(
                Map.of(field.name(), SinkMasks.masked(field.name(), field, null, null)));
    }

    private Map<String, Map<String, Field>> incoming(Node node) {
        Map<String, Map<String, Field>> in = new HashMap<>();
        for (Edge edge : dag.edges()) {
            if (edge.to().equals(node.name()) && edge.kind() != Edge.Kind.REJECTIONS) {
                held.getOrDefault(edge.from(), Map.of())
                        .forEach((column, originals) ->
                                merge(originals, in.computeIfAbsent(column, _ -> new HashMap<>())));
            }
        }
        return in;
    }

    private static void merge(Map<String, Field> originals, Map<String, Field> into) {
        originals.forEach((name, copy) -> into.merge(name, copy, SinkMasks::weaker));
    }

    private Map<String, Field> produced(
            Node.Step step, Field field, Map<String, Map<String, Field>> in) {
        List<ColumnLink> links = flow.links(step, field.name());
        Map<String, Field> originals = new HashMap<>();
        List<String> inputs =
                links.stream().anyMatch(ColumnLink::opaque)
                        ? assumed(field, in)
                        : links.stream()
                                .filter(it -> it.kind() != ColumnLink.Kind.INDIRECT)
                                .map(ColumnLink::from)
                                .toList();
        inputs.forEach(it -> merge(in.getOrDefault(it, Map.of()), originals));
        if (originals.isEmpty() || !in.containsKey(field.name())) {
            own(field).forEach(originals::putIfAbsent);
        }
        return originals;
    }

    /**
     * Returns the inputs of an opaque step's column, whose contract is trusted: a personal column
     * holds its own values, and may also hold any copy that the step receives.
     */
    private static List<String> assumed(Field field, Map<String, Map<String, Field>> in) {
        return in.entrySet().stream()
                .filter(it ->
                        it.getKey().equals(field.name())
                                || (field.sensitive()
                                        && (it.getValue().size() > 1
                                                || !in.containsKey(field.name()))))
                .map(Map.Entry::getKey)
                .toList();
    }
}
