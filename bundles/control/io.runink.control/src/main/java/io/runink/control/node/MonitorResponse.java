package io.runink.control.node;

import io.runink.api.error.Problem;
import io.runink.api.run.RunProgress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An agent's response about a run.
 *
 * @param progress the progress, if it was requested and the agent is executing the run
 * @param problems the result of the other kinds of request
 */
record MonitorResponse(@Nullable RunProgress progress, List<Problem> problems) {

    MonitorResponse {
        problems = List.copyOf(problems);
    }
}
