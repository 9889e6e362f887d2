package io.runink.servicekit.history;

import io.runink.api.command.KernelInfo;
import io.runink.api.error.Location;
import io.runink.api.error.RuninkException;
import io.runink.api.task.TaskPart;
import io.runink.json.Json;
import io.runink.service.ServiceError;
import io.runink.support.home.FileKind;
import io.runink.support.home.PartFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Reads the parts that the task of a run has reported. */
public final class ReportedParts {
    private ReportedParts() {}

    /**
     * Returns none if they have expired. In a cluster, the caller must first require the lineage.
     */
    public static List<TaskPart> of(KernelInfo kernel, String run) {
        return in(FileKind.LINEAGE.in(kernel.home()), run);
    }

    /** Reads from a lineage directory. */
    public static List<TaskPart> in(Path lineage, String run) {
        PartFile file = PartFile.of(lineage, run);
        try {
            return file.read(Json::read);
        } catch (IOException e) {
            throw new RuninkException(
                    ServiceError.UNREADABLE.at(
                            Location.of(file.path().toString()),
                            "the parts of run '" + run + "' cannot be read",
                            "restore the file from a backup, or run the scenario again and then"
                                    + " delete the file"),
                    e);
        }
    }

    /** Describes how a part derives a column from an origin. */
    public static String describe(TaskPart part, TaskPart.Origin origin) {
        if (origin.column().equals(TaskPart.Origin.ANY)) {
            return "not traced";
        }
        return origin.copied() ? "passed on" : "by " + part.kind() + " " + part.name();
    }
}
