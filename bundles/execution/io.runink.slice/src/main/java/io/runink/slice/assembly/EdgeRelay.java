package io.runink.slice.assembly;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.plan.Wire;
import io.runink.slice.pipeline.Stage;
import io.runink.spi.exchange.EdgeWriter;
import io.runink.spi.exchange.Exchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Helpers for the edges into and out of nodes that run in engine tasks. */
public final class EdgeRelay {

    private EdgeRelay() {}

    /**
     * Finds the edges that leave a set of nodes. Rejection edges that share a channel count once.
     *
     * @return the indexes of the edges in the DAG
     */
    public static List<Integer> leaving(Dag dag, Set<String> nodes) {
        List<Edge> edges = dag.edges();
        return IntStream.range(0, edges.size())
                .filter(it -> nodes.contains(edges.get(it).from()))
                .filter(it -> !nodes.contains(edges.get(it).to()))
                .filter(it -> Wire.lineOf(edges, it, nodes::contains) == it)
                .boxed()
                .toList();
    }

    /** Returns the stages that forward rows processed by tasks out of the slice, by edge index. */
    public static SortedMap<Integer, Stage> outputs(SliceContext context) throws IOException {
        Set<String> nodes = Set.copyOf(context.claim().slice().nodes());
        EdgeBuilder edges = new EdgeBuilder(context, nodes);
        SortedMap<Integer, Stage> outputs = new TreeMap<>();
        for (int place : leaving(context.dag(), nodes)) {
            outputs.put(place, edges.target(place));
        }
        return outputs;
    }

    /** Returns the serialized stream of an edge without rows. */
    public static byte[] empty(Dag dag, Edge edge, Exchange exchange, BufferAllocator allocator)
            throws IOException {
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        try (VectorSchemaRoot rows =
                        VectorSchemaRoot.create(EdgeBuilder.schema(dag, edge), allocator);
                EdgeWriter writer = exchange.writer(rows, stream)) {
            writer.end();
        }
        return stream.toByteArray();
    }
}
