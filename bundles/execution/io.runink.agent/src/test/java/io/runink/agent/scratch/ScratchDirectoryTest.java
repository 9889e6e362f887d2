package io.runink.agent.scratch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScratchDirectoryTest {

    @TempDir private Path home;

    @Test
    void linksAreNeitherMeasuredNorFollowed() throws IOException {
        Path outside = Files.createDirectory(home.resolve("outside"));
        Path kept = Files.write(outside.resolve("kept"), new byte[1 << 20]);
        ScratchDirectory directory = ScratchDirectory.create(home);
        Path inner = Files.createDirectory(directory.path().resolve("inner"));
        Files.createSymbolicLink(inner.resolve("directory"), outside);
        Files.createSymbolicLink(inner.resolve("file"), kept);
        Files.write(inner.resolve("rows"), new byte[100_000]);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.path())))
                .isEqualTo("rwx------");
        assertThat(directory.exceeds(100_000)).isTrue();
        assertThat(directory.exceeds(200_000)).isFalse();
        directory.remove();
        assertThat(directory.path()).doesNotExist();
        assertThat(kept).exists();
    }

    @Test
    void whatACrashLeftIsRemovedAtAnyDepthAndWithAnyPermissions() throws IOException {
        ScratchDirectory directory = ScratchDirectory.create(home);
        Path deep = Files.createDirectories(directory.path().resolve("d/".repeat(200)));
        Files.writeString(deep.resolve("rows"), "unmasked");
        Files.setPosixFilePermissions(deep, Set.of());

        assertThat(directory.exceeds(Long.MAX_VALUE)).isTrue();
        ScratchDirectory.sweep(home);
        assertThat(home.resolve("run/spill")).isEmptyDirectory();
    }

    /** duckdb/duckdb-r#2562: an unusable parent must not go unnoticed until the first spill. */
    @Test
    void anUnusableParentIsReportedAtOnce() throws IOException {
        Files.createFile(home.resolve("run"));

        assertThatThrownBy(() -> ScratchDirectory.create(home))
                .hasMessageContaining("RNK-AGENT-010");
    }
}
