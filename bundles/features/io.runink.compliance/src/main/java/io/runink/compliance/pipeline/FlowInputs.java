package io.runink.compliance.pipeline;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.flow.SubjectScope;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.servicekit.context.ServiceContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The datasets that a flow may have read. Lineage has only the spelling that the reader used, and
 * does not have the tables of a query.
 */
final class FlowInputs {

    private final ServiceContext context;

    /** The lineage names of the herd's datasets, by absolute URI. */
    private final Map<String, Set<DatasetName>> names = new HashMap<>();

    /** Caches the comparisons of URIs, because they may list directories. */
    private final Map<String, Set<DatasetName>> overlapping = new HashMap<>();

    /** The tables with personal data in local files, by the URI of the file. */
    private final Map<String, Set<String>> parts = new HashMap<>();

    private final Map<List<Object>, Set<DatasetName>> queried = new HashMap<>();
    private final boolean anyUntraced;

    FlowInputs(ServiceContext context, List<PipelineRun> runs) {
        this.context = context;
        this.anyUntraced =
                runs.stream()
                        .flatMap(it -> it.dag().nodes(Node.Source.class))
                        .anyMatch(it -> !DatasetLabel.identified(it, it.uri()));
        for (PipelineRun by : runs) {
            by.ends().forEach(it -> add(by, it));
            for (String uri : by.taskDatasets(context, TaskNode.WRITES)) {
                by.flows().forEach(it -> add(uri, it.to()));
            }
        }
    }

    /** Adds the dataset of a source or sink, before any flow is examined. */
    void add(PipelineRun by, Node end) {
        String uri = by.allPartitions(context, end);
        if (DatasetLabel.identified(end, uri)) {
            add(DatasetOverlap.extent(end, uri, by.schemes(context)), by.dataset(context, end));
            if (SubjectScope.possible(by.contract(end))) {
                parts.computeIfAbsent(uri, _ -> new HashSet<>()).add(DatasetLabel.part(end));
            }
        }
    }

    /** Adds the name of a dataset, before any flow is examined. */
    void add(String uri, DatasetName name) {
        names.computeIfAbsent(uri, _ -> new HashSet<>()).add(name);
    }

    /** Returns the inputs of a flow, under all their names. */
    Set<DatasetName> read(PipelineRun by, DataFlow flow) {
        Set<DatasetName> all = new HashSet<>(flow.from());
        // Rows of files are traced by position, so other names matter only around tasks and
        // queries.
        if (anyUntraced) {
            List<String> uris = new ArrayList<>(by.taskDatasets(context, TaskNode.READS));
            boolean files = flow.from().stream().anyMatch(DatasetName::local);
            sources(by, flow, it -> files && DatasetLabel.identified(it, it.uri()))
                    .forEach(it -> uris.add(by.allPartitions(context, it)));
            for (String uri : uris) {
                all.addAll(
                        overlapping.computeIfAbsent(
                                uri,
                                _ ->
                                        matching(it ->
                                                DatasetOverlap.possible(
                                                        uri, it, by.schemes(context)))));
            }
        }
        return all;
    }

    /** Returns the tables of the flow's queries whose contracts say nothing about personal data. */
    Set<DatasetName> queried(PipelineRun by, DataFlow flow) {
        Set<DatasetName> all = new HashSet<>();
        for (Node.Source source :
                sources(by, flow, it -> it.options().containsKey("query")).toList()) {
            Contract contract = by.contract(source);
            if (!SubjectScope.possible(contract)
                    && !"none".equals(contract.labels().get("personal-data"))) {
                String uri = by.absolute(context, source);
                all.addAll(
                        queried.computeIfAbsent(
                                List.of(source, uri),
                                _ -> matching(it -> queries(by, source, uri, it))));
            }
        }
        return all;
    }

    private boolean queries(PipelineRun by, Node.Source source, String uri, String dataset) {
        return parts.getOrDefault(dataset, Set.of("")).stream()
                .anyMatch(it ->
                        DatasetOverlap.queries(source, uri, dataset, it, by.schemes(context)));
    }

    private Stream<Node.Source> sources(
            PipelineRun by, DataFlow flow, Predicate<Node.Source> wanted) {
        return by.sources()
                .filter(it -> wanted.test(it) && flow.from().contains(by.dataset(context, it)));
    }

    /** Returns the absolute URIs of datasets. */
    Set<String> uris(Set<DatasetName> datasets) {
        return names.entrySet().stream()
                .filter(it -> !Collections.disjoint(datasets, it.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the names of the datasets whose absolute URIs pass a test. */
    Set<DatasetName> matching(Predicate<String> uri) {
        return names.entrySet().stream()
                .filter(it -> uri.test(it.getKey()))
                .flatMap(it -> it.getValue().stream())
                .collect(Collectors.toSet());
    }
}
