package io.runink.agent.commit;

import io.runink.agent.error.AgentError;
import io.runink.agent.output.StagedFiles;
import io.runink.api.error.Problem;
import io.runink.api.run.RunRecord;
import java.util.List;

/** Checks whether the staged outputs of a held run can still be published. */
public final class StagedOutputCheck {

    private StagedOutputCheck() {}

    /**
     * Returns the problems that prevent publishing.
     *
     * @param staged the run's publications that belong to this home
     */
    public static List<Problem> of(RunRecord held, List<RunRecord.Publication> staged) {
        if (staged.size() < held.publications().size()) {
            return List.of(
                    AgentError.STAGED_CHANGED.problem(
                            "run '"
                                    + held.run()
                                    + "' staged files outside its workspace that belong to the"
                                    + " home from which this one was copied",
                            "publish the run in the original home, and discard it here with 'runi"
                                    + " runs discard "
                                    + held.run()
                                    + "'"));
        }
        List<RunRecord.Publication> files = staged.stream().filter(it -> !it.remote()).toList();
        return StagedFiles.changed(files).stream()
                .map(file ->
                        AgentError.STAGED_CHANGED.problem(
                                "'"
                                        + file
                                        + "' does not match the file that run '"
                                        + held.run()
                                        + "' staged",
                                "discard the run with 'runi runs discard "
                                        + held.run()
                                        + "', then start it again"))
                .toList();
    }
}
