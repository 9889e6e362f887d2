package io.runink.support.run;

import io.runink.api.error.Problem;
import io.runink.api.run.RunReport;
import java.util.List;

/** Copies reports. */
public final class RunReports {

    private RunReports() {}

    public static RunReport with(
            RunReport it, String status, List<RunReport.Output> outputs, List<Problem> warnings) {
        return new RunReport(
                it.run(),
                it.herd(),
                status,
                it.dag(),
                it.isolation(),
                it.rows(),
                it.steps(),
                outputs,
                it.dlq(),
                it.millis(),
                it.problems(),
                it.rules(),
                warnings,
                it.stages(),
                it.ruleTimes(),
                it.inputs(),
                it.balance());
    }
}
