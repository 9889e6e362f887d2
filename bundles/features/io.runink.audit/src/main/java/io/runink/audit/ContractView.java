package io.runink.audit;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import java.util.ArrayList;
import java.util.List;

/**
 * A contract whose rows appear in the data: the source's contract, or one that a step decodes.
 *
 * @param path the columns that contain the rows, outermost first; empty for the source
 * @param contract the contract at that path
 */
record ContractView(List<String> path, Contract contract) {

    ContractView {
        path = List.copyOf(path);
    }

    /** Returns all views that are reachable from a source, outermost first. */
    static List<ContractView> of(Dag dag, Node.Source source) {
        List<ContractView> views = new ArrayList<>();
        views.add(new ContractView(List.of(), dag.contract(source.contract())));
        follow(dag, source.name(), source.contract(), List.of(), views);
        return views;
    }

    private static void follow(
            Dag dag, String node, String contract, List<String> path, List<ContractView> views) {
        for (Edge edge : dag.edges()) {
            if (!edge.from().equals(node)
                    || edge.kind() == Edge.Kind.REJECTIONS
                    || !(dag.node(edge.to()) instanceof Node.Step step)) {
                continue;
            }
            if (step.work() instanceof Node.Work.Decode decode) {
                List<String> inside = new ArrayList<>(path);
                inside.add(decode.column());
                views.add(new ContractView(inside, dag.contract(step.output())));
                follow(dag, step.name(), step.output(), inside, views);
            } else if (step.work() instanceof Node.Work.Validate
                    && step.output().equals(contract)) {
                follow(dag, step.name(), step.output(), path, views);
            }
        }
    }
}
