package io.runink.plan;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Assigns sources to slices: one for each group, and one for each other source. */
record SourceGroups(Dag dag, PluginResolver needs) {
    /** A slice needs up to three of its 4,096 open files for each table. */
    private static final int SOURCES_MAX = 1_000;

    /** Returns the sources of each slice, in reading order. */
    List<List<Node.Source>> slices() {
        List<List<Node.Source>> slices = new ArrayList<>();
        Map<String, List<Node.Source>> groups = new HashMap<>();
        for (Node.Source source : dag.nodes(Node.Source.class).toList()) {
            List<Node.Source> slice =
                    needs.group(source)
                            .map(it -> groups.computeIfAbsent(it, _ -> new ArrayList<>()))
                            .orElseGet(ArrayList::new);
            if (slice.isEmpty()) {
                slices.add(slice);
            }
            slice.add(source);
        }
        return slices;
    }

    /** Returns a problem for each group whose sources cannot share a slice. */
    List<Problem> problems() {
        return slices().stream().flatMap(it -> problem(it).stream()).toList();
    }

    private Optional<Problem> problem(List<Node.Source> sources) {
        Node.Source first = sources.getFirst();
        String group = needs.group(first).orElse("");
        if (sources.size() > SOURCES_MAX) {
            return Optional.of(
                    PlanError.SOURCE_GROUP.problem(
                            "group '%s' has %d sources, expected at most %d"
                                    .formatted(group, sources.size(), SOURCES_MAX),
                            "divide the tables among several scenarios"));
        }
        return sources.stream()
                .filter(it -> !access(it).equals(access(first)))
                .findFirst()
                .map(other ->
                        PlanError.SOURCE_GROUP.problem(
                                ("sources '%s' and '%s' of group '%s' differ in their connector,"
                                                + " hosts or secrets")
                                        .formatted(first.name(), other.name(), group),
                                "read both through the same connection, or use separate groups"));
    }

    private List<Object> access(Node.Source source) {
        return List.of(PluginResolver.scheme(source.uri()), dag.authority(source.name()));
    }
}
