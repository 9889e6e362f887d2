package io.runink.operations.run;

import io.runink.api.access.Action;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.service.ServiceError;
import io.runink.service.run.RunPart;
import io.runink.service.run.RunService.RunArtifact;
import io.runink.service.run.RunService.RunArtifactList;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.history.ReportedParts;
import io.runink.support.home.ArtifactFiles;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.util.List;

/**
 * Reads the parts and artifacts of a run's task.
 *
 * @param run one that the caller may see, and whose logs have just been brought into this home
 */
public record TaskResults(ServiceContext context, RunRecord run) {

    /** Only warns if the file is damaged, so that the rest of the run can be shown. */
    public List<RunPart> parts() {
        RunOrigin origin = run.origin();
        if (origin == null || origin.task() == null) {
            return List.of();
        }
        // Until the end, the file changes constantly, and a slightly older copy will do.
        if (run.status().ended()) {
            context.files().require(FileKind.LINEAGE, run.run());
        }
        try {
            return ReportedParts.of(context.kernel(), run.run()).stream()
                    .map(it -> RunPart.of(it, run))
                    .toList();
        } catch (RuninkException e) {
            context.caller().listener().warn(e.problems());
            return List.of();
        }
    }

    public RunArtifactList artifacts() {
        return new RunArtifactList(run.run(), permitted().names());
    }

    public RunArtifact artifact(String name) {
        try {
            String text = permitted().read(name).orElseThrow(() -> unknown(name));
            return new RunArtifact(run.run(), name, text);
        } catch (IOException e) {
            throw AtomicFile.unreadable(name, e);
        }
    }

    private ArtifactFiles permitted() {
        context.require(Action.RUN_OUTPUT, run.herd());
        return new ArtifactFiles(context.kernel().home(), run.run());
    }

    private RuninkException unknown(String name) {
        return ServiceError.ARTIFACT_UNKNOWN.exception(
                "run '" + run.run() + "' has no artifact '" + name + "'",
                "list its artifacts with 'runi runs artifacts " + run.run() + "'");
    }
}
