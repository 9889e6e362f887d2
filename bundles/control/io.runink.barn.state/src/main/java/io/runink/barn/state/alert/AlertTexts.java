package io.runink.barn.state.alert;

import io.runink.api.error.Problem;
import io.runink.api.run.RunReport;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The parts of alerts that describe a report. They are replicated, so their text is fixed. */
public final class AlertTexts {
    /** The number of rules and partitions that an alert names; the run or backfill shows all. */
    public static final int NAMED = 5;

    private AlertTexts() {}

    /** Lists the most frequently violated rules with their counts. */
    public static String rules(RunReport report) {
        RunReport.DlqFigures dlq = report.dlq();
        if (dlq == null || dlq.byRule().isEmpty()) {
            return "";
        }
        return dlq.byRule().entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(NAMED)
                .map(it -> it.getKey() + " (" + it.getValue() + ")")
                .collect(Collectors.joining(", ", "; violated rules: ", more(dlq.byRule().size())));
    }

    /** Lists the widened columns that explain rejected rows. */
    public static String widenings(RunReport report) {
        return AlertCauses.widenings(report).stream()
                .limit(NAMED)
                .map(it -> "; " + it)
                .collect(Collectors.joining());
    }

    /** Returns the end of a list of which only the first {@link #NAMED} items are shown. */
    public static String more(long size) {
        return size > NAMED ? " and " + (size - NAMED) + " more" : "";
    }

    /** Returns the first problem of a run, and the number of the others. */
    public static String cause(RunReport report) {
        List<Problem> problems = report.problems();
        if (problems.isEmpty()) {
            return "no cause was reported for the run";
        }
        String first = problems.getFirst().text();
        return problems.size() == 1 ? first : first + " (and " + (problems.size() - 1) + " more)";
    }
}
