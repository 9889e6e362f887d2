package io.runink.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.kernel.home.Home;
import io.runink.kernel.ipc.Request;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TemporaryHomeTest {

    @TempDir Path folder;

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private boolean suffices(String command) {
        Request request =
                new Request(
                        Request.Kind.COMMAND, List.of(command.split(" ")), folder, false, false);
        return TemporaryHome.suffices(new Home(folder.resolve(".runink")), request);
    }

    @Test
    void aCheckGetsThePluginsOfTheHomeButNotItsSettings() throws IOException {
        for (String name :
                List.of(
                        "plugins/a.jar",
                        "config/acme/a.config",
                        "config/io/runink/lineage.config")) {
            Path file = folder.resolve(".runink").resolve(name);
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, name);
        }
        List<String> words = List.of("--env", "prod", "check", "--json");

        assertThat(
                        TemporaryHome.required(
                                new Request(Request.Kind.COMMAND, words, folder, false, false)))
                .isTrue();
        try (TemporaryHome made = made()) {
            made.copyPlugins();
            assertThat(made.home().path().resolve("plugins/a.jar")).exists();
            assertThat(made.home().config().resolve("acme/a.config")).exists();
            assertThat(made.home().config().resolve("io/runink/lineage.config")).doesNotExist();
        }
    }

    private TemporaryHome made() {
        TemporaryHome made =
                TemporaryHome.insteadOf(
                        new Home(folder.resolve(".runink")),
                        new PrintStream(err, true, StandardCharsets.UTF_8));
        made.home().create();
        return made;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "doctor",
                "plugin list",
                "runs list --json",
                "lint a.dsl",
                "explain --dag x.jar",
                "herd",
                "herd show x",
                "no-such-command",
                "run --help",
                "help run"
            })
    void isEnoughForCommandsThatKeepNothing(String command) throws IOException {
        assertThat(suffices(command)).isTrue();

        Files.createDirectory(folder.resolve(".runink"));
        assertThat(suffices(command)).as("where there is a home").isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run --dag x.jar",
                "apply plan.json",
                "--env prod apply",
                "demo",
                "deploy --dag x.jar --name x",
                "herd init x",
                "--json herd apply x.herd",
                "plugin install x",
                "secrets put x"
            })
    void isNotEnoughForCommandsThatKeepState(String command) {
        assertThat(suffices(command)).isFalse();
    }

    @Test
    void goesWithAllThatIsInIt() throws IOException {
        TemporaryHome temporary = made();
        Home home = temporary.home();
        Files.writeString(home.logs().resolve("kernel.log"), "chatter");
        assertThat(home.lasting()).isEqualTo(folder.resolve(".runink"));

        try (temporary) {
            assertThat(temporary.ended(3)).isEqualTo(3);
        }

        assertThat(home.path()).doesNotExist();
        assertThat(folder).isEmptyDirectory();
        assertThat(err.size()).isZero();
    }

    @Test
    void leavesTheLogsOfWhatFailed() throws IOException {
        TemporaryHome temporary = made();
        Path log = Files.writeString(temporary.home().logs().resolve("crash.log"), "why");

        try (temporary) {
            temporary.ended(70);
        }

        assertThat(log).hasContent("why");
        assertThat(temporary.home().run()).doesNotExist();
        assertThat(err.toString(StandardCharsets.UTF_8))
                .isEqualTo("logs of this command are in '" + log.getParent() + "'\n");
        Files.delete(log);
        Files.delete(temporary.home().logs());
        Files.delete(temporary.home().path());
    }
}
