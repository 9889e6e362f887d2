package io.runink.lineage;

import io.runink.api.lineage.DatasetName;
import io.runink.api.task.TaskPart;
import io.runink.lineage.Facets.InputColumn;
import io.runink.servicekit.history.ReportedParts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Adds what the parts of a task have reported to the final event of their run. Pure. */
record PartLineage(Facets facets, List<TaskPart> parts) {

    /** Returns the results of the checks that have finished. */
    List<RuleOutcome> outcomes() {
        return parts.stream().flatMap(PartLineage::outcome).toList();
    }

    private static Stream<RuleOutcome> outcome(TaskPart part) {
        TaskPart.Status status = part.status();
        if (!part.check() || !(status.passed() || status == TaskPart.Status.FAILED)) {
            return Stream.empty();
        }
        // A check can pass with rows below its threshold, and fail without counting any.
        long violations =
                status == TaskPart.Status.SUCCEEDED
                        ? 0
                        : Math.max(1, Objects.requireNonNullElse(part.rows(), 0L));
        return Stream.of(
                new RuleOutcome(part.name(), violations, status != TaskPart.Status.WARNED));
    }

    /** Adds each dataset that a part has read, with the results of its checks. */
    List<Object> withInputs(List<Object> others) {
        Map<DatasetName, List<RuleOutcome>> read = new LinkedHashMap<>();
        for (TaskPart part : parts) {
            if (part.status() != TaskPart.Status.SKIPPED) {
                for (DatasetName input : inputs(part)) {
                    read.computeIfAbsent(input, _ -> new ArrayList<>())
                            .addAll(outcome(part).toList());
                }
            }
        }
        List<Object> all = new ArrayList<>(others);
        read.forEach((dataset, checks) -> {
            Map<String, Object> input = described(dataset, new TreeMap<>());
            if (!checks.isEmpty()) {
                input.put(
                        "inputFacets",
                        Map.of("dataQualityAssertions", facets.assertions(checks, List.of())));
            }
            all.add(input);
        });
        return all;
    }

    /** Adds each dataset that a part may have changed, whether or not the run has completed. */
    List<Object> withOutputs(List<Object> others) {
        List<Object> all = new ArrayList<>(others);
        parts.forEach(part -> part.written().flatMap(it -> output(part, it)).ifPresent(all::add));
        return all;
    }

    private Optional<Map<String, Object>> output(TaskPart part, TaskPart.Output written) {
        Map<String, Object> about = new TreeMap<>();
        about.put("lineage", facets.lineage(inputs(part)));
        about.put("columnLineage", facets.columnLineage(columns(part, written)));
        if (written.replaced() && part.status().passed()) {
            about.put("lifecycleStateChange", facets.overwritten());
        }
        Optional<Map<String, Object>> output =
                DatasetName.of(written.uri()).map(it -> described(it, about));
        Long rows = part.rows();
        if (rows != null) {
            output.ifPresent(it -> it.put("outputFacets", facets.wrote(rows, -1)));
        }
        return output;
    }

    private static Map<String, List<InputColumn>> columns(TaskPart part, TaskPart.Output written) {
        List<Optional<DatasetName>> inputs = part.inputs().stream().map(DatasetName::of).toList();
        Map<String, List<InputColumn>> columns = new TreeMap<>();
        written.columns()
                .forEach((name, origins) -> {
                    List<InputColumn> from = new ArrayList<>();
                    for (TaskPart.Origin origin : origins) {
                        inputs.get(origin.input())
                                .ifPresent(it -> from.add(column(part, origin, it)));
                    }
                    columns.put(name, from);
                });
        return columns;
    }

    private static InputColumn column(TaskPart part, TaskPart.Origin origin, DatasetName input) {
        return new InputColumn(
                input,
                origin.column(),
                origin.copied(),
                false,
                ReportedParts.describe(part, origin));
    }

    private static List<DatasetName> inputs(TaskPart part) {
        return part.inputs().stream()
                .flatMap(it -> DatasetName.of(it).stream())
                .distinct()
                .toList();
    }

    private Map<String, Object> described(DatasetName dataset, Map<String, Object> about) {
        about.put("datasetType", facets.datasetType(dataset));
        about.put("tags", facets.unverified("reported"));
        Map<String, Object> tree = Facets.named(dataset);
        tree.put("facets", about);
        return tree;
    }
}
