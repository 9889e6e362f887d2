package io.runink.compile.lowering;

import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.compile.graph.Vertex;
import java.util.List;

/**
 * A DAG node and its incoming edges.
 *
 * @param vertex the scenario vertex that the node was lowered from
 */
public record LoweredNode(Node node, Vertex vertex, List<Edge> inflows) {
    public LoweredNode {
        inflows = List.copyOf(inflows);
    }
}
