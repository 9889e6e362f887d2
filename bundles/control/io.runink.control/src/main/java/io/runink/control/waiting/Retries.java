package io.runink.control.waiting;

import io.runink.api.dag.RunPolicy;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport;
import io.runink.control.error.ControlError;
import io.runink.support.run.RunReports;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reports failed attempts. Also performs the retries if a cluster node runs an older version;
 * otherwise, the Barn queues them.
 */
public final class Retries {

    private final RunPolicy policy;
    private final Pause pause;

    /** Sleeps between attempts. */
    public interface Pause {
        void of(long millis);
    }

    public Retries(RunPolicy policy, Pause pause) {
        this.policy = policy;
        this.pause = pause;
    }

    /** Returns the report of the last attempt, with a warning for each earlier one. */
    public RunReport run(Supplier<RunReport> attempt) {
        List<RunReport> failed = new ArrayList<>();
        RunReport report = attempt.get();
        while (failed.size() < policy.retries() && report.transientFailure()) {
            failed.add(report);
            pause.of(policy.pauseMillis(failed.size()));
            report = attempt.get();
        }
        return warned(policy, failed, report);
    }

    /** Adds a warning to the report for each earlier attempt. */
    public static RunReport warned(RunPolicy policy, List<RunReport> failed, RunReport report) {
        List<Problem> warnings = new ArrayList<>();
        for (RunReport attempt : failed) {
            warnings.add(warning(policy, attempt, warnings.size() + 1));
        }
        return warnings.isEmpty() ? report : with(report, warnings);
    }

    private static Problem warning(RunPolicy policy, RunReport report, int attempt) {
        return ControlError.TRIED_AGAIN.problem(
                "attempt "
                        + attempt
                        + " of at most "
                        + (policy.retries() + 1)
                        + ", run '"
                        + report.run()
                        + "', failed with "
                        + report.problems().getFirst().code()
                        + " and was retried after "
                        + policy.pauseMillis(attempt)
                        + " ms",
                "see 'runi runs show " + report.run() + "'");
    }

    private static RunReport with(RunReport report, List<Problem> warnings) {
        List<Problem> all = new ArrayList<>(warnings);
        all.addAll(report.warnings());
        return RunReports.with(report, report.status(), report.outputs(), all);
    }
}
