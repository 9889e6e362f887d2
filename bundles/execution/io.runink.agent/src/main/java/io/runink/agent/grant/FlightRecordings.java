package io.runink.agent.grant;

import io.runink.agent.error.AgentError;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.posix.OpenMode;
import io.runink.posix.Ownership;
import io.runink.posix.Posix;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Java Flight Recordings of a run's slices. Each slice writes to an unnamed file, which the agent
 * copies to its destination. Each JVM has its own file, since the JDK's reader confuses JVMs that
 * share one.
 */
final class FlightRecordings implements AutoCloseable {

    private final Assignment assignment;
    private final ScratchSpace scratch;
    private final Map<String, FileInputStream> parts = new TreeMap<>();

    /**
     * Creates the recordings of a run.
     *
     * @param home the kernel's home, which provides the scratch space
     */
    FlightRecordings(Assignment assignment, Path home) {
        this.assignment = assignment;
        this.scratch = ScratchSpace.of(home);
    }

    /** Opens the file for a slice's recording, if one was requested; the caller closes it. */
    OptionalInt open(SlicePlan slice) {
        if (assignment.recordings().isEmpty() || !records(slice)) {
            return OptionalInt.empty();
        }
        int part = scratch.open();
        try {
            Path opened = Path.of("/proc/self/fd/" + part);
            int read = Posix.open(opened, OpenMode.READ);
            parts.put(slice.name(), new FileInputStream(Posix.adopt(read)));
            return OptionalInt.of(part);
        } catch (RuninkException e) {
            Posix.close(part);
            throw e;
        }
    }

    /**
     * Returns whether a slice records. At level none, only the last slice records the shared JVM.
     */
    private boolean records(SlicePlan slice) {
        return assignment.plan().isolation() != IsolationLevel.NONE
                || slice.equals(assignment.plan().slices().getLast());
    }

    /**
     * Copies the recordings to {@code SLICE.jfr} after the slices have exited.
     *
     * @return a problem for each missing recording
     */
    List<Problem> write() {
        List<Problem> missing = new ArrayList<>();
        Path folder = Path.of(assignment.recordings());
        parts.forEach((slice, part) -> {
            Path target = folder.resolve(slice + ".jfr");
            try {
                Ownership.createDirectories(folder);
                long bytes = Files.copy(part, target, StandardCopyOption.REPLACE_EXISTING);
                Ownership.inherit(target);
                if (bytes == 0) {
                    missing.add(
                            AgentError.RECORDING.problem(
                                    "the recording '"
                                            + target
                                            + "' is empty because the slice did not record"
                                            + " anything",
                                    "see the end of 'logs/slices.log' in the home"));
                }
            } catch (IOException e) {
                missing.add(
                        AgentError.RECORDING.problem(
                                "the recording '" + target + "' cannot be written",
                                "check that its directory can be created and has free space"));
            }
        });
        return missing;
    }

    @Override
    public void close() {
        for (FileInputStream part : parts.values()) {
            try {
                part.close();
            } catch (IOException e) {
                // The file is read-only here and is freed with its descriptor.
            }
        }
        parts.clear();
    }
}
