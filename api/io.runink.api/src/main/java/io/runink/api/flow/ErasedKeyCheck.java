package io.runink.api.flow;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A column whose values a run compares with the keys of erased persons.
 *
 * @param node the source or step that produces the column
 * @param suppresses whether matching rows are omitted. They are only reported if they reach a held
 *     output, which would lose them when it is rewritten
 */
public record ErasedKeyCheck(Node node, Field column, boolean suppresses) {

    /**
     * Returns the checks of a pipeline. A value that was only copied is not checked again.
     *
     * @param keys returns the columns of a node that identify the erased persons
     * @param held whether a legal hold retains their rows in a sink
     */
    public static List<ErasedKeyCheck> of(
            ColumnLabels labels, Function<Node, List<Field>> keys, Predicate<Node> held) {
        ColumnFlow flow = labels.flow();

        Set<String> beforeHeld = before(flow, held);
        Set<String> beforeOthers = before(flow, held.negate());
        List<ErasedKeyCheck> checks = new ArrayList<>();
        // By node and column: whether the check of its values suppresses rows.
        Map<String, Map<String, Boolean>> checked = new HashMap<>();
        for (Node node : flow.nodes()) {
            // Rows that reach only held outputs are retained lawfully, and need no warning.
            if (beforeOthers.contains(node.name())) {
                Map<String, Boolean> own = copied(flow, node, checked);
                boolean suppresses = !beforeHeld.contains(node.name());
                for (Field column : compared(labels, keys, node)) {
                    Boolean before = own.get(column.name());
                    if (before == null || (suppresses && !before)) {
                        checks.add(new ErasedKeyCheck(node, column, suppresses));
                        own.put(column.name(), suppresses);
                    }
                }
                checked.put(node.name(), own);
            }
        }
        return checks;
    }

    /**
     * A masked value can equal the key of another person, as 43 does if it is generalized to 40.
     */
    private static List<Field> compared(
            ColumnLabels labels, Function<Node, List<Field>> keys, Node node) {
        Contract contract = labels.flow().output(node);
        return keys.apply(node).stream()
                .filter(_ -> !contract.inferred() || contract.referenced())
                .filter(it -> !masked(node, contract, labels.origins(node, it.name())))
                .toList();
    }

    /**
     * A mask that a source only claims does not count, because a label needs no approval. The
     * exception is a generalization, unless a declared contract reads a key with it.
     */
    private static boolean masked(Node node, Contract contract, List<ColumnOrigin> origins) {
        boolean declared = node instanceof Node.Source && !contract.referenced();
        List<AppliedMask> claimed =
                origins.stream()
                        .filter(it -> it.has(ColumnOrigin.Change.STORED))
                        .flatMap(it -> it.masks().stream().limit(1))
                        .filter(it -> declared || it.method() != Masking.GENERALIZE)
                        .toList();
        return origins.stream()
                .filter(it -> it.basis() != ColumnOrigin.Basis.ASSUMED)
                .anyMatch(it -> !claimed.containsAll(it.masks()));
    }

    private static Map<String, Boolean> copied(
            ColumnFlow flow, Node node, Map<String, Map<String, Boolean>> checked) {
        Map<String, Boolean> own = new HashMap<>();
        List<Node> inputs = flow.inputs(node);
        if (inputs.size() == 1) {
            Map<String, Boolean> before = checked.getOrDefault(inputs.getFirst().name(), Map.of());
            for (Field field : flow.output(node).fields()) {
                flow.copied(node, field.name())
                        .map(before::get)
                        .ifPresent(it -> own.put(field.name(), it));
            }
        }
        return own;
    }

    /** Returns the names of the nodes whose rows reach certain sinks. */
    private static Set<String> before(ColumnFlow flow, Predicate<Node> sinks) {
        Set<String> names = new HashSet<>();
        for (Node node : flow.nodes()) {
            if (node instanceof Node.Sink && sinks.test(node)) {
                flow.upstream(node).forEach(it -> names.add(it.name()));
            }
        }
        return names;
    }
}
