package io.runink.slice.validation;

import io.runink.api.contract.Action;
import io.runink.api.contract.Budget;
import io.runink.api.contract.Rule;
import io.runink.api.error.Problem;
import io.runink.slice.error.SliceError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Enforces rule budgets, on the rows of one slice or on the totals of all parts. */
public final class RuleBudgets {

    private RuleBudgets() {}

    /**
     * Fails the run if a rule was violated more often than its budget allows.
     *
     * @param atEnd whether all rows were seen, in which case the minimum sample size is ignored
     */
    public static void check(String node, Rule rule, long violating, long seen, boolean atEnd) {
        Budget budget = rule.budget();
        if (budget == null || violating == 0) {
            return;
        }
        boolean sampled = atEnd || seen >= budget.minSample();
        double percent = 100.0 * violating / seen;
        if (violating > budget.maxRows() || (sampled && percent > budget.maxPercent())) {
            throw SliceError.BUDGET_SPENT.exception(
                    "rule '"
                            + rule.id()
                            + "' of node '"
                            + node
                            + "' is violated by '"
                            + violating
                            + "' of "
                            + seen
                            + " rows, expected at most "
                            + allowed(budget),
                    "correct the input, or the rule's budget in the contract");
        }
    }

    private static String allowed(Budget budget) {
        List<String> bounds = new ArrayList<>();
        if (budget.maxRows() < Long.MAX_VALUE) {
            bounds.add(budget.maxRows() + " rows");
        }
        if (budget.maxPercent() < 100) {
            bounds.add(budget.maxPercent() + " %");
        }
        return String.join(" and ", bounds);
    }

    /** Returns the warning for a rule whose action is to warn, or empty if no row violated it. */
    public static Optional<Problem> warning(String node, Rule rule, long violating) {
        return rule.action() != Action.WARN || violating == 0
                ? Optional.empty()
                : Optional.of(
                        SliceError.RULE_WARNED.problem(
                                "rule '"
                                        + rule.id()
                                        + "' of node '"
                                        + node
                                        + "' is violated by '"
                                        + violating
                                        + "' rows, which its action does not reject",
                                "check whether the input is correct"));
    }
}
