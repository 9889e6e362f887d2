package io.runink.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AtomicFilesTest {

    @Test
    void aWriteReplacesTheContentAndLeavesNoTemporaryFile(@TempDir Path directory)
            throws IOException {
        Path file = directory.resolve("state");
        AtomicFiles.write(file, new byte[] {1, 2, 3});
        assertThat(file).hasBinaryContent(new byte[] {1, 2, 3});
        AtomicFiles.writeUnsynced(file, new byte[] {4});
        assertThat(file).hasBinaryContent(new byte[] {4});
        assertThat(directory).isDirectoryNotContaining("glob:**.writing");
    }

    @Test
    void aPrivateFileDoesNotInheritThePermissionsOfALeftover(@TempDir Path directory)
            throws IOException {
        Path leftover = Files.writeString(directory.resolve("key.writing"), "longer content");
        Files.setPosixFilePermissions(leftover, PosixFilePermissions.fromString("rw-rw-rw-"));
        Path file = directory.resolve("key");
        AtomicFiles.writePrivate(file, new byte[] {1});
        assertThat(file).hasBinaryContent(new byte[] {1});
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void aFailedWriteLeavesThePreviousContent(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("state"), "old");
        Files.createDirectories(directory.resolve("state.writing/blocked"));
        assertThatIOException().isThrownBy(() -> AtomicFiles.write(file, new byte[] {1}));
        assertThat(file).hasContent("old");
    }
}
