package io.runink.registry.contract;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.DatasetKey;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.flow.DatasetLabel.Copies;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.ClaimedMask;
import io.runink.dataset.DatasetRecords;
import io.runink.service.ServiceError;
import io.runink.servicekit.context.BoundDatasets;
import io.runink.servicekit.context.InheritedKeys;
import io.runink.servicekit.context.InheritedLabels;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.PartCopies;
import io.runink.servicekit.history.StoredDatasets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The labels of a pipeline's columns, including those that its herd has recorded for datasets.
 *
 * @param records the labels that the pipeline gives its datasets, in their recorded form
 * @param unreadable the IDs of the herd's records that no reachable node stores
 */
record PipelineLabels(ColumnLabels columns, List<Contract> records, List<String> unreadable) {

    static PipelineLabels of(
            ServiceContext context,
            RecordedContracts contracts,
            HerdVersions versions,
            Dag compiled,
            BoundDatasets datasets) {
        Dag dag = datasets.selecting(compiled);
        Function<String, Optional<StepDescriptor>> steps = ColumnFlow.installed(context.plugins());
        Schemes schemes = context.plugins().schemes().or(dag.schemes());
        ColumnLabels declared = new ColumnLabels(ColumnFlow.of(dag, steps));
        List<DatasetLabel> known =
                new ArrayList<>(DatasetLabel.declaredBy(declared, datasets.patterns(), schemes));
        List<DatasetKey> keys =
                new ArrayList<>(DatasetKey.declaredBy(declared, datasets.patterns(), schemes));
        Optional<Contract> own = RecordedLabels.record(known, keys);
        RecordedLabels recorded = new RecordedLabels(contracts, versions, own);
        // Once a contract's layout has been admitted, its earlier layouts no longer bind it.
        boolean admitted = own.filter(it -> versions.last(it.id()) != null).isPresent();
        Set<List<String>> current =
                known.stream().map(PipelineLabels::place).collect(Collectors.toSet());
        recorded.all().stream()
                .filter(it -> !admitted || !current.contains(place(it)))
                .forEach(known::add);
        keys.addAll(recorded.keys());
        Dag keyed = new InheritedKeys(keys, List.of(), schemes).apply(dag, datasets::pattern);
        ColumnFlow flow = ColumnFlow.of(keyed, steps);
        // A herd without records has no labels that a task could have copied.
        Copies copies =
                versions.recorded().stream()
                        .findFirst()
                        .filter(_ ->
                                !known.isEmpty() && InheritedLabels.readsExternal(flow, datasets))
                        .map(it -> PartCopies.latest(context, it.herd()))
                        .orElseGet(() -> new Copies(schemes));
        InheritedLabels inherited = new InheritedLabels(flow, datasets, known, copies, schemes);

        return new PipelineLabels(
                inherited.columns().doubting(unconfirmed(context, dag, datasets, schemes)),
                own.stream().toList(),
                recorded.unreadable());
    }

    /**
     * Returns the columns with claimed masks that no record confirms, by source. Those for which a
     * run is refused are omitted: contradicted masks, and references to unwritten columns.
     */
    private static Map<String, Set<String>> unconfirmed(
            ServiceContext context, Dag dag, BoundDatasets datasets, Schemes schemes) {
        if (dag.contracts().stream().allMatch(it -> AppliedMask.Stored.claimedBy(it).isEmpty())) {
            return Map.of();
        }
        // This also imports the runs of earlier releases, whose records planning needs.
        DatasetRecords records = StoredDatasets.read(context);
        boolean enforced = DatasetRecords.of(context.platformBarn().image()).imported();
        return dag.nodes(Node.Source.class)
                .filter(it -> !datasets.pattern(it).isEmpty())
                .flatMap(it ->
                        ClaimedMask.of(dag, it, datasets.pattern(it), records, schemes).stream())
                .filter(it -> !it.confirmed())
                .filter(it ->
                        dag.contract(it.source().contract()).referenced()
                                ? it.written() && it.contradictions().isEmpty()
                                : it.contradictions().isEmpty() || !enforced)
                .collect(
                        Collectors.groupingBy(
                                it -> it.source().name(),
                                Collectors.mapping(ClaimedMask::column, Collectors.toSet())));
    }

    /**
     * Returns a warning for each source whose unconfirmed masks reach a sink. Such a claim needs no
     * approval, because it permits no more than {@code reveal} does.
     */
    List<Problem> unconfirmed() {
        Map<String, Set<String>> claimed = new TreeMap<>();
        for (Node node : columns.flow().nodes()) {
            if (node instanceof Node.Sink) {
                columns.flow().output(node).fields().stream()
                        .flatMap(it -> columns.origins(node, it.name()).stream())
                        .filter(it -> it.personal() && it.has(ColumnOrigin.Change.UNCONFIRMED))
                        .forEach(it ->
                                claimed.computeIfAbsent(it.node(), _ -> new TreeSet<>())
                                        .add(it.field().name()));
            }
        }
        return claimed.entrySet().stream().map(it -> warning(it.getKey(), it.getValue())).toList();
    }

    private static Problem warning(String source, Set<String> columns) {
        return ServiceError.MASK_UNCONFIRMED.problem(
                "source '%s' may have unmasked values in '%s':"
                                .formatted(source, String.join("', '", columns))
                        + " no record confirms the masks that its contract states",
                "check that the dataset's writer applies them");
    }

    private static List<String> place(DatasetLabel it) {
        return List.of(it.contract(), it.uri(), it.part(), it.column());
    }
}
