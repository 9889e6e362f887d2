package io.runink.dataset;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.RemoteUri;
import io.runink.api.dag.TaskNode;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.plugin.IncrementalFlow;
import io.runink.api.run.Bindings;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.table.Tables;
import io.runink.dataset.DatasetWrite.Rewrite;
import io.runink.support.partition.Window;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The reads and writes of one run. Running agents and the import both use it. Not thread-safe. */
public final class RunUse {

    private final PipelineUse pipeline;
    private final Bindings bindings;
    private final DatasetRecords records;
    private final UnaryOperator<String> secrets;
    private final Map<String, StoredInput> inputs = new HashMap<>();
    private final Map<String, String> digests = new HashMap<>();
    private final Map<List<String>, Periods> named = new HashMap<>();
    private final Set<String> known = new HashSet<>();
    private final List<Content> contents = new ArrayList<>();

    /**
     * How completely a run has read its inputs.
     *
     * @param fromStart whether an incremental source has read all of its rows
     * @param deleting the sinks that follow deletes and have received their complete dataset
     * @param rejecting the nodes that have rejected rows
     */
    public record Extent(
            boolean replay,
            Predicate<String> fromStart,
            Set<String> deleting,
            Predicate<String> rejecting) {}

    /**
     * Describes a run.
     *
     * @param bindings supply its partition
     * @param records those from before the run
     * @param secrets returns the {@link Form.Mask#fingerprint} of a secret; empty if it is unknown
     */
    public RunUse(
            PipelineUse pipeline,
            Bindings bindings,
            DatasetRecords records,
            UnaryOperator<String> secrets) {
        this.pipeline = pipeline;
        this.bindings = bindings;
        this.records = records;
        this.secrets = secrets;
    }

    /** Returns the pipeline with the URIs that it uses, and with its placeholders. */
    public Dag dag() {
        return pipeline.dag();
    }

    /** Returns the new contents that its reads and writes have referred to since the last call. */
    public List<Content> takeContents() {
        List<Content> all = List.copyOf(contents);
        contents.clear();
        return all;
    }

    String digest(Content content) {
        String digest = content.digest();
        if (!records.has(digest) && known.add(digest)) {
            contents.add(content);
        }
        return digest;
    }

    /** Returns the datasets of its sources. */
    public List<DatasetUpdate.Read> reads() {
        return pipeline.dag()
                .nodes(Node.Source.class)
                .flatMap(source -> pipeline.dataset(source).map(it -> read(source, it)).stream())
                .toList();
    }

    private DatasetUpdate.Read read(Node.Source source, Dataset dataset) {
        String content =
                digests.computeIfAbsent(source.name(), _ -> digest(pipeline.declared(source)));
        String contract = dag().contract(source.contract()).id();
        return new DatasetUpdate.Read(
                dataset,
                new DatasetRecord.Reader(
                        dag().scenario(),
                        source.name(),
                        contract,
                        content,
                        source.changes().isEmpty() ? "" : content));
    }

    /** Returns what the records say about the rows that a source reads. */
    public StoredInput input(Node.Source source) {
        return inputs.computeIfAbsent(source.name(), _ -> lookUp(source, records));
    }

    /**
     * Adds what other runs have written to its inputs while it ran, because it may have read that.
     */
    public void include(DatasetRecords later) {
        if (records.unchangedIn(later)) {
            return;
        }
        for (Node.Source source : dag().nodes(Node.Source.class).toList()) {
            StoredInput both = input(source).plus(lookUp(source, later));
            if (!both.equals(inputs.put(source.name(), both))) {
                dag().nodes(Node.Sink.class).map(Node::name).forEach(digests::remove);
            }
        }
    }

    private StoredInput lookUp(Node.Source source, DatasetRecords known) {
        Dataset dataset = pipeline.origin(source).orElse(null);
        if (dataset == null) {
            return StoredInput.NONE;
        }
        if (dataset.part().equals(Dataset.QUERY)) {
            String server =
                    RemoteUri.parse(dataset.uri())
                            .map(RemoteUri::endpoint)
                            .orElseGet(() -> dataset.id().name().replace("#" + Dataset.QUERY, ""));
            List<DatasetRecord> tables =
                    known.below(server)
                            .filter(it -> queries(source, dataset, it.dataset()))
                            .toList();
            return StoredInput.of(dataset, Periods.ALL, known, tables);
        }
        String uri = Placeholders.uri(pipeline.dag().node(source.name()));
        return StoredInput.of(
                dataset, named(uri), known, known.readBy(source, dataset, pipeline.schemes()));
    }

    private boolean queries(Node.Source source, Dataset database, Dataset table) {
        return !table.part().equals(Dataset.QUERY)
                && DatasetOverlap.queries(
                        source, database.uri(), table.uri(), table.part(), pipeline.schemes());
    }

    /** Assumes that the rows of a source have been written again with another content. */
    public void assume(Node.Source source, Content written) {
        StoredInput now = input(source);
        inputs.put(
                source.name(),
                new StoredInput(written, now.certain(), now.declared(), now.datasets()));
    }

    /** Returns what a sink writes, given what its inputs contain. */
    public Content content(Node.Sink sink) {
        return pipeline.content(sink, this::input, secrets);
    }

    /** Returns the write of a sink; empty if it discards its rows. */
    public Optional<DatasetWrite> write(Node.Sink sink, Extent extent) {
        WriteEffect effect = WriteEffect.of(sink, pipeline.plugins());
        return pipeline.dataset(sink)
                .map(it ->
                        new DatasetWrite(
                                it,
                                digests.computeIfAbsent(sink.name(), _ -> digest(content(sink))),
                                periods(sink, effect.replaces()),
                                Tables.replacedPart(sink),
                                pipeline.dag().scenario(),
                                sink.name(),
                                inputs(pipeline.sources(sink).stream()),
                                rewrite(sink, effect, extent),
                                pipeline.schemes().of(it.uri()).is(DatasetKind.VERSIONED_TABLE)));
    }

    /**
     * Returns the write of a sink, given that of another partition with the same {@link #input}s
     * and extent. This is far cheaper than to derive its content again.
     */
    public DatasetWrite repeat(DatasetWrite other) {
        Node.Sink sink = (Node.Sink) dag().node(other.node());
        return new DatasetWrite(
                other.dataset(),
                other.content(),
                periods(sink, other.rewrite() == Rewrite.ALL),
                other.scope(),
                other.pipeline(),
                other.node(),
                other.inputs(),
                other.rewrite(),
                other.versioned());
    }

    /** Returns the write of a dead-letter queue; empty if it is not stored. */
    public Optional<DatasetWrite> write(Node.Dlq queue) {
        return pipeline.dataset(queue)
                .map(it ->
                        new DatasetWrite(
                                it,
                                digest(Content.REJECTED),
                                named(Placeholders.uri(queue)),
                                "",
                                pipeline.dag().scenario(),
                                queue.name(),
                                inputs(pipeline.dag().nodes(Node.Source.class)),
                                Rewrite.NONE));
    }

    private List<DatasetId> inputs(Stream<Node.Source> sources) {
        return sources.flatMap(it ->
                        TaskNode.of(it)
                                .map(task -> new TaskUse(this, task, List.of()).inputs())
                                .orElseGet(() -> input(it).datasets())
                                .stream())
                .distinct()
                .toList();
    }

    /** A sink replaces exactly what its condition or its URI names. */
    private Periods periods(Node.Sink sink, boolean replaces) {
        return replaces
                ? named(Tables.replacedPart(sink) + " " + sink.uri())
                : written(sink, sink.uri());
    }

    /** Returns the period of the finest placeholder in a string, or else all periods. */
    Periods named(String text) {
        return named.computeIfAbsent(
                PartitionKey.placeholders(text),
                placeholders ->
                        placeholders.stream()
                                .flatMap(it -> PartitionKey.parse(bindings.fill(it)).stream())
                                .min(Comparator.comparing(PartitionKey::unit))
                                .map(Periods::of)
                                .orElse(Periods.ALL));
    }

    /** Without placeholders, every partition writes the same rows. */
    Periods written(Node node, String uri) {
        Window window = Window.written(pipeline.dag(), node, uri);
        ZoneId zone = bindings.zone().isEmpty() ? ZoneOffset.UTC : ZoneId.of(bindings.zone());
        return PartitionKey.parse(bindings.partition())
                .filter(_ -> window.selects())
                .map(it -> Periods.of(window.of(it, zone)))
                .orElse(Periods.ALL);
    }

    private Rewrite rewrite(Node.Sink sink, WriteEffect effect, Extent extent) {
        if (effect.replaces()) {
            return Rewrite.ALL;
        }
        if (effect != WriteEffect.UPSERT || extent.replay() || !readsAll(sink, extent)) {
            return Rewrite.NONE;
        }
        boolean keepsRows =
                !List.of("merge").equals(sink.options().get("mode"))
                        || sink.options().containsKey("deleted")
                        || !extent.deleting().contains(sink.name())
                        || Stream.concat(Stream.of(sink), pipeline.upstream(sink).stream())
                                .map(Node::name)
                                .anyMatch(extent.rejecting());
        return keepsRows ? Rewrite.KEYS : Rewrite.ROWS;
    }

    private boolean readsAll(Node.Sink sink, Extent extent) {
        List<Node> sources = List.copyOf(pipeline.sources(sink));
        return IncrementalFlow.of(sources, List.of(), pipeline.plugins()).keySet().stream()
                .allMatch(extent.fromStart());
    }

    PipelineUse pipeline() {
        return pipeline;
    }

    DatasetRecords records() {
        return records;
    }
}
