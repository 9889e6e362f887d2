package io.runink.agent.grant;

import io.runink.agent.error.AgentError;
import io.runink.api.error.RuninkException;
import io.runink.posix.OpenMode;
import io.runink.posix.Posix;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;

/**
 * Scratch space to which slices spill. The files are unnamed, so the operating system frees them
 * with their last descriptor, even if a process is killed.
 *
 * @param folder the directory for the files, on a file system with enough free space
 */
public record ScratchSpace(Path folder) {

    /** Returns the scratch space of a home. */
    public static ScratchSpace of(Path home) {
        return new ScratchSpace(home.resolve("run").resolve("scratch"));
    }

    /**
     * Creates an empty, unnamed file for reading and writing.
     *
     * @return a descriptor, which the caller must close
     */
    int open() {
        try {
            Files.createDirectories(
                    folder,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
            try {
                return Posix.open(folder, OpenMode.UNNAMED);
            } catch (RuninkException e) {
                // Some file systems, such as network ones, do not support unnamed files.
                return unlinked();
            }
        } catch (IOException | RuninkException e) {
            throw new RuninkException(
                    AgentError.SCRATCH.problem(
                            "scratch space cannot be allocated in '" + folder + "'",
                            "check the directory's permissions and free space"),
                    e);
        }
    }

    /** Creates a named file and unlinks it, for file systems without unnamed files. */
    int unlinked() throws IOException {
        Path file = folder.resolve(UUID.randomUUID().toString());
        int descriptor = Posix.open(file, OpenMode.CREATE_NEW_BOTH);
        try {
            Files.delete(file);
            return descriptor;
        } catch (IOException e) {
            Posix.close(descriptor);
            throw e;
        }
    }

    /** Removes files of an agent that was killed before it unlinked them. No run may be active. */
    public void sweep() {
        if (Files.notExists(folder)) {
            return;
        }
        try (DirectoryStream<Path> left = Files.newDirectoryStream(folder)) {
            for (Path file : left) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            // The files are empty, and the next start retries.
            return;
        }
    }
}
