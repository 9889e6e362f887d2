package io.runink.compliance.pipeline;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.servicekit.context.ServiceContext;
import io.runink.spi.connector.ColumnNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Follows unmasked subject keys through the outputs that pipelines read without declaring them. */
public final class PassedKeys {

    private final ServiceContext context;

    /** The absolute URIs of the outputs that have a key, by the normalized name of its column. */
    private final Map<String, Set<String>> outputs = new HashMap<>();

    public PassedKeys(ServiceContext context, List<PipelineRun> runs) {
        this.context = context;
        boolean added;
        do {
            added = false;
            for (PipelineRun by : runs) {
                added |= add(by);
            }
        } while (added);
    }

    private boolean add(PipelineRun by) {
        ColumnLabels labels = by.columns(context.plugins());
        boolean added = false;
        for (Node sink : by.sinks().toList()) {
            for (Field column : by.contract(sink).fields()) {
                if (labels.keys(sink, column.name()).stream().anyMatch(ColumnOrigin::likely)
                        || passes(by, labels, sink, column)) {
                    added |=
                            outputs.computeIfAbsent(
                                            ColumnNames.fold(column.name()), _ -> new HashSet<>())
                                    .add(
                                            DatasetOverlap.extent(
                                                    sink,
                                                    by.allPartitions(context, sink),
                                                    by.schemes(context)));
                }
            }
        }
        return added;
    }

    /** Returns the columns of an output that have a key of which only an earlier pipeline knows. */
    public Stream<String> undeclared(PipelineRun by, DatasetName output) {
        ColumnLabels labels = by.columns(context.plugins());
        return by.sinks()
                .filter(sink -> by.dataset(context, sink).equals(output))
                .flatMap(sink ->
                        by.contract(sink).fields().stream()
                                .filter(it -> labels.keys(sink, it.name()).isEmpty())
                                .filter(it -> passes(by, labels, sink, it)))
                .map(Field::name);
    }

    private boolean passes(PipelineRun by, ColumnLabels labels, Node sink, Field column) {
        for (ColumnOrigin origin : labels.origins(sink, column.name())) {
            Set<String> keyed =
                    outputs.get(ColumnNames.fold(ColumnNames.sourceName(origin.field())));
            if (keyed != null
                    && origin.unmasked()
                    && by.dag().node(origin.node()) instanceof Node.Source source
                    && keyed.stream()
                            .anyMatch(
                                    DatasetOverlap.byName(
                                            by.absolute(context, source), by.schemes(context)))) {
                return true;
            }
        }
        return false;
    }
}
