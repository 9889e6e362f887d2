package io.runink.control;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.control.error.ControlError;
import io.runink.support.run.Contact;
import java.time.Duration;

/**
 * Cancels runs.
 *
 * @param store the Barn with the platform's privileges
 * @param asked the Barn with the caller's privileges
 * @param who the caller's name, for the report
 */
record Cancellation(Barn store, Barn asked, String who) {

    /** An agent stops processes within a second, but undoing external writes takes longer. */
    private static final Duration STOPPED_WITHIN = Duration.ofSeconds(30);

    /**
     * Cancels a run and waits for it to end.
     *
     * @param end a watch on the run that is already active
     */
    RunReport cancel(RunWaiter end) {
        String run = end.run();
        new Contact(store, "run", run)
                .insist(() -> asked.submit(new BarnCommand.CancelRun(run, who)));
        RunRecord now = store.image().runs().get(run);
        RunReport report = now == null ? null : now.report();
        if (now != null && now.status().ended() && report != null) {
            return report;
        }
        long deadline = System.nanoTime() + STOPPED_WITHIN.toNanos();
        try {
            return end.await(() -> {
                if (System.nanoTime() - deadline > 0) {
                    throw ControlError.NOT_STOPPED.exception(
                            "run '"
                                    + run
                                    + "' is cancelled, but its agent did not stop it within "
                                    + STOPPED_WITHIN.toSeconds()
                                    + " s",
                            "nothing will be published; check its status with 'runi runs show "
                                    + run
                                    + "'");
                }
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ControlError.NOT_STOPPED.exception(
                    "run '" + run + "' is cancelled, but may not have stopped yet",
                    "nothing will be published; check its status with 'runi runs show "
                            + run
                            + "'");
        }
    }
}
