package io.runink.lineage.delivery;

import io.runink.json.Json;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Splits events that exceed the size limits of catalogs. Each part is self-contained, with some of
 * the outputs and all inputs that they derive from. Pure.
 */
public final class EventParts {

    /** Maximum input-to-output links per event, the lowest limit among known catalogs. */
    public static final int LINKS_MAX = 100;

    /** Maximum message size among known catalogs, less a margin for the envelope. */
    static final int BYTES_MAX = 4_500_000;

    private EventParts() {}

    /** Returns the event unchanged if it fits, and otherwise its parts. */
    public static List<byte[]> of(byte[] event) {
        Map<?, ?> tree = Json.read(event, Map.class);
        List<Map<?, ?>> inputs = list(tree, "inputs");
        List<Map<?, ?>> outputs = list(tree, "outputs");
        if (outputs.isEmpty()
                || (inputs.size() * outputs.size() <= LINKS_MAX && event.length <= BYTES_MAX)) {
            return List.of(event);
        }
        List<byte[]> parts = new ArrayList<>();
        Set<Map<?, ?>> from = new LinkedHashSet<>();
        List<Map<?, ?>> to = new ArrayList<>();
        Set<Map<?, ?>> sent = new HashSet<>();
        int bytes = 0;
        for (Map<?, ?> output : outputs) {
            for (List<Map<?, ?>> some : chunks(madeOf(output, inputs))) {
                Map<?, ?> part = some.size() < inputs.size() ? only(output, some) : output;
                Set<Map<?, ?>> joined = new LinkedHashSet<>(from);
                joined.addAll(some);
                int more = Json.bytes(part).length + Json.bytes(some).length;
                boolean full =
                        joined.size() * (to.size() + 1) > LINKS_MAX || bytes + more > BYTES_MAX;
                if (full && !to.isEmpty()) {
                    parts.add(part(tree, from, to));
                    from.clear();
                    to.clear();
                    bytes = 0;
                }
                from.addAll(some);
                sent.addAll(some);
                to.add(part);
                bytes += more;
            }
        }
        parts.add(part(tree, from, to));
        Set<Map<?, ?>> checked = new LinkedHashSet<>(inputs);
        // An input from which nothing derives can still have the results of checks.
        checked.removeIf(it ->
                sent.contains(it) || !map(it, "inputFacets").containsKey("dataQualityAssertions"));
        if (!checked.isEmpty()) {
            chunks(List.copyOf(checked))
                    .forEach(it -> parts.add(part(tree, new LinkedHashSet<>(it), List.of())));
        }
        return List.copyOf(parts);
    }

    private static byte[] part(Map<?, ?> event, Set<Map<?, ?>> inputs, List<Map<?, ?>> outputs) {
        Map<Object, Object> part = new TreeMap<>(event);
        part.put("inputs", List.copyOf(inputs));
        part.put("outputs", List.copyOf(outputs));
        return Json.bytes(part);
    }

    /** Splits the inputs of one output if they exceed the limit for an event. */
    private static List<List<Map<?, ?>>> chunks(List<Map<?, ?>> inputs) {
        List<List<Map<?, ?>>> chunks = new ArrayList<>();
        for (int i = 0; i == 0 || i < inputs.size(); i += LINKS_MAX) {
            chunks.add(inputs.subList(i, Math.min(inputs.size(), i + LINKS_MAX)));
        }
        return chunks;
    }

    private static List<Map<?, ?>> madeOf(Map<?, ?> output, List<Map<?, ?>> inputs) {
        Map<?, ?> lineage = map(map(output, "facets"), "lineage");
        return lineage.isEmpty()
                ? inputs
                : inputs.stream().filter(it -> names(list(lineage, "inputs"), it)).toList();
    }

    /** Returns a copy of the output whose lineage is restricted to the given inputs. */
    private static Map<?, ?> only(Map<?, ?> output, List<Map<?, ?>> inputs) {
        Map<Object, Object> facets = new TreeMap<>(map(output, "facets"));
        Map<Object, Object> lineage = new TreeMap<>(map(facets, "lineage"));
        if (!lineage.isEmpty()) {
            lineage.put("inputs", some(list(lineage, "inputs"), inputs));
            facets.put("lineage", lineage);
        }
        Map<Object, Object> columns = new TreeMap<>(map(facets, "columnLineage"));
        if (!columns.isEmpty()) {
            Map<Object, Object> fields = new TreeMap<>();
            map(columns, "fields")
                    .forEach((name, column) -> {
                        Map<Object, Object> less = new TreeMap<>((Map<?, ?>) column);
                        less.put("inputFields", some(list(less, "inputFields"), inputs));
                        fields.put(name, less);
                    });
            columns.put("fields", fields);
            facets.put("columnLineage", columns);
        }
        Map<Object, Object> less = new TreeMap<>(output);
        less.put("facets", facets);
        return less;
    }

    private static List<Map<?, ?>> some(List<Map<?, ?>> all, List<Map<?, ?>> of) {
        return all.stream().filter(it -> names(of, it)).toList();
    }

    private static boolean names(List<Map<?, ?>> datasets, Map<?, ?> dataset) {
        return datasets.stream()
                .anyMatch(it ->
                        String.valueOf(it.get("name")).equals(dataset.get("name"))
                                && String.valueOf(it.get("namespace"))
                                        .equals(dataset.get("namespace")));
    }

    private static Map<?, ?> map(Map<?, ?> tree, String key) {
        return tree.get(key) instanceof Map<?, ?> it ? it : Map.of();
    }

    private static List<Map<?, ?>> list(Map<?, ?> tree, String key) {
        List<Map<?, ?>> items = new ArrayList<>();
        if (tree.get(key) instanceof List<?> all) {
            all.forEach(it -> items.add((Map<?, ?>) it));
        }
        return items;
    }
}
