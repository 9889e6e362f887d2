package io.runink.evolution.flow;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import java.util.ArrayList;
import java.util.List;

/**
 * Determines the rules that hold after a join. An unmatched side leaves its columns null, which can
 * violate only {@code required} rules and conditions.
 */
final class JoinRules {

    private final Contract first;
    private final Contract second;
    private final String kind;

    JoinRules(List<Contract> inputs, List<String> kind) {
        this.first = inputs.getFirst();
        this.second = inputs.getLast();
        this.kind = kind.isEmpty() ? "inner" : kind.getFirst();
    }

    List<Rule> rules() {
        if (kind.equals("anti")) {
            return first.rules().stream().filter(it -> it.category() != RuleClass.DATASET).toList();
        }
        boolean full = kind.equals("full");
        List<Rule> rules = new ArrayList<>();
        for (Rule rule : first.rules()) {
            // A shared key can come from either side.
            boolean either =
                    Rules.columns(rule).stream().anyMatch(it -> second.field(it).isPresent());
            boolean both = second.rules().stream().anyMatch(it -> Rules.alike(it, rule));
            if (holds(rule, full && !both) && (!full || !either || both)) {
                rules.add(rule);
            }
        }
        for (Rule rule : second.rules()) {
            boolean hidden =
                    Rules.columns(rule).stream().anyMatch(it -> first.field(it).isPresent());
            if (!hidden && holds(rule, !kind.equals("inner"))) {
                rules.add(rule);
            }
        }
        return List.copyOf(rules);
    }

    private static boolean holds(Rule rule, boolean gaps) {
        return rule.category() == RuleClass.RECORD
                && (!gaps || (Rules.ofValues(rule) && !Rules.kind(rule, "required")));
    }
}
