package io.runink.registry.explain;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A layered, left-to-right layout (Sugiyama's method). A node's layer is the longest path to it.
 * Layers are ordered by the barycenters of their neighbors, so that few edges cross. An edge has a
 * waypoint in each layer that it passes. The layout is deterministic.
 */
final class DagLayout {

    /** The number of ordering passes, in alternating directions. More did not change the result. */
    private static final int SWEEPS = 8;

    /**
     * A node or waypoint.
     *
     * @param layer from 0
     * @param row from 0, in half rows
     */
    record Position(int layer, int row) {}

    /** An edge and the waypoints between its ends, from left to right. */
    record Route(Edge edge, List<Position> waypoints) {}

    private static final class Vertex {
        final int layer;
        final List<Vertex> before = new ArrayList<>();
        final List<Vertex> after = new ArrayList<>();
        double order;
        int row;

        Vertex(int layer, double order) {
            this.layer = layer;
            this.order = order;
        }

        double barycentre(List<Vertex> neighbours) {
            return neighbours.isEmpty()
                    ? order
                    : neighbours.stream().mapToDouble(it -> it.order).average().orElse(order);
        }

        Position position() {
            return new Position(layer, row);
        }
    }

    private final Map<String, Vertex> nodes = new LinkedHashMap<>();
    private final Map<Edge, List<List<Vertex>>> routes = new LinkedHashMap<>();
    private final List<List<Vertex>> layers = new ArrayList<>();
    private final List<Edge> edges;
    private int rows;

    DagLayout(Dag dag) {
        this.edges = dag.edges().stream().filter(it -> it.kind() != Edge.Kind.REJECTIONS).toList();
        Map<String, List<String>> into = new HashMap<>();
        edges.forEach(it -> into.computeIfAbsent(it.to(), k -> new ArrayList<>()).add(it.from()));
        for (Node node : dag.nodes()) {
            if (!(node instanceof Node.Dlq)) {
                int layer = 0;
                for (String from : into.getOrDefault(node.name(), List.of())) {
                    layer = Math.max(layer, vertex(from).layer + 1);
                }
                nodes.put(node.name(), add(layer));
            }
        }
        edges.forEach(this::route);
        for (int sweep = 0; sweep < SWEEPS; sweep++) {
            sweep(sweep % 2 == 0);
        }
        centre();
    }

    private Vertex vertex(String node) {
        return Objects.requireNonNull(nodes.get(node), node);
    }

    private Vertex add(int layer) {
        while (layers.size() <= layer) {
            layers.add(new ArrayList<>());
        }
        Vertex vertex = new Vertex(layer, layers.get(layer).size());
        layers.get(layer).add(vertex);
        return vertex;
    }

    private void route(Edge edge) {
        Vertex from = vertex(edge.from());
        Vertex to = vertex(edge.to());
        List<Vertex> route = new ArrayList<>();
        for (int layer = from.layer + 1; layer < to.layer; layer++) {
            Vertex waypoint = add(layer);
            route.add(waypoint);
            from.after.add(waypoint);
            waypoint.before.add(from);
            from = waypoint;
        }
        from.after.add(to);
        to.before.add(from);
        routes.computeIfAbsent(edge, k -> new ArrayList<>()).add(route);
    }

    private void sweep(boolean forward) {
        for (int i = 0; i < layers.size(); i++) {
            List<Vertex> layer = layers.get(forward ? i : layers.size() - 1 - i);
            Map<Vertex, Double> target = new HashMap<>();
            layer.forEach(it -> target.put(it, it.barycentre(forward ? it.before : it.after)));
            layer.sort(Comparator.comparing(it -> Objects.requireNonNull(target.get(it))));
            for (int k = 0; k < layer.size(); k++) {
                layer.get(k).order = k;
            }
        }
    }

    /** Centers every layer on the tallest. */
    private void centre() {
        int tallest = layers.stream().mapToInt(List::size).max().orElse(0);
        for (List<Vertex> layer : layers) {
            int first = tallest - layer.size();
            for (int k = 0; k < layer.size(); k++) {
                layer.get(k).row = first + 2 * k;
            }
        }
        rows = 2 * tallest;
    }

    int layers() {
        return layers.size();
    }

    /** Height in half rows. */
    int rows() {
        return rows;
    }

    Position position(String node) {
        return vertex(node).position();
    }

    List<Route> routes() {
        List<Route> all = new ArrayList<>();
        Map<Edge, Integer> twins = new HashMap<>();
        for (Edge edge : edges) {
            int twin = twins.merge(edge, 1, Integer::sum) - 1;
            List<List<Vertex>> found = Objects.requireNonNull(routes.get(edge));
            all.add(new Route(edge, found.get(twin).stream().map(Vertex::position).toList()));
        }
        return all;
    }
}
