package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.compile.scenario.CompilerInputs;
import io.runink.support.task.WorkspaceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WorkspaceFileTest {

    @TempDir Path workspace;

    @Test
    void secretsAndFilesOfTheHomeAreNotRead() throws IOException {
        for (String directory : List.of("secrets/finance", "a/.runink", "dbt/secrets/x")) {
            Files.writeString(
                    Files.createDirectories(workspace.resolve(directory)).resolve("db"), "hush");
        }
        Files.writeString(workspace.resolve("secrets/ca.pem"), "PEM");
        Files.createSymbolicLink(workspace.resolve("link"), Path.of("secrets/finance"));

        for (String name :
                List.of("secrets/finance/db", "secrets/finance/none", "a/.runink/db", "link/db")) {
            assertThat(CompilerInputs.file(workspace, name))
                    .isInstanceOfSatisfying(
                            WorkspaceFile.Refused.class,
                            it -> assertThat(it.what()).startsWith("is a herd's secret"));
        }
        for (String name : List.of("secrets/ca.pem", "dbt/secrets/x/db")) {
            assertThat(CompilerInputs.file(workspace, name))
                    .isInstanceOf(WorkspaceFile.Content.class);
        }
    }
}
