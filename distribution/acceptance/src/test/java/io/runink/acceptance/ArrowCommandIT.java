package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a Python step that exchanges Arrow data in its own sandbox. */
final class ArrowCommandIT {

    /** Implements Arrow in plain Python; keeps IDs not divisible by 3, and marks words. */
    private static final Path SCRIPT =
            Path.of(Objects.requireNonNull(System.getProperty("runink.checkout")))
                    .resolve("bundles/execution/io.runink.slice/src/test/resources/io/runink/slice")
                    .resolve("arrow_command.py");

    private static final String CONTRACT =
            """
            import io.runink.api.*;
            import java.math.BigDecimal;
            import java.time.Instant;

            @Contract(id = "word", version = "1.0.0", owner = "desk")
            record Word(
                    @Required long id,
                    String word,
                    @Decimal(precision = 38, scale = 2) BigDecimal worth,
                    Instant at) {}
            """;

    private static final String SCENARIO =
            """
            @contract("Word.java")
            @herd("words")
            Scenario: Mark words
              @source("json://words.json", contract="Word")
              @step("command", run=["python3", "scripts/mark.py"], contract="Word")
              @sink("json://out/words.json", contract="Word")
            """;

    @TempDir Path temporary;

    @Test
    void rowsGoThroughAProgramInAnotherLanguage() throws IOException {
        Runi runi = SharedServer.in(Files.createDirectories(temporary.resolve("workspace")));
        Path folder = runi.folder();
        Files.copy(SCRIPT, Files.createDirectories(folder.resolve("scripts")).resolve("mark.py"));

        Files.writeString(folder.resolve("Word.java"), CONTRACT);
        Files.writeString(folder.resolve("words.dsl"), SCENARIO);
        Files.writeString(
                folder.resolve("words.json"),
                """
                {"id":1,"word":"één","worth":"999999999999999999999999999999999999.99"}
                {"id":2,"at":"2026-02-28T23:59:59.999999Z"}
                {"id":3,"word":"three"}
                """);
        TestHerd.named("words", runi).grant("commands", "python3").apply();
        String level = FiveCommandsTest.level();
        JsonNode report =
                runi.run("run", "--scenario", "words.dsl", "--isolation", level, "--json")
                        .exits(0)
                        .json();
        assertThat(report.at("/rows/read").asLong()).isEqualTo(3);
        assertThat(Files.readString(folder.resolve("out/words.json")))
                .isEqualTo(
                        """
                        {"id":1,"word":"één✓","worth":999999999999999999999999999999999999.99}
                        {"id":2,"at":"2026-02-28T23:59:59.999999Z"}
                        """);

        // Only the compiled version of the script may run.
        runi.run("compile", "--scenario", "words.dsl", "--out", "words.jar").exits(0);
        Files.writeString(folder.resolve("scripts/mark.py"), "print()");
        assertThat(runi.run("run", "--dag", "words.jar", "--json").exits(3).codes())
                .containsExactly("RNK-AGENT-013");
    }
}
