package io.runink.slice.assembly;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.engine.TaskAccess;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.SliceMessage.Committed;
import io.runink.api.slice.SliceMessage.Written;
import io.runink.api.table.SinkColumns;
import io.runink.slice.error.Failures;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.EdgeIndex;
import io.runink.slice.pipeline.QualityReport;
import io.runink.slice.pipeline.SelfTime;
import io.runink.slice.plugin.SlicePlugins.Provided;
import io.runink.slice.sink.CommitReview;
import io.runink.slice.sink.ParallelSink;
import io.runink.slice.sink.PartitionedRemoteSink;
import io.runink.slice.sink.PreparedSink;
import io.runink.slice.sink.RemoteSink;
import io.runink.slice.sink.Sink;
import io.runink.slice.sink.SinkOrigins;
import io.runink.slice.sink.SinkStage;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.StagingFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;

/** The node's side of the sinks that an engine's tasks write: it plans and commits their loads. */
public final class EngineSinks {

    private final SequencedMap<String, ParallelSink> sinks = new LinkedHashMap<>();
    private final Map<String, TaskAccess.SharedSink> shared = new HashMap<>();

    /**
     * Starts the loads of a slice's sinks, so that an unusable table fails before any task runs.
     */
    public void start(SliceContext context, QualityReport report) {
        for (String name : context.claim().slice().nodes()) {
            Node node = context.dag().node(name);
            if (node instanceof Node.Sink || node instanceof Node.Dlq) {
                String uri = context.grants().endpointTo(Endpoint.Role.OUTPUT, name).uri();
                try {
                    if (RemoteUri.parse(uri).isEmpty()) {
                        shared.put(name, new TaskAccess.SharedSink(uri, "", Map.of()));
                    } else if (node instanceof Node.Sink output) {
                        ParallelSink sink = start(context, output, uri, report);
                        sinks.put(name, sink);
                        shared.put(name, new TaskAccess.SharedSink(uri, sink.share(), Map.of()));
                    } else {
                        startQueue(context, name, uri);
                    }
                } catch (IOException e) {
                    throw Failures.remoteOutput(uri, e);
                }
            }
        }
    }

    private void startQueue(SliceContext context, String name, String uri) throws IOException {
        Provided<Connector> connector = context.plugins().connector(SliceContext.scheme(uri));
        RemoteSink queue =
                new RemoteSink(
                        name,
                        connector.service(),
                        context.sink(connector, name, uri, StagingFile.NONE));
        // It is committed first, so that it is visible whenever the outputs are.
        sinks.putFirst(name, queue);
        shared.put(name, new TaskAccess.SharedSink(uri, queue.share(), context.grants().files()));
    }

    private static ParallelSink start(
            SliceContext context, Node.Sink node, String uri, QualityReport report)
            throws IOException {
        String name = node.name();
        Dag dag = context.dag();
        Provided<Connector> connector = context.plugins().connector(SliceContext.scheme(uri));
        SinkContext target = context.sink(connector, name, uri, StagingFile.NONE);
        List<String> folders = PreparedSink.folders(connector.service(), node.options());
        if (!folders.isEmpty()) {
            return new PartitionedRemoteSink(name, connector.service(), target, folders, report);
        }
        RemoteSink sink = new RemoteSink(name, connector.service(), target);
        boolean incremental = !context.claim().complete().contains(name) || node.appends();
        sink.reviewWith(new CommitReview(name, null, incremental, report));
        sink.describe(new SinkColumns(dag).contract(node), List.of());
        Edge input = dag.edges().get(EdgeIndex.of(dag).into(name).getFirst());
        // A stage that ends without rows writes the empty batch.
        new SinkStage(
                        sink,
                        new Counters(name, new SelfTime()),
                        dag.contract(input.contract()),
                        context.allocator(),
                        new SinkOrigins(null).of(0),
                        null)
                .end();
        return sink;
    }

    /** Returns what tasks need to join the loads, by node. */
    public Map<String, TaskAccess.SharedSink> shared() {
        return shared;
    }

    /** Prepares each sink with the outputs of the valid task attempts, which are in row order. */
    public List<Written> prepare(List<Written> parts) throws IOException {
        List<Written> outputs = new ArrayList<>();
        for (Map.Entry<String, ParallelSink> sink : sinks.entrySet()) {
            List<Written> own =
                    parts.stream().filter(it -> it.node().equals(sink.getKey())).toList();
            sink.getValue()
                    .adopt(own.stream().map(it -> Objects.requireNonNull(it.prepared())).toList());
            outputs.add(sink.getValue().prepare(own.stream().mapToLong(Written::rows).sum()));
        }
        return outputs;
    }

    /** Commits all sinks, and returns their changes and warnings. */
    public Committed commit(long token) {
        sinks.values().forEach(it -> it.commit(token));
        return Sink.committed(sinks);
    }
}
