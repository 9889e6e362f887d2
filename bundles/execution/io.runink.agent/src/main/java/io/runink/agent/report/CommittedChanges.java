package io.runink.agent.report;

import io.runink.agent.error.AgentError;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunReport.Changes;
import io.runink.api.run.RunReport.Output;
import io.runink.api.slice.SliceMessage.Committed;
import io.runink.support.run.RunReports;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds the results of the sinks' commits to a report. */
public final class CommittedChanges {

    private CommittedChanges() {}

    /** Returns a copy of the report with the changes and warnings of all slices. */
    public static RunReport add(RunReport report, List<Committed> results) {
        Map<String, Changes> bySink = new HashMap<>();
        List<Problem> warnings = new ArrayList<>(report.warnings());
        for (Committed it : results) {
            bySink.putAll(it.changes());
            warnings.addAll(it.warnings());
        }
        List<Output> outputs = new ArrayList<>();
        for (Output it : report.outputs()) {
            Changes rows = bySink.get(it.name());
            if (rows != null && rows.differing() != null) {
                warnings.add(differing(it.name(), rows.differing()));
                // Nodes that run 1.0.0 could not store the additional count.
                rows =
                        new Changes(
                                rows.inserted(), rows.updated(), rows.unchanged(), rows.deleted());
            }
            outputs.add(new Output(it.name(), it.uri(), it.rows(), it.bytes(), it.sha256(), rows));
        }
        return RunReports.with(report, report.status(), outputs, warnings);
    }

    private static Problem differing(String sink, long rows) {
        return AgentError.VALUES_DIFFER.problem(
                "the table of '%s' differs from what the run wrote in %d %s, so a trigger"
                                .formatted(sink, rows, rows == 1 ? "row" : "rows")
                        + " has altered or undone changes",
                "list the rows with 'runi verify'; if this is intended, add"
                        + " skipped-rows=\"allow\" to the sink");
    }
}
