package io.runink.compliance.erasure;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.parameter.Parameters;
import io.runink.api.run.Bindings;
import io.runink.compliance.erasure.SubjectLocations.Location;
import io.runink.compliance.pipeline.PersonalColumn;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.service.provenance.Erasure;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes rows that Runink does not delete: who must delete them, and by which condition. */
record RemainingRows(SubjectKey key, Location location) {

    /** Explains why the rows remain. */
    String why() {
        PipelineRun by = location.by();
        if (!location.held().isEmpty()) {
            return Erasure.Left.HELD
                    + location.held()
                    + preserve(location).map(it -> "; " + it).orElse("");
        }
        if (by == null) {
            return owner(location) + " must delete them";
        }
        if (!location.dataset().local()) {
            return "the external system's owner must delete them there";
        }
        return location.renewed()
                ? next(by) + " rebuilds it without them"
                : "the file's owner must delete them: no run rewrites it";
    }

    /** Returns the advice for held rows that a run can remove. A hold restricts only erasures. */
    static Optional<String> preserve(Location location) {
        PipelineRun by = location.by();
        if (location.held().isEmpty()
                || by == null
                || !(location.node() instanceof Node.Sink sink)) {
            return Optional.empty();
        }
        List<String> mode = sink.options().getOrDefault("mode", List.of());
        return location.renewed() || mode.contains("replace") || mode.contains("merge")
                ? Optional.of(
                        "archive it first, because "
                                + next(by)
                                + " can remove the rows that its source no longer has")
                : Optional.empty();
    }

    /** Describes who is responsible for a source. */
    static String owner(Location source) {
        return source.dataset().local() ? "the file's owner" : "the table's owner";
    }

    /** Describes the run that replaces the output. */
    static String next(PipelineRun by) {
        String partition = by.run().partition();
        String values = Parameters.describe(Bindings.of(by.run()).parameters());
        return "the next run of '"
                + by.run().scenario()
                + "'"
                + (partition.isEmpty() ? "" : " for " + partition)
                + (values.isEmpty() ? "" : " with " + values);
    }

    /**
     * Returns a condition on the dataset's columns that selects the rows, with {@code KEY} for the
     * person's key; empty if no column identifies them.
     */
    String condition() {
        PipelineRun by = location.by();
        Node node = location.node();
        if (by == null) {
            return location.key().isEmpty()
                    ? ""
                    : location.key().replace(", ", " = KEY or ") + " = KEY";
        }
        return node == null || location.rejected()
                ? ""
                : condition(key, by, node, location.dataset());
    }

    /** Returns the condition for the dataset of a source or sink. A masked key selects nothing. */
    static String condition(SubjectKey key, PipelineRun by, Node node, DatasetName dataset) {
        List<Field> keys =
                key.columns(by.contract(node)).stream()
                        .filter(it -> !masked(by, dataset, it))
                        .toList();
        return keys.isEmpty() ? followed(key, by, dataset) : SubjectKey.condition(keys);
    }

    private static boolean masked(PipelineRun by, DatasetName dataset, Field column) {
        return by.flows().stream()
                .filter(it -> it.to().equals(dataset))
                .flatMap(it -> it.columns().getOrDefault(column.name(), List.of()).stream())
                .anyMatch(DataFlow.Origin::masked);
    }

    /** Returns a condition on the columns that derive from key columns. */
    private static String followed(SubjectKey key, PipelineRun by, DatasetName dataset) {
        Set<String> names = new TreeSet<>();
        by.dag().contracts().stream()
                .flatMap(it -> key.columns(it).stream())
                .forEach(it -> names.add(it.name()));
        // The 'id' of a visit is not that of a member, and would select another person's rows.
        for (Contract contract : by.declared()) {
            List<Field> keys = key.columns(contract);
            contract.fields().stream()
                    .filter(it -> !keys.isEmpty() && !keys.contains(it))
                    .forEach(it -> names.remove(it.name()));
        }
        Set<String> conditions = new TreeSet<>();
        for (DataFlow flow : by.flows()) {
            if (flow.to().equals(dataset)) {
                // A column with several origins does not equal any one of them.
                flow.columns().entrySet().stream()
                        .filter(it -> it.getValue().size() == 1)
                        .filter(it -> names.contains(it.getValue().getFirst().column()))
                        .filter(it -> !PersonalColumn.unknown(it.getValue().getFirst().how()))
                        .filter(it -> !it.getValue().getFirst().masked())
                        .map(it -> it.getKey() + " = KEY")
                        .forEach(conditions::add);
            }
        }
        return conditions.stream().collect(Collectors.joining(" or "));
    }

    /**
     * Returns the entry for the certificate.
     *
     * @param obstacle why the erasure could not delete the rows; empty if it did not try
     */
    Erasure.Left left(String obstacle) {
        String why = obstacle.isEmpty() ? why() : obstacle;
        return new Erasure.Left(
                location.dataset().uri(), location.rows(), location.lines(), why, condition());
    }
}
