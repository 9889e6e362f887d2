package io.runink.dataset;

import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.RemoteUri;
import io.runink.api.dag.TaskNode;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Bindings;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.Schemes;
import io.runink.api.table.SinkColumns;
import io.runink.spi.connector.ColumnNames;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Names the datasets of a pipeline, and describes their contents. One instance serves all of its
 * partitions. Not thread-safe.
 */
public final class PipelineUse {

    private final String herd;
    private final Path workspace;
    private final Plugins plugins;
    private final Schemes schemes;
    private final boolean partitioned;

    /** Bound except for its partition, with the URIs that the scenario specifies. */
    private final Dag declared;

    private final Dag dag;
    private final ColumnLabels labels;
    private final SinkColumns sinks;
    private final Map<String, Optional<Dataset>> datasets = new HashMap<>();
    private final Map<String, Boolean> tables = new HashMap<>();
    private final Map<String, List<Content.Label>> protection = new HashMap<>();

    /**
     * Binds a pipeline.
     *
     * @param bindings of their partition, it only matters whether there is one
     */
    public PipelineUse(
            String herd, Dag compiled, Bindings bindings, Path workspace, Plugins plugins) {
        this.herd = herd;
        this.workspace = workspace;
        this.plugins = plugins;
        this.schemes = plugins.schemes().or(compiled.schemes());
        this.partitioned = !bindings.partition().isEmpty();
        Bindings open = bindings.partitioned("");
        this.declared = open.declared(compiled);
        this.dag = declared.at(open.replacements());
        this.labels = new ColumnLabels(ColumnFlow.of(declared, ColumnFlow.installed(plugins)));
        this.sinks = new SinkColumns(declared);
    }

    /** Returns the pipeline with the URIs that it uses, and with its placeholders. */
    public Dag dag() {
        return dag;
    }

    String herd() {
        return herd;
    }

    Plugins plugins() {
        return plugins;
    }

    Schemes schemes() {
        return schemes;
    }

    /** Returns the dataset of a node; empty for a step, a task, and for discarded rows. */
    public Optional<Dataset> dataset(Node node) {
        return datasets.computeIfAbsent(node.name(), it -> resolve(dag.node(it)));
    }

    /** Returns the dataset from which a source's rows come, even if a replay does not read it. */
    Optional<Dataset> origin(Node.Source source) {
        return dataset(source).or(() -> resolve(declared.node(source.name())));
    }

    private Optional<Dataset> resolve(Node node) {
        Map<String, List<String>> options =
                switch (node) {
                    case Node.Source it -> it.options();
                    case Node.Sink it -> it.options();
                    case Node.Dlq it -> it.options();
                    case Node.Step _ -> Map.of();
                };
        String uri = TaskNode.of(node).isPresent() ? "" : absolute(Placeholders.uri(node), options);
        return uri.isEmpty()
                ? Optional.empty()
                : Dataset.of(
                        herd,
                        DatasetOverlap.extent(node, uri, schemes),
                        DatasetOverlap.catalog(node, uri, schemes),
                        options.containsKey("query") ? Dataset.QUERY : DatasetLabel.part(node),
                        schemes);
    }

    /** Returns a dataset that a task declares or reports. */
    public Optional<Dataset> dataset(String uri) {
        return Dataset.of(herd, absolute(uri, Map.of()), schemes);
    }

    private String absolute(String given, Map<String, List<String>> options) {
        String uri = partitioned ? PartitionKey.pattern(given) : given;
        DatasetUri parsed = DatasetUri.parse(uri).filter(it -> !it.discards()).orElse(null);
        if (parsed == null) {
            return "";
        }
        // A connector may only write, or may have been removed.
        return plugins.descriptor(parsed.scheme(), "source")
                .or(() -> plugins.descriptor(parsed.scheme(), "sink"))
                .map(it -> it.remote() ? it.remote(uri, options) : Optional.<RemoteUri>empty())
                .orElseGet(() -> RemoteUri.parse(uri))
                .map(RemoteUri::toString)
                .orElseGet(() -> parsed.resolve(workspace).toString());
    }

    /** Returns the sources whose rows reach a node. */
    List<Node.Source> sources(Node node) {
        return upstream(node).stream()
                .filter(Node.Source.class::isInstance)
                .map(Node.Source.class::cast)
                .toList();
    }

    List<Node> upstream(Node node) {
        return labels.flow().upstream(declared.node(node.name()));
    }

    /** Returns what the contract of a source declares about its dataset. */
    public Content declared(Node.Source source) {
        return content(source, _ -> StoredInput.NONE, _ -> "");
    }

    /**
     * Returns what a sink writes, or what a source reads.
     *
     * @param secrets returns the {@link Form.Mask#fingerprint} of a secret; empty if it is unknown
     */
    Content content(
            Node node, Function<Node.Source, StoredInput> inputs, UnaryOperator<String> secrets) {
        Node own = declared.node(node.name());
        NodeColumns columns =
                new NodeColumns(
                        labels, inputs, secrets, it -> schemes.of(it.uri()).is(DatasetKind.FILES));
        return new Content(
                Content.Kind.LISTED,
                labels.flow().output(own).fields().stream()
                        .map(it -> columns.of(own, it, name(own, it)))
                        .toList(),
                protection.computeIfAbsent(own.name(), _ -> protection(own)),
                own instanceof Node.Sink sink ? previousNames(sink) : Map.of());
    }

    private Map<String, String> previousNames(Node.Sink sink) {
        Map<String, String> names = new HashMap<>();
        for (Field column : sinks.contract(sink).fields()) {
            if (column.was() != null && isTable(sink)) {
                names.put(ColumnNames.sourceName(column), column.was());
            }
        }
        return names;
    }

    /** Each column needs the result, and finding it searches the installed plugins. */
    private boolean isTable(Node.Sink sink) {
        return tables.computeIfAbsent(
                sink.name(),
                _ ->
                        dataset(sink)
                                .flatMap(it -> DatasetName.of(it.uri()))
                                .filter(it -> it.type(schemes).equals("TABLE"))
                                .isPresent());
    }

    private List<Content.Label> protection(Node node) {
        return dataset(node).stream()
                .flatMap(it ->
                        DatasetLabel.declaredBy(labels, Map.of(node.name(), it.uri()), schemes)
                                .stream())
                .map(Content.Label::of)
                .toList();
    }

    /** A table keeps the names that its columns have in the source, but a file does not. */
    private String name(Node node, Field column) {
        if (!(node instanceof Node.Sink sink)) {
            return ColumnNames.sourceName(column);
        }
        return sinks.contract(sink)
                .field(column.name())
                .filter(_ -> isTable(sink))
                .map(ColumnNames::sourceName)
                .orElse(column.name());
    }
}
