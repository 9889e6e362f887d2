package io.runink.slice.assembly;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.cel.CelException;
import io.runink.cel.CelExpression;
import io.runink.slice.pipeline.EdgeIndex;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the columns of an edge that can affect the result of a run. It depends only on the DAG, so
 * both ends of an edge agree. A node that may reject a row needs all columns, because the
 * dead-letter queue shows the whole row; so does any step that is not listed here.
 */
final class NeededColumns {

    private static final Pattern WORD = Pattern.compile("\\w+");

    private final Dag dag;
    private final EdgeIndex edges;
    private final Map<Edge, Set<String>> byEdge = new HashMap<>();

    NeededColumns(Dag dag) {
        this.dag = dag;
        this.edges = EdgeIndex.of(dag);
    }

    /** Returns the columns that the consumer of an edge, or any node after it, needs. */
    Set<String> of(Edge edge) {
        if (edge.kind() != Edge.Kind.ROWS
                || !(dag.node(edge.to()) instanceof Node.Step step)
                || !(step.work() instanceof Node.Work.Plug plug)
                || (edges.into(step.name()).size() > 1 && !plug.step().equals("join"))) {
            return all(edge.contract());
        }
        Set<String> needed = byEdge.get(edge);
        if (needed == null) {
            needed = input(step, plug, edge.contract());
            byEdge.put(edge, needed);
        }
        return needed;
    }

    private Set<String> input(Node.Step step, Node.Work.Plug plug, String contract) {
        Map<String, List<String>> parameters = plug.parameters();
        return switch (plug.step()) {
            case "select" -> output(step);
            case "filter" ->
                    with(output(step), parameters.getOrDefault("when", List.of()), contract);
            case "sort", "rename", "join" -> union(output(step), mentioned(parameters, contract));
            // Windows reject late rows.
            case "aggregate" ->
                    parameters.keySet().stream().anyMatch(it -> it.startsWith("window."))
                            ? all(contract)
                            : mentioned(parameters, contract);
            default -> all(contract);
        };
    }

    private Set<String> output(Node.Step step) {
        if (step.enforced()) {
            return all(step.output());
        }
        List<Edge> out = edges.outOf(step.name()).stream().map(edges::at).toList();
        Set<String> needed = new HashSet<>();
        out.forEach(edge -> needed.addAll(of(edge)));
        return with(
                needed,
                out.stream().map(Edge::when).filter(it -> !it.isEmpty()).toList(),
                step.output());
    }

    /** Adds the columns that conditions read, or all columns if one of them can fail. */
    private Set<String> with(Set<String> needed, List<String> conditions, String contract) {
        Map<String, DataType> types =
                dag.contract(contract).fields().stream()
                        .collect(Collectors.toMap(Field::name, Field::type));
        Set<String> more = new HashSet<>(needed);
        for (String text : conditions) {
            if (more.containsAll(types.keySet())) {
                break;
            }
            try {
                CelExpression condition = CelExpression.compile(text, types);
                more.addAll(condition.infallible() ? condition.columns() : types.keySet());
            } catch (CelException e) {
                // The slice that evaluates the condition reports it.
                return types.keySet();
            }
        }
        return more;
    }

    /**
     * Returns the columns whose names occur in a step's arguments, which includes all that it
     * reads. Names that an argument might quote or escape are always included.
     */
    private Set<String> mentioned(Map<String, List<String>> parameters, String contract) {
        String arguments = parameters.values().toString();
        return all(contract).stream()
                .filter(it -> arguments.contains(it) || !WORD.matcher(it).matches())
                .collect(Collectors.toSet());
    }

    private Set<String> all(String contract) {
        return dag.contract(contract).fields().stream()
                .map(Field::name)
                .collect(Collectors.toSet());
    }

    private static Set<String> union(Set<String> one, Set<String> other) {
        Set<String> both = new HashSet<>(one);
        both.addAll(other);
        return both;
    }
}
