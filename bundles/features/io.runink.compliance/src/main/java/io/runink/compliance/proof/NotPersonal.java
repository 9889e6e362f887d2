package io.runink.compliance.proof;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.flow.SubjectScope;
import io.runink.api.lineage.DatasetName;
import io.runink.compliance.pipeline.PassedKeys;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.RunLabels;
import io.runink.dataset.Content;
import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.Layer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * No column derives from personal data or from a subject key. The label {@code personal-data=none}
 * exempts only computed columns.
 */
final class NotPersonal implements Evidence {

    private static final String LABEL = "personal-data";

    private final Item item;
    private final SortedSet<String> exempted;

    private NotPersonal(Item item, SortedSet<String> exempted) {
        this.item = item;
        this.exempted = exempted;
    }

    /**
     * The records lack marks that were added later, so the pipeline is analyzed too.
     *
     * @param others tests whether an input has this evidence
     */
    static Optional<NotPersonal> of(
            Item item,
            Findings findings,
            RunLabels labels,
            PassedKeys passed,
            Predicate<Item> others) {
        DatasetRecord record = item.record();
        Layer layer = item.layer();
        PersonalDatasets scope = findings.scope();
        if (record == null
                || layer == null
                || scope.mayBePersonal(layer)
                || scope.declaredPersonal(record)
                || findings.doubted(record)
                || findings.hasErasableRows(record)) {
            return Optional.empty();
        }
        SortedSet<String> exempted = new TreeSet<>();
        List<DatasetRecord> inputs = scope.inputs(record, layer);
        boolean proven;
        if (scope.content(layer).kind() == Content.Kind.REJECTED
                || scope.byTask(layer)
                || record.dataset().undeclared()) {
            proven = inputs.isEmpty() && findings.failures(record).isEmpty();
        } else {
            var sinks = findings.uses(record.id(), layer.pipeline(), Node.Sink.class);
            // Another writer may know that a column of this dataset is personal.
            proven =
                    !sinks.isEmpty()
                            && record.layers().stream().noneMatch(scope::mayBePersonal)
                            && described(inputs, scope, others);
            for (Map.Entry<PipelineRun, Node.Sink> it : sinks) {
                PipelineRun by = it.getKey();
                DatasetName output = by.dataset(findings.context(), it.getValue());
                proven &=
                        sourcesAreDescribed(
                                        by,
                                        it.getValue(),
                                        !inputs.isEmpty() || !findings.failures(record).isEmpty(),
                                        exempted)
                                && anonymous(labels.of(by), it.getValue(), exempted)
                                && passed.undeclared(by, output).findAny().isEmpty();
            }
        }
        return proven ? Optional.of(new NotPersonal(item, exempted)) : Optional.empty();
    }

    /** A task or an unmarked copy, however far upstream, may have put personal data anywhere. */
    private static boolean described(
            List<DatasetRecord> inputs, PersonalDatasets scope, Predicate<Item> notPersonal) {
        Deque<DatasetRecord> open = new ArrayDeque<>(inputs);
        Set<DatasetId> seen = new HashSet<>();
        while (!open.isEmpty()) {
            DatasetRecord input = open.pop();
            for (Item item : seen.add(input.id()) ? Item.of(input) : List.<Item>of()) {
                Layer layer = item.layer();
                if (layer == null || notPersonal.test(item)) {
                    continue;
                }
                if (scope.byTask(layer)
                        || scope.content(layer).kind() != Content.Kind.LISTED
                        || !scope.mayBePersonal(layer)) {
                    return false;
                }
                open.addAll(scope.inputs(input, layer));
            }
        }
        return true;
    }

    /** The columns of a query or a task are computed, so only its contract can describe them. */
    private static boolean sourcesAreDescribed(
            PipelineRun by, Node.Sink sink, boolean personalInputs, Set<String> exempted) {
        for (Node node : by.upstream(sink)) {
            Map<String, String> labels = by.contract(node).labels();
            if (labels.containsKey(SubjectScope.UNCERTAIN)) {
                return false;
            }
            if (personalInputs
                    && node instanceof Node.Source
                    && !DatasetLabel.identified(node, by.uri(node))) {
                if (!"none".equals(labels.get(LABEL))) {
                    return false;
                }
                by.contract(node).fields().forEach(it -> exempted.add(it.name()));
            }
        }
        return true;
    }

    private static boolean anonymous(ColumnLabels labels, Node.Sink sink, Set<String> exempted) {
        for (Field column : labels.flow().output(sink).fields()) {
            List<ColumnOrigin> origins =
                    Stream.of(
                                    labels.origins(sink, column.name()).stream()
                                            .filter(it -> it.personal() || labels.subjectKey(it)),
                                    labels.keys(sink, column.name()).stream(),
                                    labels.undeclaredKeys(sink, column.name()).stream())
                            .flatMap(it -> it)
                            .toList();
            if (!origins.stream().allMatch(it -> exempt(labels, it))) {
                return false;
            }
            if (!origins.isEmpty()) {
                exempted.add(column.name());
            }
        }
        return true;
    }

    private static boolean exempt(ColumnLabels labels, ColumnOrigin origin) {
        return origin.has(ColumnOrigin.Change.COMPUTED)
                && (origin.has(ColumnOrigin.Change.EXEMPTED)
                        || "none".equals(labels.contract(origin).labels().get(LABEL)));
    }

    @Override
    public Item item() {
        return item;
    }

    @Override
    public String detail() {
        return exempted.isEmpty()
                ? "No column derives from personal data or from a subject key."
                : "Its contract declares that these computed columns have no personal data: '"
                        + String.join("', '", exempted)
                        + "'. No other column derives from any.";
    }
}
