package io.runink.slice.validation;

import io.runink.api.contract.Action;
import io.runink.api.contract.Rule;
import io.runink.api.run.RunReport.RuleTime;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.deadletter.ViolatedRule;
import io.runink.slice.deadletter.Violation;
import io.runink.slice.error.SliceError;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.QualityReport;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * Applies the actions of violated rules at one node. If a row violates several rules, all
 * violations are reported and the most severe action wins: fail the run, then send the row to the
 * dead-letter queue, then drop it. A rule that exceeds its budget fails the run.
 */
public final class RuleActions {

    private final List<ViolatedRule> brokenRules;
    private final List<Rule> rules;
    private final long[] rowsViolating;
    private final long[] rowsReported;
    private final Counters counters;
    private final Rejector rejector;
    private final QualityReport report;
    private final FullyRejectedSources refusedSources = new FullyRejectedSources();
    private long rowsSeen;

    public RuleActions(
            List<BoundRule> rules, Counters counters, Rejector rejector, QualityReport report) {
        this.brokenRules = rules.stream().map(r -> ViolatedRule.of(r.rule(), r.check())).toList();
        this.rules = rules.stream().map(BoundRule::rule).toList();
        this.rowsViolating = new long[rules.size()];
        this.rowsReported = new long[rules.size()];
        this.counters = counters;
        this.rejector = rejector;
        this.report = report;
    }

    /**
     * Applies the actions to a batch.
     *
     * @param batch the batch as it arrived
     * @return true for each row to remove, or null if all rows pass
     */
    boolean @Nullable [] apply(VectorSchemaRoot batch, BatchViolations violations)
            throws IOException {
        rowsSeen += batch.getRowCount();
        boolean[] rejected;
        try {
            rejected = violations.size() == 0 ? null : applyRowByRow(batch, violations);
        } finally {
            // Report the violations even if a row fails the run.
            reportViolations();
        }
        refusedSources.pass(batch, rejected);
        for (int i = 0; i < rules.size(); i++) {
            checkBudget(i, false);
        }
        return rejected;
    }

    private void reportViolations() {
        for (int i = 0; i < rules.size(); i++) {
            if (rowsViolating[i] > rowsReported[i]) {
                String id = rules.get(i).id();
                report.violated(counters.node(), id, action(i), rowsViolating[i] - rowsReported[i]);
                rowsReported[i] = rowsViolating[i];
            }
        }
    }

    private boolean @Nullable [] applyRowByRow(VectorSchemaRoot batch, BatchViolations violations)
            throws IOException {
        violations.sort();
        boolean[] rejected = new boolean[batch.getRowCount()];
        boolean any = false;
        List<Violation> ofRow = new ArrayList<>();
        for (int from = 0; from < violations.size(); ) {
            int row = violations.row(from);
            Action mostSevere = Action.OBSERVE;
            ofRow.clear();
            int at = from;
            while (at < violations.size() && violations.row(at) == row) {
                int rule = violations.rule(at);
                int end = at + 1;
                while (end < violations.size()
                        && violations.row(end) == row
                        && violations.rule(end) == rule) {
                    end++;
                }
                rowsViolating[rule]++;
                ofRow.add(new Violation(brokenRules.get(rule), violations.elements(at, end)));
                mostSevere = moreSevere(mostSevere, action(rule));
                at = end;
            }
            act(mostSevere, batch, row, ofRow);
            rejected[row] = mostSevere.rejects();
            if (rejected[row]) {
                refusedSources.refuse(batch, row, ofRow);
            }
            any |= rejected[row];
            from = at;
        }
        return any ? rejected : null;
    }

    private Action action(int rule) {
        return rules.get(rule).action();
    }

    private static Action moreSevere(Action one, Action other) {
        return severity(one) >= severity(other) ? one : other;
    }

    private static int severity(Action action) {
        return switch (action) {
            case OBSERVE -> 0;
            case WARN -> 1;
            case DROP -> 2;
            case QUARANTINE -> 3;
            case FAIL_RUN, HOLD_PUBLISH -> 4;
        };
    }

    private void act(Action mostSevere, VectorSchemaRoot batch, int row, List<Violation> ofRow)
            throws IOException {
        switch (mostSevere) {
            case OBSERVE, WARN -> {}
            case DROP -> counters.filtered(batch, row);
            case QUARANTINE -> {
                rejector.reject(batch, row, ofRow);
                if (rejector.full()) {
                    rejector.flush();
                }
            }
            case FAIL_RUN, HOLD_PUBLISH ->
                    throw SliceError.RULE_FAILED_RUN.exception(
                            "rule '"
                                    + ofRow.stream()
                                            .map(Violation::rule)
                                            .filter(it -> it.action() == mostSevere)
                                            .findFirst()
                                            .orElseThrow()
                                            .id()
                                    + "' of node '"
                                    + counters.node()
                                    + "' is violated by the row at line "
                                    + StepRows.lines(batch).get(row)
                                    + ", and its action is to fail the run",
                            "correct the input, or the rule's action in the contract");
        }
    }

    private void checkBudget(int rule, boolean atEnd) {
        RuleBudgets.check(counters.node(), rules.get(rule), rowsViolating[rule], rowsSeen, atEnd);
    }

    /**
     * Performs the final budget check, and reports warnings and statistics.
     *
     * @param nanos the evaluation time of each rule, or 0 if it was not measured
     */
    void end(IntToLongFunction nanos) {
        report.refused(refusedSources.lost(counters.node()));
        report.seen(counters.node(), rowsSeen);
        for (int i = 0; i < rules.size(); i++) {
            long elapsed = nanos.applyAsLong(i);
            if (elapsed > 0) {
                report.timed(new RuleTime(counters.node(), rules.get(i).id(), rowsSeen, elapsed));
            }
            checkBudget(i, true);
            RuleBudgets.warning(counters.node(), rules.get(i), rowsViolating[i])
                    .ifPresent(report::warn);
        }
    }
}
