package io.runink.registry.contract;

import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.Placeholders;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnLayout;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.flow.Disclosure;
import io.runink.api.lineage.DatasetName;
import io.runink.json.Json;
import io.runink.servicekit.context.BoundDatasets;
import io.runink.servicekit.deploy.PersonalColumns;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The disclosures of a scenario that need an approval. Each is an additional column of its {@link
 * SinkMasks}, so one approval covers both. The column's name identifies the origin, the mask and
 * the dataset.
 *
 * @param nodes the sources and sinks whose datasets they depend on, beyond what the DAG declares
 * @param uris the absolute URIs of the datasets, by node
 */
record Exemptions(
        SortedMap<String, List<Disclosure>> byName, Set<String> nodes, Map<String, String> uris) {

    static final Exemptions NONE = new Exemptions(new TreeMap<>(), Set.of(), Map.of());

    /**
     * Returns the exemptions that a DAG needs.
     *
     * @param possible whether to include the disclosures that are only possible
     */
    static Exemptions neededBy(
            Dag dag, ColumnLabels labels, BoundDatasets datasets, boolean possible) {
        Set<String> nodes = new HashSet<>();
        SortedMap<String, List<Disclosure>> all = new TreeMap<>();
        for (Disclosure it : Disclosure.of(labels)) {
            boolean elsewhere = datasets.redirected().contains(it.node().name());
            boolean discarded = elsewhere && DatasetName.of(datasets.uri(it.node())).isEmpty();
            if ((possible || !it.kind().possible()) && !discarded) {
                all.computeIfAbsent(name(dag, labels, datasets, it), _ -> new ArrayList<>())
                        .add(it);
                if (elsewhere) {
                    nodes.add(it.node().name());
                }
                if (labels.inherits(it.origin().node())) {
                    nodes.add(it.origin().node());
                }
            }
        }
        return new Exemptions(all, nodes, datasets.uris());
    }

    /**
     * Unknown code can reach every column, so its exemption covers a sink until the code changes.
     */
    static String name(Dag dag, ColumnLabels labels, BoundDatasets datasets, Disclosure it) {
        Node node = it.node();
        String uri =
                datasets.redirected().contains(node.name())
                        ? datasets.uri(node)
                        : Placeholders.uri(node);
        // The labels come from the source's dataset, so another input needs another approval.
        Node source = labels.flow().node(it.origin().node()).orElseThrow();
        String input =
                labels.inherits(source.name())
                        ? " "
                                + datasets.pattern(source)
                                + DatasetLabel.part(source)
                                + ColumnLayout.of(source).text()
                        : "";
        boolean code = it.kind() == Disclosure.Kind.UNKNOWN_CODE;
        String origin = labels.contract(it.origin()).id() + ":" + it.origin().field().name();
        String how =
                code
                        ? code(dag, labels, it.node())
                        : it.origin().mask().map(AppliedMask::text).orElse("");
        return "%s/%s:from:%s:%s"
                .formatted(
                        PersonalColumns.flat(it.node().name()),
                        code ? "any" : it.column().name(),
                        PersonalColumns.flat(origin),
                        Approvals.digest(it.kind() + " " + how + " " + uri + input));
    }

    /** Identifies the steps and queries up to a node, and the DAG's files except the scenario. */
    private static String code(Dag dag, ColumnLabels labels, Node last) {
        List<Object> parts = new ArrayList<>();
        for (Node node :
                Stream.concat(labels.flow().upstream(last).stream(), Stream.of(last)).toList()) {
            if (node instanceof Node.Step
                    || (node instanceof Node.Source source
                            && !DatasetLabel.identified(node, source.uri()))) {
                parts.add(Json.text(node));
            }
        }
        dag.sources().entrySet().stream()
                .filter(it -> !it.getKey().endsWith(".dsl"))
                .forEach(it -> parts.add(it.getValue()));
        return parts.toString();
    }

    List<Field> columns() {
        List<Field> columns = new ArrayList<>();
        byName.forEach((name, found) -> {
            Optional<AppliedMask> mask = found.getFirst().origin().mask();
            columns.add(
                    SinkMasks.masked(
                            name,
                            found.getFirst().column(),
                            mask.map(AppliedMask::method).orElse(null),
                            mask.map(AppliedMask::precision).orElse(null)));
        });
        return columns;
    }

    /** Describes each disclosure for the approver, because its column's name has only a digest. */
    SortedMap<String, String> labels() {
        SortedMap<String, String> labels = new TreeMap<>();
        for (List<Disclosure> found : byName.values()) {
            String datasets =
                    Stream.of(found.getFirst().origin().node(), found.getFirst().node().name())
                            .distinct()
                            .filter(uris::containsKey)
                            .map(it -> "; '" + it + "' is " + uris.get(it))
                            .collect(Collectors.joining());
            labels.put("exposure-" + (labels.size() + 1), describe(found) + datasets);
        }
        return labels;
    }

    /** Describes the disclosures that the recorded columns do not include. */
    List<String> missingFrom(List<Field> recorded) {
        SortedMap<String, List<Disclosure>> missing = new TreeMap<>(byName);
        recorded.forEach(it -> missing.remove(it.name()));
        return missing.values().stream().map(Exemptions::describe).toList();
    }

    private static String describe(List<Disclosure> found) {
        Disclosure it = found.getFirst();
        boolean several = found.stream().anyMatch(other -> !other.column().equals(it.column()));
        String columns = several ? "any column" : "column '" + it.column().name() + "'";
        return "%s of '%s' %s".formatted(columns, it.node().name(), it.problem());
    }
}
