package io.runink.slice.deadletter;

import io.runink.api.contract.Action;
import io.runink.api.contract.Rule;
import io.runink.spi.contract.Check;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Describes a violated rule for reports.
 *
 * @param id the rule's ID
 * @param action the action taken on a violation
 * @param columns the columns that the rule reads
 * @param expected the description of a valid value
 * @param advice a function from the beginning of a value to a hint, which may be empty
 */
public record ViolatedRule(
        String id,
        Action action,
        List<String> columns,
        String expected,
        UnaryOperator<String> advice) {

    public ViolatedRule {
        columns = List.copyOf(columns);
    }

    public static ViolatedRule of(Rule rule, Check check) {
        return new ViolatedRule(
                rule.id(), rule.action(), rule.columns(), check.expected(), check::advice);
    }

    /** Describes a violation that is not a contract rule, such as an unreadable row. */
    public static ViolatedRule of(String rule, String column, String expected) {
        return new ViolatedRule(
                rule,
                Action.QUARANTINE,
                column.isEmpty() ? List.of() : List.of(column),
                expected,
                _ -> "");
    }

    /**
     * Returns the description of a valid value, followed by a hint if there is one.
     *
     * @param found the actual value, masked if necessary; empty if it is null
     */
    String expected(String found) {
        String more = advice.apply(found);
        return more.isEmpty() ? expected : expected + "; " + more;
    }

    /** Returns the column names for display. */
    String field() {
        return String.join("+", columns);
    }
}
