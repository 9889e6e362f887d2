package io.runink.agent.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.run.RunRecord;
import io.runink.posix.Ownership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TaskFilesTest {

    private static final String NAME = "output-3-" + "0".repeat(25);

    @TempDir private Path directory;
    private Path file;

    @BeforeEach
    void write() throws IOException {
        file = Files.createDirectory(directory.resolve("files")).resolve(NAME);
        Files.writeString(file, "id\n1\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
    }

    private List<RunRecord.Publication> stage(String name, int bytes) throws IOException {
        Path list = Files.createTempFile(directory, ".", ".staged");
        Files.writeString(list, name + " " + bytes + " " + "a".repeat(64) + "\n");
        return TaskFiles.stage(directory, list, directory.resolve("r1.csv"), "");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPublishedFileHasTheOwnerAndModeOfOtherOutputs(boolean foreign) throws IOException {
        if (foreign && Ownership.isRoot()) {
            Files.setAttribute(file, "unix:uid", 65534);
        }

        StagedFiles.publish(stage(NAME, 5));

        Path published = directory.resolve("r1-0001.csv");
        assertThat(published).hasContent("id\n1\n");
        assertThat(Files.getOwner(published)).isEqualTo(Files.getOwner(directory));
        assertThat(Files.getPosixFilePermissions(published))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aTruncatedFileFailsTheRun() {
        assertThatThrownBy(() -> stage(NAME, 6)).hasMessageContaining("is incomplete");
    }

    @Test
    void pathsAndLinksAreRejected() throws IOException {
        Files.createSymbolicLink(file, Files.move(file, directory.resolve(NAME)));

        assertThatThrownBy(() -> stage("../" + NAME, 5)).hasMessageContaining("does not belong");
        assertThatThrownBy(() -> stage(NAME, 5)).hasMessageContaining("not a regular file");
    }
}
