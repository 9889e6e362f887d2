package io.runink.barn.state.failover;

import io.runink.api.barn.BarnRecord;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.support.run.RunReports;

/** The records that publish or discard a held or committed run. */
public final class RunRelease {

    private RunRelease() {}

    /**
     * A publication is logged like a commit, so that the report shows it. If the run is abandoned
     * later, some of its outputs may be visible, and it must not appear as cancelled.
     */
    public static BarnRecord[] records(RunRecord run, boolean publish) {
        BarnRecord released = new BarnRecord.RunReleased(run.run(), publish);
        RunReport held = run.report();
        return publish && held != null
                ? new BarnRecord[] {
                    new BarnRecord.RunHeld(run.run(), run.publications(), committing(held)),
                    released
                }
                : new BarnRecord[] {released};
    }

    private static RunReport committing(RunReport it) {
        return RunReports.with(it, RunStatus.COMMITTING.text(), it.outputs(), it.warnings());
    }
}
