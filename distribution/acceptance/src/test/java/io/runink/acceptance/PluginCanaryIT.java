package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new build replaces the old one only if it produces the same rows. */
final class PluginCanaryIT {

    @TempDir Path temporary;

    private LeasedServer server;
    private Runi runi;

    @BeforeEach
    void prepare() throws IOException {
        server = LeasedServer.acquire();
        runi = server.in(Files.createDirectory(temporary.resolve("workspace")));
        Files.writeString(runi.folder().resolve("lines.txt"), "one\ntwo\n");
        TestPluginCompiler.pipeline(runi.folder(), "well", "lines.txt");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Runi.Result update(String version, String initialiser) throws IOException {
        Path jar = TestPluginCompiler.connector(temporary, "well", version, initialiser);
        return runi.run("plugin", "update", jar.toString(), "--canary");
    }

    /** Returns the lock of a run with these options. */
    private String lockOf(String... options) {
        List<String> command = new ArrayList<>(List.of("run", "--scenario", "well.dsl", "--json"));
        command.addAll(List.of("--isolation", FiveCommandsTest.level()));
        command.addAll(List.of(options));
        Runi.Result run = runi.run(command.toArray(String[]::new)).exits(0);
        return runi.run("runs", "show", run.json().path("run").asText()).exits(0).out();
    }

    private String installed() {
        return runi.run("plugin", "list").exits(0).out();
    }

    @Test
    void promotesWhatMakesTheSameAndRefusesWhatDoesNot() throws IOException {
        Path first = TestPluginCompiler.connector(temporary, "well", "1.0.0", "");
        runi.run("plugin", "install", first.toString()).exits(0);
        assertThat(update("1.0.1", "").exits(3).err()).startsWith("RNK-CLI-025: no run completed");
        runi.run("run", "--scenario", "well.dsl", "--isolation", FiveCommandsTest.level()).exits(0);

        assertThat(update("1.1.0", "").exits(0).out())
                .contains("same ", "1.0.0 vs. 1.1.0", "Now installed: acme.well 1.1.0");

        assertThat(lockOf("--plugin", first.toString())).contains("acme.well 1.0.0 ");
        assertThat(lockOf()).contains("acme.well 1.1.0 ");
        String[] scenario = {"--scenario", "Copy lines"};
        runi.run("plugin", "pin", first.toString(), scenario[0], scenario[1]).exits(0);
        assertThat(lockOf()).contains("acme.well 1.0.0 ");
        runi.run("plugin", "unpin", "well", scenario[0], scenario[1]).exits(0);

        assertThat(update("2.0.0", "cut = 1;").exits(1).out())
                .contains("2 rows expected, 2 produced")
                .contains("- {\"text\":\"one\"}", "+ {\"text\":\"on\"}")
                .contains("Still installed: acme.well 1.1.0");
        assertThat(installed()).containsPattern("acme.well +1.1.0 +installed");

        Runi.Result broken = update("3.0.0", "throw new IllegalStateException();");
        assertThat(broken.exit()).as(broken.err()).isNotZero();
        assertThat(broken.out()).contains("Still installed: acme.well 1.1.0");
        assertThat(runi.folder().resolve("out/well.json"))
                .hasContent(
                        """
                        {"text":"one"}
                        {"text":"two"}\
                        """);
    }
}
