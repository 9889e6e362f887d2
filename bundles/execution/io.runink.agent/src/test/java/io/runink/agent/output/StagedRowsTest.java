package io.runink.agent.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.posix.Posix;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StagedRowsTest {

    @TempDir Path home;

    private static RandomAccessFile opened(int descriptor) throws IOException {
        return new RandomAccessFile("/proc/self/fd/" + descriptor, "rw");
    }

    @Test
    void whatOneSliceWroteAnotherGoesOnWith() throws IOException {
        StagedRows rows = StagedRows.of(home);
        int written = rows.create("r.1", 12);
        try (RandomAccessFile file = opened(written)) {
            file.write(7);
        }
        Posix.close(written);
        int again = rows.open("r.1", 12).orElseThrow();
        try (RandomAccessFile file = opened(again)) {
            assertThat(file.read()).isEqualTo(7);
            file.write(8);
        }
        Posix.close(again);
        assertThat(rows.open("r.1", 1)).isEmpty();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(rows.folder())))
                .isEqualTo("rwx------");
    }

    @Test
    void aRunThatEndsTakesItsOwnAlong() throws IOException {
        StagedRows rows = StagedRows.of(home);
        rows.remove("r1");
        Posix.close(rows.create("r1", 1));
        Posix.close(rows.create("r1", 2));
        Posix.close(rows.create("r11", 1));
        rows.remove("r1");
        assertThat(rows.folder()).isDirectoryContaining("glob:**/r11.1");
        assertThat(rows.open("r1", 2)).isEmpty();
        rows.sweep(it -> true);
        assertThat(rows.folder()).isEmptyDirectory();
    }

    @Test
    void aFolderThatCannotBeHadIsTold() throws IOException {
        Files.writeString(home.resolve("staged"), "a file");
        assertThatThrownBy(() -> StagedRows.of(home).create("r1", 1))
                .hasMessageContaining("rows cannot be staged");
    }
}
