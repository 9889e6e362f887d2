package io.runink.lineage;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.dag.TaskNode;
import io.runink.api.lineage.DatasetName;
import io.runink.lineage.Facets.InputColumn;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The datasets that a run reads, passes between nodes and writes, with their column lineage. Pure.
 *
 * @param run the run ID
 * @param uris the absolute URIs of sources and sinks, by node name
 */
record DagDatasets(
        String run, String herd, Dag dag, Map<String, String> uris, ColumnGraph columns) {

    String jobName(String node) {
        return dag.scenario() + "." + node;
    }

    /** Returns the external dataset that a node reads or writes; empty for a stand-in. */
    Optional<DatasetName> outside(Node node, String written) {
        String uri = uris.getOrDefault(node.name(), written);
        if (DatasetName.standIn(uri)) {
            return Optional.empty();
        }
        // A URI such as wait://wait only repeats the name of its task.
        if (TaskNode.of(node).filter(it -> uri.equals(it.name() + "://" + it.name())).isPresent()) {
            return Optional.empty();
        }
        Path file = DatasetUri.file(uri).map(DatasetUri::path).orElse(null);
        // If each run adds its own file to a directory, the dataset is the directory.
        return file != null && node.appends() && String.valueOf(file.getFileName()).startsWith(run)
                ? Optional.ofNullable(file.getParent()).map(DatasetName::of)
                : DatasetName.of(uri);
    }

    /** Whether a run replaces the existing contents of a dataset that it writes. */
    boolean replaced(Node node, DatasetName dataset) {
        boolean asked =
                node instanceof Node.Sink sink
                        && sink.options().getOrDefault("mode", List.of()).contains("replace");
        // By default, files are replaced and tables keep their rows.
        return asked || (dataset.type(dag.schemes()).equals("FILE") && !node.appends());
    }

    /** Returns the name of the in-memory dataset that flows along an edge. */
    DatasetName flow(Edge edge) {
        String job = jobName(edge.from());
        return new DatasetName(
                "inmemory://" + herd,
                edge.kind() == Edge.Kind.REJECTIONS ? job + ".rejections" : job);
    }

    /** Returns the source datasets whose rows reach a node, including as rejected rows. */
    List<DatasetName> sources(Node node) {
        Set<String> reaching = new HashSet<>(Set.of(node.name()));
        // Nodes are in topological order, so one reverse pass is sufficient.
        for (Node after : dag.nodes().reversed()) {
            if (reaching.contains(after.name())) {
                dag.edges().stream()
                        .filter(it -> it.to().equals(after.name()))
                        .forEach(it -> reaching.add(it.from()));
            }
        }
        return Stream.concat(
                        dag.nodes(Node.Source.class)
                                .filter(it -> reaching.contains(it.name()))
                                .flatMap(it -> outside(it, it.uri()).stream()),
                        declared(TaskNode.READS).stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the datasets that the run's task declares, unless their location is not known yet.
     */
    private List<DatasetName> declared(String option) {
        return TaskNode.executed(dag, uris).stream()
                .flatMap(it -> it.values(option).stream())
                .filter(it -> RemoteUri.parse(it).isPresent() || DatasetUri.file(it).isPresent())
                .flatMap(it -> DatasetName.of(it).stream())
                .toList();
    }

    /** Describes the inputs or outputs that the run's task declares, which nothing has verified. */
    List<Object> declared(String option, Facets facets) {
        List<Object> all = new ArrayList<>();
        for (DatasetName dataset : declared(option)) {
            Map<String, Object> about = new TreeMap<>();
            about.put("datasetType", facets.datasetType(dataset));
            about.put("tags", facets.unverified("declared"));
            if (option.equals(TaskNode.WRITES)) {
                about.put("lineage", facets.lineage(declared(TaskNode.READS)));
            }
            all.add(
                    Map.of(
                            "namespace",
                            dataset.namespace(),
                            "name",
                            dataset.name(),
                            "facets",
                            about));
        }
        return all;
    }

    /** Returns the inputs of each column that a node emits. */
    Map<String, List<InputColumn>> passedOn(Node node) {
        return switch (node) {
            case Node.Source source ->
                    columns(
                            columns.passed(columns.columns(source.contract())),
                            outside(source, source.uri()).stream().toList());
            case Node.Step step -> columns(columns.links(step), inputs(step.name()));
            case Node.Sink _, Node.Dlq _ -> Map.of();
        };
    }

    /** Returns the inputs of a sink's columns in terms of the preceding step. */
    Map<String, List<InputColumn>> ofStep(Node.Sink sink) {
        return columns(columns.passed(columns.columns(sink.contract())), inputs(sink.name()));
    }

    /** Returns the inputs of a sink's columns in terms of the DAG's sources. */
    Map<String, List<InputColumn>> ofSources(Node.Sink sink) {
        Map<String, Node.Source> sources = new LinkedHashMap<>();
        dag.nodes(Node.Source.class).forEach(source -> sources.put(source.name(), source));
        Map<String, List<InputColumn>> result = new TreeMap<>();
        columns.origins(sink)
                .forEach((column, origins) -> {
                    List<InputColumn> inputs = new ArrayList<>();
                    for (ColumnGraph.Origin it : origins) {
                        Node.Source source = sources.get(it.source());
                        if (source != null) {
                            outside(source, source.uri())
                                    .ifPresent(dataset ->
                                            inputs.add(
                                                    new InputColumn(
                                                            dataset,
                                                            it.field(),
                                                            it.identity(),
                                                            it.masked(),
                                                            it.how())));
                        }
                    }
                    result.put(column, inputs);
                });
        return result;
    }

    private static Map<String, List<InputColumn>> columns(
            List<ColumnGraph.Link> links, List<DatasetName> inputs) {
        Map<String, List<InputColumn>> result = new TreeMap<>();
        for (ColumnGraph.Link it : links) {
            List<InputColumn> column = result.computeIfAbsent(it.to(), to -> new ArrayList<>());
            for (int i = 0; i < inputs.size(); i++) {
                InputColumn from =
                        new InputColumn(
                                inputs.get(i), it.from(), it.identity(), it.masked(), it.how());
                if (it.comesBy(i) && !column.contains(from)) {
                    column.add(from);
                }
            }
        }
        return result;
    }

    /** Returns a node's input datasets in order. The list may contain duplicates. */
    private List<DatasetName> inputs(String node) {
        return dag.edges().stream()
                .filter(edge -> edge.to().equals(node))
                .filter(edge -> edge.kind() != Edge.Kind.REJECTIONS)
                .map(this::flow)
                .toList();
    }
}
