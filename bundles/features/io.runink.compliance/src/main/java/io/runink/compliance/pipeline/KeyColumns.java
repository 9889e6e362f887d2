package io.runink.compliance.pipeline;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.ColumnOrigin.Basis;
import io.runink.api.flow.ColumnOrigin.Change;
import io.runink.api.plan.ErasureWork;
import io.runink.api.plugin.Plugins;
import io.runink.api.table.SinkColumns;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The columns of a source or sink that identify a person. Rows are deleted by these columns, so a
 * column counts only if no step computes it, and its contract says so or its values are copies of a
 * key; a name is not enough.
 *
 * @param complete whether they find all rows of the person that the node has written
 */
public record KeyColumns(List<ErasureWork.Key> keys, boolean complete) {

    private static final Set<DataType.Kind> COMPARABLE =
            EnumSet.of(
                    DataType.Kind.STRING,
                    DataType.Kind.INT8,
                    DataType.Kind.INT16,
                    DataType.Kind.INT32,
                    DataType.Kind.INT64,
                    DataType.Kind.DECIMAL);

    /** Finds the key columns of a node. */
    public static KeyColumns of(Plugins plugins, SubjectKey key, PipelineRun by, Node node) {
        ColumnLabels labels = by.columns(plugins);
        List<Field> declared = key.columns(by.contract(node));
        List<ErasureWork.Key> keys = new ArrayList<>();
        boolean complete = true;
        for (Field column : by.contract(node).fields()) {
            List<ColumnOrigin> origins =
                    labels.origins(node, column.name()).stream()
                            .filter(it ->
                                    it.basis() != Basis.EQUATED
                                            && by.dag().node(it.node()) instanceof Node.Source)
                            .toList();
            long copies =
                    origins.stream()
                            .filter(it -> !it.has(Change.COMPUTED) && key.matches(labels, it))
                            .count();
            if (!declared.contains(column) && (copies == 0 || copies < origins.size())) {
                complete &=
                        copies == 0
                                && (node instanceof Node.Source
                                        || key.undeclared(labels, node, column).stream()
                                                .noneMatch(ColumnOrigin::likely));
                continue;
            }
            boolean computed =
                    origins.isEmpty() || origins.stream().anyMatch(it -> it.has(Change.COMPUTED));
            List<List<ErasureWork.Mask>> forms = origins.stream().map(KeyColumns::form).toList();
            // Other masks give several persons the same value.
            if (!computed
                    && COMPARABLE.contains(column.type().kind())
                    && forms.stream().flatMap(List::stream).allMatch(it -> it.masking().keyed())) {
                boolean caseless =
                        key.ignoresCase(column.name())
                                || origins.stream()
                                        .anyMatch(it -> key.ignoresCase(it.field().name()));
                keys.add(
                        new ErasureWork.Key(external(by, node, column), caseless, List.of())
                                .plus(forms));
            } else {
                complete = false;
            }
        }
        return new KeyColumns(keys, complete && !keys.isEmpty());
    }

    private static List<ErasureWork.Mask> form(ColumnOrigin origin) {
        return origin.masks().stream()
                .map(it -> new ErasureWork.Mask(it.method(), it.key()))
                .toList();
    }

    /** Returns a column with its present and previous name in the table, as its writer gets it. */
    private static Field external(PipelineRun by, Node node, Field column) {
        return node instanceof Node.Sink sink
                ? new SinkColumns(by.dag()).contract(sink).field(column.name()).orElse(column)
                : column;
    }
}
