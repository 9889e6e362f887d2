package io.runink.agent.commit;

import io.runink.agent.report.CommittedChanges;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand.EndRun;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunReport;
import java.util.List;

/** Records the end of a run in the Barn. */
public final class RunEnd {

    /** The Barn's error code for a command that a node of an older version cannot store. */
    private static final String OLDER_NODE = "RNK-BARN-029";

    private RunEnd() {}

    /** Submits the command. During a rolling upgrade, the run ends without its change counts. */
    public static long submit(Barn barn, EndRun end) {
        try {
            return barn.submit(end);
        } catch (RuninkException e) {
            RunReport plain = CommittedChanges.add(end.report(), List.of());
            if (!e.problems().getFirst().code().equals(OLDER_NODE) || plain.equals(end.report())) {
                throw e;
            }
            return barn.submit(
                    new EndRun(end.run(), end.status(), plain, end.retry(), end.token()));
        }
    }
}
