package io.runink.servicekit.file;

import io.runink.service.run.RunPurpose;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * A private temporary directory, which is deleted recursively on close.
 *
 * @param path the absolute path
 */
public record TemporaryFolder(Path path) implements AutoCloseable {

    public static TemporaryFolder make() {
        try {
            return new TemporaryFolder(Files.createTempDirectory(RunPurpose.SCRATCH));
        } catch (IOException e) {
            throw AtomicFile.unwritable("a temporary directory", e);
        }
    }

    /** Creates one in a home. If the process is killed, the home's next kernel deletes it. */
    public static TemporaryFolder inHome(Path home) {
        // The kernel's AbandonedCopies sweeps this directory.
        Path parent = home.resolve("run").resolve("copies");
        try {
            var owner = PosixFilePermissions.fromString("rwx------");
            Files.createDirectories(parent, PosixFilePermissions.asFileAttribute(owner));
            return new TemporaryFolder(Files.createTempDirectory(parent, RunPurpose.SCRATCH));
        } catch (IOException e) {
            throw AtomicFile.unwritable(parent.toString(), e);
        }
    }

    @Override
    public void close() {
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw AtomicFile.unwritable(path.toString(), e);
        }
    }
}
