package io.runink.audit;

import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Compares the rejected rows with the labels, which specify the rows that should be rejected. */
final class LabelCheck {

    /** Maximum number of rows reported per kind of finding. Further rows are only counted. */
    static final int ROWS_SHOWN = 20;

    private final String golden;
    private final Map<AuditError, Long> seen = new EnumMap<>(AuditError.class);
    private final List<Problem> problems = new ArrayList<>();

    private LabelCheck(String golden) {
        this.golden = golden;
    }

    static List<Problem> findings(String golden, ViolationIndex labels, ViolationIndex rejected) {
        LabelCheck comparison = new LabelCheck(golden);
        ViolationIndex.Cursor expected = labels.cursor();
        ViolationIndex.Cursor actual = rejected.cursor();
        while (expected.line() < Long.MAX_VALUE || actual.line() < Long.MAX_VALUE) {
            if (expected.line() < actual.line()) {
                comparison.accepted(expected.take());
            } else if (actual.line() < expected.line()) {
                comparison.unlabelled(actual.take());
            } else {
                comparison.both(expected.take(), actual.take());
            }
        }
        comparison.rest();
        return comparison.problems;
    }

    private void accepted(ViolationIndex.Line label) {
        add(
                AuditError.ROW_ACCEPTED,
                label.line(),
                "the row is labeled " + quoted(label.rules()) + " but no rule rejected it",
                "check whether a step changes the value before the rule, or regenerate the data"
                        + " if the contract has changed");
    }

    private void unlabelled(ViolationIndex.Line rejection) {
        if (rejection.rules().stream().allMatch(rule -> rule.startsWith("row."))) {
            // An unreadable row is a problem of the data, not of the scenario or contract.
            return;
        }
        add(
                AuditError.ROW_REJECTED,
                rejection.line(),
                "the row has no label but was rejected by " + quoted(rejection.rules()),
                "check whether a step emits values that its output contract forbids, or"
                        + " regenerate the data if the contract has changed");
    }

    private void both(ViolationIndex.Line label, ViolationIndex.Line rejection) {
        if (!label.rules().equals(rejection.rules())) {
            add(
                    AuditError.ROW_OTHER_RULE,
                    label.line(),
                    "the row is labeled "
                            + quoted(label.rules())
                            + " but was rejected by "
                            + quoted(rejection.rules()),
                    "check whether a step changes the value before the rule, or regenerate the"
                            + " data if the contract has changed");
        }
    }

    private void add(AuditError kind, long line, String message, String remedy) {
        if (seen.merge(kind, 1L, Long::sum) <= ROWS_SHOWN) {
            int number = (int) Math.min(line, Integer.MAX_VALUE);
            problems.add(kind.at(new Location(golden, number, 0), message, remedy));
        }
    }

    private void rest() {
        seen.forEach((kind, count) -> {
            if (count > ROWS_SHOWN) {
                problems.add(
                        kind.at(
                                Location.of(golden),
                                (count - ROWS_SHOWN) + " more rows have the same problem",
                                "fix the rows above first"));
            }
        });
    }

    private static String quoted(List<String> rules) {
        return "'" + String.join("', '", rules) + "'";
    }
}
