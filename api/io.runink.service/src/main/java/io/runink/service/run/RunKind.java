package io.runink.service.run;

import io.runink.api.deploy.RunCause;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import java.util.Optional;

/**
 * The properties by which the {@link RunCatalog} selects runs without reading their records.
 *
 * @param deployment empty for none
 * @param user empty if the platform started the run
 * @param rejectedRows whether the run has a dead-letter queue with rows
 */
public record RunKind(
        String herd,
        String scenario,
        String deployment,
        RunStatus status,
        RunPurpose purpose,
        RunCause.Kind trigger,
        String user,
        boolean rejectedRows) {

    public static RunKind of(RunRecord run) {
        RunOrigin origin = run.origin();
        RunCause cause = RunCause.of(origin);
        return new RunKind(
                run.herd(),
                run.scenario(),
                origin == null ? "" : origin.deployment(),
                run.status(),
                RunPurpose.of(run),
                cause.trigger(),
                cause.user(),
                Optional.ofNullable(run.report())
                        .map(RunReport::dlq)
                        .filter(it -> it.rows() > 0)
                        .isPresent());
    }
}
