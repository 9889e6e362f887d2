package io.runink.registry.explain;

import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Dag;
import io.runink.service.registry.DagDescription.PerRunRule;
import io.runink.service.registry.NodeDescriptions;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** Finds multi-row rules downstream of an incremental source. They apply within each run only. */
final class PerRunRules {

    private PerRunRules() {}

    /**
     * Returns those rules of a DAG.
     *
     * @param reached the nodes that receive rows of an incremental source, each with that source
     */
    static List<PerRunRule> of(Dag dag, SortedMap<String, String> reached) {
        List<PerRunRule> scoped = new ArrayList<>();
        reached.forEach((node, source) -> {
            if (NodeDescriptions.enforced(dag, dag.node(node)).equals("here")) {
                String contract = NodeDescriptions.yields(dag.node(node));
                dag.contract(contract).rules().stream()
                        .filter(it -> it.category() != RuleClass.RECORD)
                        .map(it -> new PerRunRule(it.id(), contract, node, source))
                        .forEach(scoped::add);
            }
        });
        return scoped;
    }
}
