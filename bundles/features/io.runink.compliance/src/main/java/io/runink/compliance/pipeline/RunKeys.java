package io.runink.compliance.pipeline;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.DatasetKey;
import io.runink.api.flow.SubjectScope;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.servicekit.context.InheritedKeys;
import io.runink.servicekit.context.ServiceContext;
import io.runink.spi.connector.ColumnNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The subject keys that runs have declared for their datasets, by herd. */
public final class RunKeys {

    private final ServiceContext context;
    private final Map<String, InheritedKeys> byHerd = new HashMap<>();

    /** The columns of outputs that have a key which their writer does not declare, by herd. */
    private final Map<String, Set<DatasetKey>> passedOn = new HashMap<>();

    RunKeys(
            ServiceContext context,
            List<PipelineRun> latest,
            List<PipelineRun> earlier,
            List<OtherSource> others) {
        this.context = context;
        Map<String, List<DatasetKey>> current = declared(latest);
        Map<String, List<DatasetKey>> former = declared(earlier);
        for (OtherSource it : others) {
            (it.selection() == OtherSource.Selection.CERTAIN ? current : former)
                    .computeIfAbsent(it.by().run().herd(), _ -> new ArrayList<>())
                    .addAll(it.keys(context));
        }
        for (String herd :
                Stream.concat(current.keySet().stream(), former.keySet().stream()).toList()) {
            byHerd.computeIfAbsent(
                    herd,
                    _ ->
                            new InheritedKeys(
                                    current.getOrDefault(herd, List.of()),
                                    former.getOrDefault(herd, List.of()),
                                    context.plugins().schemes()));
        }
        boolean added;
        do {
            added = false;
            for (PipelineRun by : Stream.concat(latest.stream(), earlier.stream()).toList()) {
                List<DatasetKey> keys = undeclared(inherit(by));
                added |=
                        passedOn.computeIfAbsent(by.run().herd(), _ -> new HashSet<>())
                                .addAll(keys);
            }
        } while (added);
    }

    private List<DatasetKey> undeclared(PipelineRun by) {
        if (by.declared().stream()
                .flatMap(it -> it.labels().keySet().stream())
                .noneMatch(it -> it.startsWith(SubjectScope.UNDECLARED))) {
            return List.of();
        }
        ColumnLabels labels = by.columns(context.plugins());
        List<DatasetKey> keys = new ArrayList<>();
        for (Node sink : by.sinks().toList()) {
            String uri =
                    DatasetOverlap.extent(
                            sink, by.allPartitions(context, sink), by.schemes(context));
            for (Field column : by.contract(sink).fields()) {
                for (ColumnOrigin it : labels.undeclaredKeys(sink, column.name())) {
                    String kinds =
                            labels.contract(it)
                                    .labels()
                                    .get(SubjectScope.UNDECLARED + it.field().name());
                    if (kinds != null && it.likely()) {
                        keys.add(
                                new DatasetKey(
                                        uri, "", ColumnNames.fold(column.name()), kinds, "", ""));
                    }
                }
            }
        }
        return List.copyOf(keys);
    }

    private Map<String, List<DatasetKey>> declared(List<PipelineRun> runs) {
        Map<String, List<DatasetKey>> keys = new HashMap<>();
        for (PipelineRun by : runs) {
            List<DatasetKey> own = by.keys(context);
            if (!own.isEmpty()) {
                keys.computeIfAbsent(by.run().herd(), _ -> new ArrayList<>()).addAll(own);
            }
        }
        return keys;
    }

    /** Returns a run whose sources have the keys of their datasets. */
    public PipelineRun inherit(PipelineRun by) {
        InheritedKeys keys = byHerd.get(by.run().herd());
        if (keys == null) {
            return by;
        }
        Function<Node, String> uri = it -> by.absolute(context, it);
        InheritedKeys undeclared =
                new InheritedKeys(
                        passedOn.getOrDefault(by.run().herd(), Set.of()),
                        List.of(),
                        by.schemes(context));
        return new PipelineRun(
                by.run(), undeclared.markUndeclared(keys.apply(by.dag(), uri), uri), by.flows());
    }
}
