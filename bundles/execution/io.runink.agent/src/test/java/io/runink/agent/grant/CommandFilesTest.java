package io.runink.agent.grant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.agent.output.StagedFiles;
import io.runink.posix.Posix;
import io.runink.spi.isolation.LaunchSpec;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CommandFilesTest {

    @TempDir Path folder;
    private Path workspace = Path.of("unset");

    @BeforeEach
    void fill() throws IOException {
        workspace = Files.createDirectories(folder.resolve("work"));
        Files.createDirectories(workspace.resolve(".runink/barn"));
        Files.createDirectories(workspace.resolve("scripts"));
        Files.writeString(workspace.resolve(".runink/barn/log"), "of all herds");
        Files.writeString(workspace.resolve("scripts/a.py"), "print()");
        Files.writeString(folder.resolve("other"), "of another");
        Files.createSymbolicLink(workspace.resolve("link"), folder.resolve("other"));
        Files.createSymbolicLink(workspace.resolve("inner"), Path.of("scripts/a.py"));
        Files.createSymbolicLink(workspace.resolve("way"), folder);
    }

    private List<LaunchSpec.Copy> open(String... names) {
        return open(workspace, names);
    }

    /** Opens the files as if they had just been compiled. */
    private static List<LaunchSpec.Copy> open(Path workspace, String... names) {
        Map<String, String> compiled =
                Stream.of(names)
                        .distinct()
                        .collect(
                                Collectors.toMap(
                                        it -> it, it -> StagedFiles.sha256(workspace.resolve(it))));
        return CommandFiles.open(
                workspace, workspace.resolve(".runink"), "Score", List.of(names), compiled);
    }

    @Test
    void filesBelowTheWorkspaceAreOpened() throws IOException {
        List<LaunchSpec.Copy> copies = open("scripts/a.py", "./scripts/../scripts/a.py");

        assertThat(copies)
                .extracting(LaunchSpec.Copy::name)
                .containsExactly("scripts/a.py", "scripts/a.py");
        for (LaunchSpec.Copy copy : copies) {
            try (FileInputStream in = new FileInputStream(Posix.adopt(copy.descriptor()))) {
                assertThat(in.readAllBytes()).asString().isEqualTo("print()");
            }
        }
    }

    @Test
    void aWorkspaceThatIsReachedByALinkIsAWorkspace() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("entry"), workspace);
        List<LaunchSpec.Copy> copies = open(link, "scripts/a.py");
        assertThat(copies).hasSize(1);
        copies.forEach(it -> Posix.close(it.descriptor()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../other",
                "scripts/../../other",
                "/etc/passwd",
                "link",
                "inner",
                "way/other",
                ".runink/barn/log",
                "scripts/../.runink/barn/log",
                "scripts",
                ".",
                "",
                "missing"
            })
    void noOtherFileIs(String name) {
        assertThatThrownBy(() -> open("scripts/a.py", name))
                .hasMessageStartingWith("RNK-AGENT-013: file '" + name + "' of step 'Score'");
    }

    @Test
    void theHomeOfAnotherNodeIsAHomeToo() throws IOException {
        Path home = Files.createDirectories(folder.resolve("other-home"));
        String name = ".runink/barn/log";
        Map<String, String> compiled = Map.of(name, StagedFiles.sha256(workspace.resolve(name)));
        assertThatThrownBy(
                        () -> CommandFiles.open(workspace, home, "Score", List.of(name), compiled))
                .hasMessageContaining("is in the home");
    }

    @Test
    void aFileThatChangedSinceItWasCompiledIsRefused() throws IOException {
        Map<String, String> compiled =
                Map.of("scripts/a.py", StagedFiles.sha256(workspace.resolve("scripts/a.py")));
        Files.writeString(workspace.resolve("scripts/a.py"), "print(1)");
        assertThatThrownBy(() ->
                        CommandFiles.open(
                                workspace,
                                workspace.resolve(".runink"),
                                "Score",
                                List.of("scripts/a.py"),
                                compiled))
                .hasMessageStartingWith(
                        "RNK-AGENT-013: file 'scripts/a.py' of step 'Score' has changed since the scenario was compiled; compile the scenario again");
    }

    /** The node stores the files from the submitting node in its home, by digest. */
    @ParameterizedTest
    @ValueSource(strings = {"nowhere", "older"})
    void aNodeWhoseWorkspaceLacksThemUsesCopies(String there) throws IOException {
        Files.createDirectories(folder.resolve("older/scripts"));
        Files.writeString(folder.resolve("older/scripts/a.py"), "print(0)");
        Path home = folder.resolve("other-home");
        Files.createDirectories(home.resolve("dags"));
        String sha256 = StagedFiles.sha256(workspace.resolve("scripts/a.py"));
        Files.copy(workspace.resolve("scripts/a.py"), home.resolve("dags/" + sha256 + ".file"));

        List<LaunchSpec.Copy> copies =
                CommandFiles.open(
                        folder.resolve(there),
                        home,
                        "Score",
                        List.of("scripts/a.py"),
                        Map.of("scripts/a.py", sha256));

        assertThat(copies).extracting(LaunchSpec.Copy::name).containsExactly("scripts/a.py");
        try (FileInputStream in =
                new FileInputStream(Posix.adopt(copies.getFirst().descriptor()))) {
            assertThat(in.readAllBytes()).asString().isEqualTo("print()");
        }
    }

    @Test
    void aPipeIsNotWaitedFor() throws Exception {
        Path pipe = workspace.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        assertThatThrownBy(() ->
                        CommandFiles.open(
                                workspace,
                                workspace.resolve(".runink"),
                                "Score",
                                List.of("pipe"),
                                Map.of()))
                .hasMessageStartingWith(
                        "RNK-AGENT-013: file 'pipe' of step 'Score' is not a regular file");
    }

    @Test
    void filesAreSmall() throws IOException {
        try (FileChannel large =
                FileChannel.open(
                        workspace.resolve("large"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE)) {
            large.write(java.nio.ByteBuffer.allocate(1), CommandFiles.BYTES_MAX - 1);
        }
        open("large").forEach(it -> Posix.close(it.descriptor()));
        assertThatThrownBy(() -> open("scripts/a.py", "large"))
                .hasMessageStartingWith("RNK-AGENT-013")
                .hasMessageContaining("32 MiB");
    }

    @Test
    void aSecretIsRefusedInADagThatIsAlreadyCompiled() throws IOException {
        Files.createDirectories(workspace.resolve("secrets/finance"));
        Files.writeString(workspace.resolve("secrets/finance/db"), "hush");
        assertThatThrownBy(() -> open("secrets/finance/db"))
                .hasMessageStartingWith("RNK-AGENT-013")
                .hasMessageContaining("is a herd's secret");
    }
}
