package io.runink.service.run;

import io.runink.api.deploy.RunCause;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.OneOf;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A run in a list.
 *
 * @param dag the digest of the DAG
 * @param rows null until the run has a report
 * @param parent the run that this one retries or replays
 * @param user the user who requested it; null if the platform started it, or it is not recorded
 */
public record RunSummary(
        String run,
        String herd,
        String scenario,
        String dag,
        @OneOf(RunStatus.class) String status,
        Instant started,
        RunReport.@Nullable Rows rows,
        @Nullable Long millis,
        @Nullable String partition,
        @Nullable String parent,
        @OneOf(RunPurpose.class) String purpose,
        @Nullable String deployment,
        @OneOf(RunCause.Kind.class) String trigger,
        @Nullable String user) {

    public static RunSummary of(RunRecord run) {
        RunReport report = run.report();
        RunOrigin origin = run.origin();
        RunCause cause = RunCause.of(origin);
        return new RunSummary(
                run.run(),
                run.herd(),
                run.scenario(),
                run.dagDigest(),
                run.status().text(),
                run.started(),
                report == null ? null : report.rows(),
                report == null ? null : millis(run, report),
                run.partition().isEmpty() ? null : run.partition(),
                RunPurpose.parent(run),
                RunPurpose.of(run).text(),
                origin == null || origin.deployment().isEmpty() ? null : origin.deployment(),
                cause.trigger().text(),
                cause.user().isEmpty() ? null : cause.user());
    }

    /** No agent has timed a run that the Barn ended, for example after the loss of its node. */
    private static long millis(RunRecord run, RunReport report) {
        RunRecord.Span span = run.span();
        Instant until = span == null ? null : span.until();
        return report.millis() > 0 || until == null
                ? report.millis()
                : Math.max(0, Duration.between(run.started(), until).toMillis());
    }
}
