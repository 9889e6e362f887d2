package io.runink.agent.commit;

import io.runink.agent.error.AgentError;
import io.runink.agent.report.Reports;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Notifies the supervisor of a run when the run is canceled. */
public final class Cancellations {

    private final Map<String, Runnable> working = new ConcurrentHashMap<>();

    /**
     * Registers a callback for a run. The caller must then check the Barn for an earlier
     * cancellation.
     *
     * @param cancelled the callback, which may be invoked from any thread
     */
    public void register(String run, Runnable cancelled) {
        working.put(run, cancelled);
    }

    /** Unregisters the callback of a run. */
    public void remove(String run) {
        working.remove(run);
    }

    /** Forwards a cancellation from the Barn. Unregistered runs are remote or have finished. */
    public void cancel(String run) {
        Runnable cancelled = working.get(run);
        if (cancelled != null) {
            cancelled.run();
        }
    }

    /** Replaces the errors of a canceled run, which only result from the cancellation. */
    public static RunReport told(RunReport report, Barn barn) {
        if (!report.status().equals(RunStatus.FAILED.text())) {
            return report;
        }
        try {
            return reason(barn.image(), report.run())
                    .map(it -> Reports.with(report, RunStatus.CANCELLED, List.of(it)))
                    .orElse(report);
        } catch (RuninkException e) {
            // The Barn is unavailable; the agent ends the run at its next start.
            return report;
        }
    }

    /** Returns the cancellation reason of a run; empty if the run was not canceled. */
    public static Optional<Problem> reason(BarnImage image, String run) {
        return Optional.ofNullable(image.automation().cancelling().get(run))
                .map(who ->
                        AgentError.CANCELLED.problem(
                                "run '" + run + "' was cancelled by " + who,
                                "nothing was published; start the run again if it is still"
                                        + " needed"));
    }
}
