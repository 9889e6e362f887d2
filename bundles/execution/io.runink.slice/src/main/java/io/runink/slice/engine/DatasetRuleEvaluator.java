package io.runink.slice.engine;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.slice.CheckState;
import io.runink.api.slice.PartAnswer;
import io.runink.slice.assembly.SliceContext;
import io.runink.slice.host.GrantedSpill;
import io.runink.slice.pipeline.QualityReport;
import io.runink.slice.plugin.MemoryBudget;
import io.runink.slice.validation.BoundRule;
import io.runink.slice.validation.DatasetRules;
import io.runink.slice.validation.RuleBinder;
import io.runink.spi.contract.SummedCheck;
import java.util.List;

/** Evaluates dataset rules on the combined state of all parts. */
final class DatasetRuleEvaluator {

    private DatasetRuleEvaluator() {}

    /** Reports the violations, warnings and reasons to hold the run; throws if a rule fails it. */
    static void judge(SliceContext context, List<PartAnswer> answers, QualityReport report) {
        MemoryBudget memory =
                new MemoryBudget(context.claim(), context.plugins(), new GrantedSpill(null, 0));
        RuleBinder binder = new RuleBinder(context.plugins(), memory, context.claim());
        for (String node : context.claim().slice().nodes()) {
            Contract contract = PartRounds.enforced(context.claim().dag(), node).orElse(null);
            if (contract == null) {
                continue;
            }
            List<Rule> whole =
                    contract.rules().stream()
                            .filter(it -> it.category() == RuleClass.DATASET)
                            .toList();
            List<BoundRule> bound = binder.bind(contract.withRules(whole));
            for (BoundRule rule : bound) {
                if (rule.check() instanceof SummedCheck check) {
                    answers.stream()
                            .flatMap(it -> it.states().stream())
                            .filter(it -> it.node().equals(node))
                            .filter(it -> it.rule().equals(rule.rule().id()))
                            .map(CheckState::state)
                            .forEach(check::add);
                }
            }
            new DatasetRules(context.claim().dag(), node, contract, bound, report).conclude();
            bound.forEach(it -> it.check().close());
        }
    }
}
