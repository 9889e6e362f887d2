package io.runink.quarantine.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.DatasetUri;
import io.runink.api.run.RunReport.InputFile;
import io.runink.api.slice.Repairs;
import io.runink.support.run.PersonalDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SourceFilesTest {

    private static final PersonalDirectories PERSONAL =
            new PersonalDirectories(Set.of("mail"), "barn");

    @TempDir Path folder;

    @Test
    void aFileThatTheRunDidNotReadCannotTakeTheNameOfAnother() throws IOException {
        Files.createDirectory(folder.resolve("sub"));
        InputFile outer =
                new InputFile(Files.createFile(folder.resolve("c.csv")).toString(), 0, "");
        InputFile inner =
                new InputFile(Files.createFile(folder.resolve("sub/c.csv")).toString(), 0, "");
        List<String> rejected = List.of("c.csv");
        SourceFiles files =
                SourceFiles.of(
                        "in",
                        new DatasetUri("csv", Path.of("**/*.csv")),
                        folder,
                        rejected,
                        PERSONAL);

        files.unambiguous(rejected, List.of(outer, inner));
        files.unambiguous(rejected, List.of(outer));
        assertThatThrownBy(() -> files.unambiguous(rejected, List.of(inner)))
                .hasMessageContainingAll("did not read", outer.name());
    }

    @Test
    void aDeadLetterFindsItsFileWhetherOrNotItHidesADirectory() throws IOException {
        List<InputFile> read = new ArrayList<>();
        for (String mail : List.of("ada", "bo", "c")) {
            Path directory = Files.createDirectory(folder.resolve("mail=" + mail));
            Path file = Files.writeString(directory.resolve("p.csv"), mail);
            read.add(new InputFile(PERSONAL.hidden(file.toString()), mail.length(), ""));
        }
        Path file = folder.resolve("mail=bo/p.csv");
        DatasetUri uri = new DatasetUri("csv", Path.of("**/*.csv"));
        for (String name : List.of("mail=bo/p.csv", PERSONAL.coded("mail=bo/p.csv"))) {
            List<String> rejected = List.of(name);
            Files.writeString(file, "bo");
            SourceFiles files = SourceFiles.of("in", uri, folder, rejected, PERSONAL);
            assertThat(files.only(rejected).files())
                    .extracting(Repairs.File::path)
                    .containsExactly(file.toString());
            files.unambiguous(rejected, read);
            files.unchanged(Instant.MAX, read);
        }
        Files.writeString(file, "longer");
        SourceFiles files = SourceFiles.of("in", uri, folder, List.of(), PERSONAL);
        assertThatThrownBy(() -> files.unchanged(Instant.MAX, read))
                .hasMessageContaining("mail=***/p.csv' of source 'in' was modified");
    }
}
