package io.runink.slice.assembly;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.Repairs;
import io.runink.api.table.SinkColumns;
import io.runink.api.table.Tables;
import io.runink.slice.deadletter.DlqStage;
import io.runink.slice.deadletter.SinkRejector;
import io.runink.slice.digest.DigestedFiles;
import io.runink.slice.error.Failures;
import io.runink.slice.host.Grant;
import io.runink.slice.host.GrantedSpill;
import io.runink.slice.host.GrantedStaging;
import io.runink.slice.host.Grants;
import io.runink.slice.part.SlicePart;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.Inlet;
import io.runink.slice.pipeline.NodeLock;
import io.runink.slice.pipeline.QualityReport;
import io.runink.slice.pipeline.SelfTime;
import io.runink.slice.pipeline.Stage;
import io.runink.slice.plugin.MemoryBudget;
import io.runink.slice.plugin.SlicePlugins.Provided;
import io.runink.slice.repair.MissingRowFilter;
import io.runink.slice.sink.CommitReview;
import io.runink.slice.sink.DiscardingSink;
import io.runink.slice.sink.FileSink;
import io.runink.slice.sink.ParallelSink;
import io.runink.slice.sink.PartitionedFileSink;
import io.runink.slice.sink.PartitionedRemoteSink;
import io.runink.slice.sink.PreparedSink;
import io.runink.slice.sink.RejectedKeys;
import io.runink.slice.sink.RemoteSink;
import io.runink.slice.sink.RemoteSinks;
import io.runink.slice.sink.Sink;
import io.runink.slice.sink.SinkOrigins;
import io.runink.slice.sink.SinkStage;
import io.runink.slice.sink.StagedOutput;
import io.runink.slice.split.GroupedSources;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SinkWriter;
import io.runink.spi.step.KeptRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the pipeline of a slice in reverse topological order, so that each node can be given its
 * downstream stages.
 */
public final class PipelineBuilder {

    private final SliceContext context;
    private final SelfTime time = new SelfTime();
    private final Map<String, Counters> counters = new LinkedHashMap<>();
    private final Map<String, Sink> sinks = new LinkedHashMap<>();
    private final List<Inlet> inlets = new ArrayList<>();
    private final QualityReport report = new QualityReport();
    private final List<DigestedFiles> inputs = new ArrayList<>();
    private final EdgeBuilder edges;
    private final OutputBuilder outputs;
    private final StepBuilder steps;
    private final SinkOrigins origins;
    private final RemoteSinks remotes;
    private final SinkColumns columns;
    private final Map<String, RejectedKeys.Keys> kept = new HashMap<>();

    private PipelineBuilder(SliceContext context) throws IOException {
        this.context = context;
        for (String name : context.claim().slice().nodes()) {
            counters.put(name, new Counters(name, time));
        }
        GrantedSpill spill = spill();
        MemoryBudget memory = new MemoryBudget(context.claim(), context.plugins(), spill);
        context.grants()
                .scratch()
                .filter(it -> !it.uri().isEmpty())
                .ifPresent(it -> spill.divide(Path.of(it.uri()), memory.scratchShares()));
        this.edges = new EdgeBuilder(context, counters.keySet());
        this.columns = new SinkColumns(context.dag());
        // Sinks register before any node is built, because its rejections depend on them.
        context.dag()
                .nodes(Node.Sink.class)
                .filter(it -> counters.containsKey(it.name()) && Tables.followsDeletes(it))
                .filter(it -> context.claim().complete().contains(it.name()))
                .forEach(it -> kept.put(it.name(), keys(it)));
        this.outputs = new OutputBuilder(context, edges, memory, counters, report);
        this.steps = new StepBuilder(context, edges, outputs, memory, inlets);
        this.origins = new SinkOrigins(context.grants().origins().orElse(null));
        this.remotes =
                new RemoteSinks(
                        remoteUris(),
                        counters.keySet(),
                        context.dag()
                                .nodes(Node.Source.class)
                                .anyMatch(
                                        it -> it.options().containsKey(ConnectorDescriptor.GROUP)));
    }

    private RejectedKeys.Keys keys(Node.Sink sink) {
        Contract contract = columns.contract(sink);
        return edges.keys()
                .add(
                        columns.key(sink).stream()
                                .flatMap(it -> contract.field(it).stream())
                                .toList(),
                        columns.rejectedKeys(sink));
    }

    /** Uses the claim's URI for this slice's sinks, and the scenario's URI for all others. */
    private Map<String, String> remoteUris() {
        Map<String, String> uris = new LinkedHashMap<>();
        context.dag().nodes(Node.Sink.class).forEach(it -> uris.put(it.name(), it.uri()));
        context.claim().endpoints().stream()
                .filter(it -> it.role() == Endpoint.Role.OUTPUT)
                .forEach(it -> uris.replace(it.to(), it.uri()));
        uris.values().removeIf(it -> RemoteUri.parse(it).isEmpty());
        return uris;
    }

    /** Builds the pipeline for a claim. */
    public static Pipeline build(SliceContext context) throws IOException {
        return new PipelineBuilder(context).build();
    }

    private Pipeline build() throws IOException {
        SourceBuilder sources =
                new SourceBuilder(context, edges, outputs, report, inputs, new GroupedSources());
        for (String name : context.claim().slice().nodes().reversed()) {
            NodeLock lock = new NodeLock(time);
            switch (context.dag().node(name)) {
                case Node.Sink sink -> edges.inputs(name, List.of(lock.guard(filtered(sink))));
                case Node.Dlq dlq -> edges.inputs(name, List.of(lock.guard(dlq(dlq))));
                case Node.Step step ->
                        edges.inputs(name, steps.inputs(step).stream().map(lock::guard).toList());
                case Node.Source source -> inlets.addFirst(sources.inlet(source));
            }
        }
        inlets.addAll(edges.inlets());
        return new Pipeline(
                inlets, counters, outputs.rejectors(), sinks, report, inputs, edges.totals());
    }

    private GrantedSpill spill() throws IOException {
        Grants grants = context.grants();
        Endpoint endpoint = grants.scratch().orElse(null);
        return endpoint == null
                ? new GrantedSpill(null, 0)
                : new GrantedSpill(grants.of(endpoint).scratch(), endpoint.bytes());
    }

    /** Limits a sink to the rows that it is missing, if a replay requires that. */
    private Stage filtered(Node.Sink node) throws IOException {
        Stage stage = linked(node);
        Repairs.Rows missing =
                context.grants().repairs(node.name()).map(Repairs::only).orElse(null);
        return missing == null
                ? stage
                : new MissingRowFilter(
                        missing,
                        context.dag().nodes().stream().map(Node::name).toList(),
                        stage,
                        outputs.counters(node.name()),
                        new KeptRows(context.allocator()));
    }

    private Stage linked(Node.Sink node) throws IOException {
        Stage stage = sink(node);
        String name = node.name();
        SlicePart part = context.part();
        if (part != null && sinks.get(name) instanceof ParallelSink parallel) {
            part.join(name, parallel);
        }
        outputs.changes().connect(node, sinks.get(name), outputs.spill());
        if (!(sinks.get(name) instanceof RemoteSink remote)) {
            return stage;
        }
        boolean incremental = !context.claim().complete().contains(name) || node.appends();

        if (part == null) {
            remote.reviewWith(new CommitReview(name, kept.get(name), incremental, report));
        }
        return remotes.add(remote, columns.contract(node), stage, edges.into(name).size());
    }

    private Stage sink(Node.Sink node) throws IOException {
        List<Edge> in = edges.into(node.name());
        if (in.stream().anyMatch(edge -> edge.kind() != Edge.Kind.ROWS)) {
            throw Failures.claim(
                    "sink '" + node.name() + "' receives rows that have not been validated");
        }
        Contract contract = context.dag().contract(in.getFirst().contract());
        SinkRejector refused = null;
        if (edges.rejects(node.name())) {
            Stage rejections = edges.rejections(node.name());
            refused =
                    new SinkRejector(
                            contract,
                            outputs.rejector(contract, node.name(), rejections),
                            rejections,
                            in.size());
        }
        return new SinkStage(
                open(node.name()),
                outputs.counters(node.name()),
                contract,
                context.allocator(),
                origins.of(context.dag().nodes().indexOf(node)),
                refused);
    }

    private Stage dlq(Node.Dlq node) throws IOException {
        Sink sink = node.uri() == null ? null : open(node.name());
        SlicePart part = context.part();
        if (part != null && sink instanceof ParallelSink parallel) {
            part.join(node.name(), parallel);
        }
        return new DlqStage(
                context.claim().run(),
                context.dag().nodes().stream().map(Node::name).toList(),
                part == null ? context.grants().files() : part.files(node.name()),
                sink,
                outputs.counters(node.name()),
                context.allocator());
    }

    private Sink open(String node) throws IOException {
        Endpoint endpoint = context.grants().endpointTo(Endpoint.Role.OUTPUT, node);
        // A run may override the scenario's destination and format.
        String uri = endpoint.uri();
        Provided<Connector> connector = context.plugins().connector(SliceContext.scheme(uri));
        if (RemoteUri.parse(uri).isPresent()) {
            SinkContext wanted =
                    context.sink(
                            connector,
                            node,
                            uri,
                            new GrantedStaging(context.grants().of(endpoint)));
            List<String> folders = folders(node, connector);
            return opened(
                    node,
                    folders.isEmpty()
                            ? remotes.open(node, connector.service(), wanted)
                            : new PartitionedRemoteSink(
                                    node, connector.service(), wanted, folders, report));
        }
        if (FileSink.discards(uri)
                && (!folders(node, connector).isEmpty()
                        || SliceContext.remote(connector.service())
                        || SinkOrigins.traced(context.dag().node(node)))) {
            return opened(node, new DiscardingSink(node, uri));
        }
        Grant grant = context.grants().of(endpoint);
        StagedOutput output = new StagedOutput(uri, grant.output());
        if (!folders(node, connector).isEmpty()) {
            return opened(
                    node,
                    new PartitionedFileSink(
                            node,
                            uri,
                            folders(node, connector),
                            bytes ->
                                    connector
                                            .service()
                                            .sink(context.sink(connector, node, uri, bytes)),
                            output,
                            grant));
        }
        SinkWriter writer = connector.service().sink(context.sink(connector, node, uri, output));
        return opened(node, new FileSink(node, uri, writer, output, grant));
    }

    /** Returns the columns whose values name a sink's partition directories; usually empty. */
    private List<String> folders(String node, Provided<Connector> connector) {
        return context.dag().node(node) instanceof Node.Sink sink
                ? PreparedSink.folders(connector.service(), sink.options())
                : List.of();
    }

    private Sink opened(String node, Sink sink) {
        sinks.put(node, sink);
        return sink;
    }
}
