package io.runink.operations.run;

import io.runink.api.access.Action;
import io.runink.api.log.RunOutputs;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.ServiceError;
import io.runink.service.run.RunService.RunOutputPage;
import io.runink.service.run.RunService.RunOutputQuery;
import io.runink.servicekit.context.ServiceContext;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reads the output of a run for callers who may see it.
 *
 * @param run read before the output, so that the last page of a finished run is complete
 */
public record OutputPages(ServiceContext context, Supplier<RunOutputs> outputs, RunRecord run) {

    /** Enough for the end of a Python traceback. */
    private static final int LAST_LINES = 20;

    public RunOutputPage page(RunOutputQuery query) {
        context.require(Action.RUN_OUTPUT, run.herd());
        if (query.tail() < 0) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'tail' is negative", "specify the number of last lines to show");
        }
        try {
            return read(query.step(), query.after(), query.tail());
        } catch (IllegalArgumentException e) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'after' is not a position in a run's output",
                    "use the value of 'next' from the previous page");
        }
    }

    /** Returns the last lines of a failed run; none if the caller may not see them. */
    public RunOutputPage last() {
        RunReport report = run.report();
        if (report == null
                || run.status() != RunStatus.FAILED
                || !context.may(Action.RUN_OUTPUT, run.herd())) {
            return new RunOutputPage(run.run(), List.of(), "", false, finished(), List.of());
        }
        // Other steps may have printed much more since the one that the error names.
        String problem = report.problems().isEmpty() ? "" : report.problems().getFirst().message();
        return report.steps().stream()
                .map(RunReport.StepFigures::step)
                .filter(it -> problem.contains("'" + it + "'"))
                .findFirst()
                .map(it -> read(it, "", LAST_LINES))
                .filter(it -> !it.lines().isEmpty())
                .orElseGet(() -> read("", "", LAST_LINES));
    }

    private RunOutputPage read(String step, String after, int tail) {
        RunOutputs.Page page = outputs.get().read(run.run(), step, after, tail);
        return new RunOutputPage(
                run.run(), page.lines(), page.next(), page.more(), finished(), page.unreachable());
    }

    private boolean finished() {
        return run.status().ended() || run.status() == RunStatus.HELD;
    }
}
