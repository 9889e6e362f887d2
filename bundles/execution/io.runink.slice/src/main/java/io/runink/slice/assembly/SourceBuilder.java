package io.runink.slice.assembly;

import io.runink.api.contract.Contract;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.RuninkException;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FileFormats;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.RepairedColumn;
import io.runink.api.slice.Repairs;
import io.runink.api.slice.RowLookup;
import io.runink.api.slice.SourcePart;
import io.runink.slice.batch.RowSchema;
import io.runink.slice.batch.TextRows;
import io.runink.slice.change.ChangeSources;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.digest.DigestedFiles;
import io.runink.slice.erasure.OmittedLines;
import io.runink.slice.host.Grant;
import io.runink.slice.part.PartRows;
import io.runink.slice.part.SlicePart;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.Inlet;
import io.runink.slice.pipeline.QualityReport;
import io.runink.slice.pipeline.Stage;
import io.runink.slice.repair.LookedUpRows;
import io.runink.slice.repair.RecognizedRows;
import io.runink.slice.repair.RepairedRows;
import io.runink.slice.routing.NodeOutput;
import io.runink.slice.source.AllColumns;
import io.runink.slice.source.OverwrittenColumns;
import io.runink.slice.source.PreviewRows;
import io.runink.slice.source.RowInspector;
import io.runink.slice.source.SourceBatch;
import io.runink.slice.source.SourceFiles;
import io.runink.slice.source.SourceInlet;
import io.runink.slice.source.SourceNames;
import io.runink.slice.source.SourceOpener;
import io.runink.slice.source.SourceRows;
import io.runink.slice.source.ValueNormalizer;
import io.runink.slice.split.GroupedSources;
import io.runink.slice.split.SplitBatch;
import io.runink.slice.split.SplitInlet;
import io.runink.slice.step.Work.Form;
import io.runink.slice.task.TaskChannel;
import io.runink.slice.task.TaskSource;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.storage.StoredFiles;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds the inlet of a source from its files or remote URI, its connector, and the mapping of its
 * column names and values to the contract.
 *
 * @param inputs the list that collects the files of each source
 * @param group the sources that share a snapshot, which are built in reverse order
 */
record SourceBuilder(
        SliceContext context,
        EdgeBuilder edges,
        OutputBuilder outputs,
        QualityReport report,
        List<DigestedFiles> inputs,
        GroupedSources group) {

    /**
     * The mapping of a connector's rows to batches.
     *
     * @param columns the columns that the source's names are matched against
     * @param batch the factory of batches, given the rejector for malformed rows
     */
    private record Rows(SourceColumns columns, Function<Rejector, SourceBatch> batch) {}

    /** Builds the inlet of a source. */
    Inlet inlet(Node.Source node) throws IOException {
        Endpoint endpoint = context.grants().source(node.name());
        Optional<TaskNode> task =
                TaskNode.of(node).filter(_ -> DatasetUri.file(endpoint.uri()).isEmpty());
        if (task.isPresent()) {
            return task(task.get(), endpoint);
        }
        return RemoteUri.parse(endpoint.uri()).isPresent()
                ? remote(node, endpoint)
                : files(node, endpoint);
    }

    private Inlet task(TaskNode task, Endpoint endpoint) throws IOException {
        TaskChannel channel = context.task();
        if (channel == null) {
            throw new RuninkException(task.denied());
        }
        Node.Source node = task.source();
        Stage rejections = edges.rejections(node.name());
        Rows rows = rows(node, true, Optional.empty());
        Rejector malformed = outputs.malformed(contract(node), node.name(), rejections);
        inputs.add(new DigestedFiles(node.name(), Optional::empty));
        SourceOpener opener = opener(node, endpoint, rows.columns(), false);
        InputStream input =
                context.grants()
                        .shell(node.name())
                        .map(InputStream.class::cast)
                        .orElseGet(InputStream::nullInputStream);
        return new SplitInlet(
                edges.index(node.name()),
                endpoint.uri(),
                new TaskSource(
                                task,
                                opener.connector().service(),
                                opener.context(endpoint.uri(), input),
                                channel)
                        .replacing(opener),
                List.of(new SplitBatch(rows.batch().apply(malformed), malformed)),
                output(node, List.of(), rejections),
                context.allocator());
    }

    private Inlet files(Node.Source node, Endpoint endpoint) throws IOException {
        Stage rejections = edges.rejections(node.name());
        Rejector malformed = outputs.malformed(contract(node), node.name(), rejections);
        NodeOutput output = output(node, List.of(malformed), rejections);
        Optional<Repairs> repairs =
                context.grants().repairs(node.name()).or(() -> OmittedLines.of(node));
        SlicePart part = context.part();
        // A copy of a storage file must be masked as it would be when read on the node.
        Rows rows = rows(node, part != null && part.source().original() != null, repairs);
        SourceBatch batch = rows.batch().apply(malformed);
        Grant grant = context.grants().of(endpoint);
        Optional<SourceContext.Shell> shell = context.grants().shell(node.name());
        SourceFiles files =
                digested(
                        node,
                        some(node)
                                || shell.isPresent()
                                || part != null
                                || repairs.filter(it -> it.only() != null).isPresent(),
                        endpoint.role() == Endpoint.Role.INPUT
                                ? SourceFiles.one(
                                        endpoint.uri(),
                                        shell.isPresent() ? shell.get() : grant.input())
                                : SourceFiles.several(
                                        SliceContext.scheme(endpoint.uri()),
                                        grant.socket().descriptor()));
        return new SourceInlet(
                edges.index(node.name()),
                endpoint.bytes(),
                files,
                uri -> part == null ? SourceOpener.name(node, uri) : part.source().name(),
                opener(node, endpoint, rows.columns(), files.several()),
                part == null ? batch : new PartRows(part, batch),
                output,
                context.allocator());
    }

    /** Adds digests, unless only some rows are read: a digest requires the whole file. */
    private SourceFiles digested(Node.Source node, boolean some, SourceFiles files) {
        if (some) {
            return files;
        }
        DigestedFiles digested = new DigestedFiles(node.name(), files);
        inputs.add(digested);
        return digested;
    }

    private static boolean some(Node.Source node) {
        return node.options().containsKey(PreviewRows.LOOK)
                || PreviewRows.wanted(node.options()) < Long.MAX_VALUE;
    }

    private Inlet remote(Node.Source node, Endpoint endpoint) throws IOException {
        Stage rejections = edges.rejections(node.name());
        Optional<Repairs> repairs = context.grants().repairs(node.name());
        DigestedFiles input = new DigestedFiles(node.name(), Optional::empty);
        inputs.add(input);
        SourceOpener opener = opener(node, endpoint, SourceColumns.of(contract(node)), false);
        Connector connector = opener.connector().service();
        GroupedSources members = grouped(node) ? group : new GroupedSources();
        if (!node.changes().isEmpty()
                && !node.options().containsKey(PreviewRows.LOOK)
                && connector instanceof ChangeConnector log) {
            members.openWith(
                    new ChangeSources(context.claim(), log, outputs.spill(), report::hold)::group);
        } else if (!grouped(node)) {
            return remote(node, endpoint, rejections, repairs, it -> splits(connector, it, input));
        }
        return members.addFirst(
                edges.index(node.name()),
                connector,
                opener.context(endpoint.uri(), InputStream.nullInputStream()),
                opening -> remote(node, endpoint, rejections, repairs, opening));
    }

    private static Optional<SplitSource> splits(
            Connector connector, SourceContext source, DigestedFiles input) throws IOException {
        Optional<SplitSource> splits = connector.splits(source);
        if (splits.orElse(null) instanceof StoredFiles files) {
            input.skipped(files.unread());
        }
        return splits;
    }

    /** Only a group's slice consists of several sources and nothing else. */
    private boolean grouped(Node.Source node) {
        List<String> nodes = context.claim().slice().nodes();
        return node.options().containsKey(ConnectorDescriptor.GROUP)
                && nodes.size() > 1
                && context.dag().node(nodes.getLast()) instanceof Node.Source;
    }

    private Inlet remote(
            Node.Source node,
            Endpoint endpoint,
            Stage rejections,
            Optional<Repairs> repairs,
            SplitInlet.Opening opening)
            throws IOException {
        Rows rows = rows(node, true, repairs);
        // Previews, row limits and replays count rows, which requires a single batch.
        boolean one = some(node) || repairs.isPresent();
        SortedMap<String, List<String>> options = new TreeMap<>(node.options());
        repairs.map(Repairs::lookup).ifPresent(it -> options.keySet().removeAll(it.ignored()));
        Node.Source read =
                new Node.Source(node.name(), node.uri(), node.contract(), node.enforced(), options);
        List<SplitBatch> batches = new ArrayList<>();
        for (int i = 0; i < (one ? 1 : SplitInlet.batches()); i++) {
            Rejector malformed = outputs.malformed(contract(node), node.name(), rejections);
            batches.add(new SplitBatch(rows.batch().apply(malformed), malformed));
        }
        return new SplitInlet(
                edges.index(node.name()),
                endpoint.uri(),
                opener(read, endpoint, rows.columns(), false),
                opening,
                batches,
                output(node, List.of(), rejections),
                context.allocator());
    }

    private Contract contract(Node.Source node) {
        return context.dag().contract(node.contract());
    }

    private NodeOutput output(Node.Source node, List<Rejector> own, Stage rejections)
            throws IOException {
        return outputs.output(
                node.name(), contract(node), Form.TEXT, node.enforced(), own, rejections);
    }

    /**
     * Builds the row mapping of a source.
     *
     * @param shared whether several readers resolve columns concurrently
     * @param repairs the changes that a replay applies to the rows
     */
    private Rows rows(Node.Source node, boolean shared, Optional<Repairs> repairs)
            throws IOException {
        Contract contract = contract(node);
        int index = edges.index(node.name());
        if (node.options().containsKey(PreviewRows.LOOK)) {
            outputs.counters(node.name()).does(Counters.Rows.MAKES);
            AllColumns columns =
                    new AllColumns(
                            report::warn,
                            node.options().getOrDefault(PreviewRows.EXPECT, List.of()));
            return new Rows(
                    columns,
                    malformed ->
                            new PreviewRows(
                                    columns,
                                    new TextRows(RowSchema.text(contract)),
                                    malformed,
                                    index,
                                    node.options()));
        }
        boolean confidential = ColumnMarks.anyPersonal(contract, context.dag().contracts());
        SourceNames names =
                new SourceNames(
                        node.name(),
                        contract,
                        confidential,
                        OverwrittenColumns.of(context.dag(), node, contract),
                        report::warn);
        SlicePart part = context.part();
        if (part != null) {
            part.names(names);
        } else if (repairs.isEmpty() && severalFiles(node)) {
            names.ofSeveralFiles(
                    node.options().getOrDefault(OverwrittenColumns.OPTIONAL, List.of()));
        }
        RowInspector inspector = inspector(node);
        return new Rows(
                shared ? names.shared() : names,
                repaired(
                        node,
                        repairs,
                        malformed ->
                                new SourceRows(
                                                contract,
                                                new ValueNormalizer(
                                                        contract.fields(), node.options()),
                                                malformed,
                                                names,
                                                index,
                                                PreviewRows.wanted(node.options()),
                                                context.allocator())
                                        .inspectedBy(inspector)));
    }

    /** The number of remote files is not known yet. */
    private boolean severalFiles(Node.Source node) {
        Endpoint endpoint = context.grants().source(node.name());
        return RemoteUri.parse(endpoint.uri()).isPresent()
                ? FileFormats.of(endpoint.uri(), node.options()).isPresent()
                : endpoint.role() == Endpoint.Role.INPUTS;
    }

    private @Nullable RowInspector inspector(Node.Source node) throws IOException {
        Optional<RecognizedRows> rows =
                context.grants()
                        .knownRows(node.name())
                        .map(it -> new RecognizedRows(context.dag(), node, it));
        rows.ifPresent(it -> report.track(it::result));
        return rows.orElse(null);
    }

    /** Wraps a source's batches to apply the repairs of a replay, if any. */
    private Function<Rejector, SourceBatch> repaired(
            Node.Source node, Optional<Repairs> repairs, Function<Rejector, SourceRows> rows) {
        if (repairs.isEmpty()) {
            return rows::apply;
        }
        Contract contract = contract(node);
        Map<String, RepairedColumn> columns = RepairedColumn.of(context.dag(), contract);
        RowLookup lookup = repairs.get().lookup();
        return malformed -> {
            SourceBatch batch =
                    new RepairedRows(
                            node.name(), contract, rows.apply(malformed), repairs.get(), columns);
            return lookup == null
                    ? batch
                    : new LookedUpRows(node, contract, lookup, batch, report::warn);
        };
    }

    private SourceOpener opener(
            Node.Source node, Endpoint endpoint, SourceColumns columns, boolean several) {
        SlicePart part = context.part();
        SourcePart.Original original = part == null ? null : part.source().original();
        Node.Source read = part == null ? node : part.limit(node);
        return original == null
                ? context.opener(read, endpoint.uri(), columns, several)
                : context.opener(read, endpoint.uri(), columns, original);
    }
}
