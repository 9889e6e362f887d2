package io.runink.control.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AwaitedFilesTest {

    @TempDir Path root;

    @Test
    void distinguishesAMissingDirectoryFromAnEmptyOne() {
        assertThat(AwaitedFiles.describe(root.resolve("in/*/*.csv")))
                .isEqualTo("its directory does not exist");
        assertThat(AwaitedFiles.describe(root)).isEqualTo("its directory has no files");
    }

    @Test
    void countsFilesByHowTheyDifferWithoutNamingThem() throws IOException {
        Files.createDirectory(root.resolve("old"));
        for (String name :
                List.of(
                        ".a-02.csv",
                        "old/a-02.csv",
                        "a-02.CSV",
                        "a-02.csv.part",
                        "a-01.csv",
                        "ann",
                        "bob")) {
            Files.createFile(root.resolve(name));
        }
        assertThat(AwaitedFiles.describe(root.resolve("*-02.csv")))
                .isEqualTo(
                        "no file matches; found 1 hidden, 1 in another directory, 1 with another"
                                + " date or number, 1 with another extension, 2 with another name,"
                                + " 1 with different capitalization");
        assertThat(AwaitedFiles.describe(root.resolve("*-01.csv")))
                .isEqualTo("a matching file has arrived");
    }
}
