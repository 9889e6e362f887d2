package io.runink.lineage;

import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.flow.ColumnLink;
import io.runink.api.plugin.StepDescriptor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Describes the {@link ColumnFlow} of a DAG for lineage events. Pure. */
final class ColumnGraph {

    /**
     * An edge of column lineage.
     *
     * @param to the output column
     * @param from the input column
     * @param input the zero-based index of the input, or {@link #EVERY} for all inputs
     * @param identity whether the value is passed through unchanged
     * @param masked whether the value is masked
     * @param how a human-readable description
     */
    record Link(String to, String from, int input, boolean identity, boolean masked, String how) {

        static final int EVERY = -1;

        Link(String to, String from, boolean identity, boolean masked, String how) {
            this(to, from, EVERY, identity, masked, how);
        }

        boolean comesBy(int index) {
            return input == EVERY || input == index;
        }
    }

    /**
     * The origin of a column.
     *
     * @param source the source node
     * @param field the source's column
     */
    record Origin(String source, String field, boolean identity, boolean masked, String how) {}

    private final Dag dag;

    /** The origins by node and column, which are computed once for all sinks. */
    private final Map<String, Map<String, List<Origin>>> byNode = new LinkedHashMap<>();

    private final ColumnFlow flow;

    /**
     * Creates the graph for a DAG.
     *
     * @param steps the lookup of plugin step descriptors by name
     */
    ColumnGraph(Dag dag, Function<String, Optional<StepDescriptor>> steps) {
        this.dag = dag;
        this.flow = ColumnFlow.of(dag, steps);
    }

    /** Returns the column edges of one step. */
    synchronized List<Link> links(Node.Step step) {
        List<Link> links = new ArrayList<>();
        for (String to : columns(step.output())) {
            for (ColumnLink it : flow.links(step, to)) {
                // Lineage shows where values are taken from, and an equal key supplies none.
                if (it.kind() != ColumnLink.Kind.EQUATED) {
                    links.add(
                            new Link(
                                    to,
                                    it.from(),
                                    it.input(),
                                    it.kind() == ColumnLink.Kind.IDENTITY,
                                    it.kind() == ColumnLink.Kind.MASKED,
                                    describe(step, it)));
                }
            }
        }
        return links;
    }

    private static String describe(Node.Step step, ColumnLink link) {
        if (link.copies()) {
            return link.kind() == ColumnLink.Kind.MASKED ? "masked" : "passed on";
        }
        return switch (step.work()) {
            case Node.Work.Call call -> "by " + call.method();
            case Node.Work.Plug plug ->
                    "by " + plug.step() + (link.detail().isEmpty() ? "" : ": " + link.detail());
            default -> "read from its JSON";
        };
    }

    /** Returns identity edges, for nodes that read, write or forward columns unchanged. */
    List<Link> passed(List<String> columns) {
        return columns.stream().map(ColumnGraph::passed).toList();
    }

    private static Link passed(String column) {
        return new Link(column, column, true, false, "passed on");
    }

    List<String> columns(String contract) {
        return dag.contract(contract).fields().stream().map(Field::name).toList();
    }

    /** Returns the source columns for each column that a node emits or writes. */
    synchronized Map<String, List<Origin>> origins(Node wanted) {
        for (Node node : dag.nodes().subList(byNode.size(), dag.nodes().size())) {
            Map<String, List<Origin>> columns = new TreeMap<>();
            switch (node) {
                case Node.Source source ->
                        columns(source.contract())
                                .forEach(it ->
                                        columns.put(
                                                it,
                                                List.of(
                                                        new Origin(
                                                                source.name(),
                                                                it,
                                                                true,
                                                                false,
                                                                "passed on"))));
                case Node.Step step -> follow(links(step), upstream(node), columns);
                case Node.Sink sink ->
                        follow(passed(columns(sink.contract())), upstream(node), columns);
                case Node.Dlq _ -> {
                    // Rejected rows do not conform to any contract.
                }
            }
            byNode.put(node.name(), columns);
        }
        return byNode.getOrDefault(wanted.name(), Map.of());
    }

    private List<Map<String, List<Origin>>> upstream(Node node) {
        return dag.edges().stream()
                .filter(edge -> edge.to().equals(node.name()))
                .filter(edge -> edge.kind() != Edge.Kind.REJECTIONS)
                .map(edge -> byNode.getOrDefault(edge.from(), Map.of()))
                .toList();
    }

    private static void follow(
            List<Link> links,
            List<Map<String, List<Origin>>> upstream,
            Map<String, List<Origin>> columns) {
        for (Link link : links) {
            List<Origin> known = columns.computeIfAbsent(link.to(), to -> new ArrayList<>());
            for (int i = 0; i < upstream.size(); i++) {
                if (link.comesBy(i)) {
                    upstream.get(i)
                            .getOrDefault(link.from(), List.of())
                            .forEach(origin -> add(known, joined(origin, link)));
                }
            }
        }
    }

    private static Origin joined(Origin origin, Link link) {
        boolean identity = origin.identity() && link.identity();
        String how = link.identity() ? origin.how() : link.how();
        boolean masked = origin.masked() || link.masked();
        return new Origin(origin.source(), origin.field(), identity, masked, how);
    }

    /** Adds an origin. A column with several paths is masked only if all of them mask it. */
    private static void add(List<Origin> known, Origin origin) {
        for (int i = 0; i < known.size(); i++) {
            Origin other = known.get(i);
            if (other.source().equals(origin.source()) && other.field().equals(origin.field())) {
                known.set(
                        i,
                        new Origin(
                                origin.source(),
                                origin.field(),
                                other.identity() && origin.identity(),
                                other.masked() && origin.masked(),
                                other.how()));
                return;
            }
        }
        known.add(origin);
    }
}
