package io.runink.quarantine.replay;

import io.runink.api.contract.Field;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.flow.ColumnLink;
import io.runink.api.slice.RepairedColumn;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Determines which columns of a node certainly have the unchanged values of a source's columns.
 * Results map the name at the node to the source's column.
 */
final class ColumnTrace {

    private final RowFlow flow;
    private final ColumnFlow columns;
    private final Node.Source source;
    private final Set<String> reached;
    private final Map<String, Map<String, RepairedColumn>> outputs = new HashMap<>();

    ColumnTrace(RowFlow flow, Node.Source source) {
        this.flow = flow;
        this.columns = ColumnFlow.of(flow.dag(), flow::descriptor);
        this.source = source;
        this.reached = flow.reached(List.of(source.name()), _ -> true);
    }

    /** Returns the columns of the rows that a node receives from the source. */
    Map<String, RepairedColumn> input(String node) {
        List<Edge> edges = flow.into(node);
        // Other steps with several inputs pass the rows of each, as a union does.
        boolean joins = edges.stream().anyMatch(it -> flow.pass(it) == RowFlow.Pass.LOOKUP);
        return edges.stream()
                .limit(joins ? 1 : edges.size())
                .filter(it -> reached.contains(it.from()))
                .map(it -> output(it.from()))
                .reduce(ColumnTrace::common)
                .orElse(Map.of());
    }

    /** Returns the columns of the rows that a node emits. */
    Map<String, RepairedColumn> output(String node) {
        Map<String, RepairedColumn> known = outputs.get(node);
        if (known == null) {
            known =
                    switch (flow.dag().node(node)) {
                        case Node.Step step -> output(step);
                        case Node.Source _ -> columns(source.contract(), "");
                        default -> input(node);
                    };
            outputs.put(node, known);
        }
        return known;
    }

    static Map<String, RepairedColumn> common(
            Map<String, RepairedColumn> one, Map<String, RepairedColumn> other) {
        Map<String, RepairedColumn> both = new TreeMap<>(one);
        both.entrySet().retainAll(other.entrySet());
        return both;
    }

    /** Returns a contract's columns, as members of a JSON column unless that is empty. */
    private Map<String, RepairedColumn> columns(String contract, String json) {
        Map<String, RepairedColumn> all = new TreeMap<>();
        for (Field it : flow.dag().contract(contract).fields()) {
            all.put(
                    it.name(),
                    json.isEmpty()
                            ? new RepairedColumn(it.name(), "", it.type())
                            : new RepairedColumn(json, it.name(), it.type()));
        }
        return all;
    }

    private Map<String, RepairedColumn> output(Node.Step step) {
        Map<String, RepairedColumn> input = input(step.name());
        if (step.work() instanceof Node.Work.Decode decode) {
            RepairedColumn json = input.get(decode.column());
            return json == null || !json.member().isEmpty()
                    ? Map.of()
                    : columns(step.output(), json.column());
        }
        Map<String, RepairedColumn> output = new TreeMap<>();
        for (Field field : flow.dag().contract(step.output()).fields()) {
            copied(step, field.name())
                    .map(input::get)
                    .ifPresent(it -> output.put(field.name(), it));
        }
        return output;
    }

    /** Returns the input column whose values an output column has. */
    private Optional<String> copied(Node.Step step, String column) {
        if (flow.rowWise().contains(step.name())) {
            return columns.links(step, column).stream()
                    .filter(ColumnLink::copies)
                    .map(ColumnLink::from)
                    .findFirst();
        }
        return columns.copied(step, column).filter(_ -> columns.mask(step, column).isEmpty());
    }
}
