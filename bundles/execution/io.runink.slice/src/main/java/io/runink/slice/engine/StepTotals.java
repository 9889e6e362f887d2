package io.runink.slice.engine;

import io.runink.api.run.RowBalance;
import io.runink.api.run.RowBalance.NodeTotals;
import io.runink.api.run.RowBalance.Total;
import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.SliceMessage.Figures;
import io.runink.api.slice.SliceMessage.Prepared;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reconciles the totals of a node that runs in two stages: first its step, then its rules. No DAG
 * edge connects the two, so rows between them are counted on the node's first input edge. This
 * class checks that the two counts agree, and then removes them.
 *
 * @param node the node's name
 * @param edges the node's incoming edges
 */
record StepTotals(String node, List<Integer> edges) {

    /** Fails if rows were lost or duplicated between the step and its rules. */
    void agree(List<PartAnswer> step, List<PartAnswer> rules) throws IOException {
        Total left = sum(step, RowBalance.Part::left);
        Total arrived = sum(rules, RowBalance.Part::arrived);
        if (!left.agrees(arrived)) {
            throw new IOException(
                    "the "
                            + left.rows()
                            + " rows that step '"
                            + node
                            + "' emitted do not match the "
                            + arrived.rows()
                            + " rows that the next stage received");
        }
    }

    private Total sum(
            List<PartAnswer> answers, Function<RowBalance.Part, SortedMap<Integer, Total>> of) {
        return answers.stream()
                .map(it -> of.apply(prepared(it).totals()))
                .map(it -> it.getOrDefault(edges.getFirst(), Total.NONE))
                .reduce(Total.NONE, Total::plus);
    }

    private static Prepared prepared(PartAnswer answer) {
        if (answer.prepared() instanceof Prepared prepared) {
            return prepared;
        }
        throw new IllegalStateException("the part is not prepared");
    }

    /** Returns the results of the step's tasks, without the count of rows sent to its rules. */
    List<PartAnswer> ofStep(List<PartAnswer> answers) {
        return answers.stream()
                .map(it -> {
                    Prepared said = prepared(it);
                    RowBalance.Part totals = said.totals();
                    SortedMap<Integer, Total> left = new TreeMap<>(totals.left());
                    left.remove(edges.getFirst());
                    return with(
                            it,
                            said.nodes(),
                            new RowBalance.Part(totals.nodes(), left, totals.arrived()));
                })
                .toList();
    }

    /** Returns the results of the next stage, without the count of rows received from the step. */
    List<PartAnswer> ofRules(List<PartAnswer> answers) {
        return answers.stream()
                .map(it -> {
                    Prepared said = prepared(it);
                    RowBalance.Part totals = said.totals();
                    SortedMap<Integer, Total> arrived = new TreeMap<>(totals.arrived());
                    arrived.keySet().removeAll(edges);
                    return with(
                            it,
                            said.nodes().stream().map(this::withoutInput).toList(),
                            new RowBalance.Part(
                                    totals.nodes().stream().map(this::withoutInput).toList(),
                                    totals.left(),
                                    arrived));
                })
                .toList();
    }

    private Figures withoutInput(Figures of) {
        return of.node().equals(node)
                ? new Figures(node, 0, of.rowsOut(), of.rejected(), of.filtered(), 0, 0, of.nanos())
                : of;
    }

    private NodeTotals withoutInput(NodeTotals of) {
        return of.node().equals(node)
                ? new NodeTotals(
                        node, of.keeps(), Total.NONE, of.out(), of.rejected(), of.filtered())
                : of;
    }

    private static PartAnswer with(PartAnswer answer, List<Figures> nodes, RowBalance.Part totals) {
        Prepared said = prepared(answer);
        return new PartAnswer(
                answer.problems(),
                answer.broken(),
                new Prepared(
                        nodes,
                        said.outputs(),
                        said.byRule(),
                        said.rules(),
                        said.holds(),
                        said.warnings(),
                        said.ruleTimes(),
                        said.refused(),
                        said.bookmarks(),
                        said.inputs(),
                        totals),
                answer.edges(),
                answer.keys(),
                answer.digest(),
                answer.first(),
                answer.next(),
                answer.states(),
                answer.seen(),
                answer.raw());
    }
}
