package io.runink.slice.pipeline;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Identifies the edges of a DAG by index. Two edges may be equal, since a node may route to another
 * under several conditions.
 *
 * @param all the edges, in DAG order
 */
public record EdgeIndex(List<Edge> all) {

    public static EdgeIndex of(Dag dag) {
        return new EdgeIndex(dag.edges());
    }

    public Edge at(int index) {
        return all.get(index);
    }

    /** Returns the indexes of a node's incoming edges, except rejection edges. */
    public List<Integer> into(String node) {
        return indexes(it -> it.to().equals(node) && it.kind() != Edge.Kind.REJECTIONS);
    }

    /** Returns the indexes of a node's outgoing edges, except rejection edges. */
    public List<Integer> outOf(String node) {
        return indexes(it -> it.from().equals(node) && it.kind() != Edge.Kind.REJECTIONS);
    }

    /** Returns the indexes of a node's outgoing rejection edges. */
    public List<Integer> rejectionsOf(String node) {
        return indexes(it -> it.from().equals(node) && it.kind() == Edge.Kind.REJECTIONS);
    }

    /** Returns the indexes of the matching edges. */
    public List<Integer> indexes(Predicate<Edge> wanted) {
        List<Integer> found = new ArrayList<>();
        for (int index = 0; index < all.size(); index++) {
            if (wanted.test(all.get(index))) {
                found.add(index);
            }
        }
        return found;
    }

    /** Returns the zero-based index of an edge among the inputs of its target node. */
    public int input(int index) {
        return into(at(index).to()).indexOf(index);
    }

    /** Returns the zero-based index of an edge among those between the same two nodes. */
    public int parallel(int index) {
        Edge edge = at(index);
        return indexes(it -> it.from().equals(edge.from()) && it.to().equals(edge.to()))
                .indexOf(index);
    }
}
