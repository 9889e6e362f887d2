package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the language reference matches the grammar and the plugins' declarations. */
final class ReferenceTest {

    @TempDir Path root;

    @Test
    void theReferenceIsWhatTheDistributionSays() throws IOException {
        Runi runi = SharedServer.in(Files.createDirectory(root.resolve("empty")));
        String says = runi.run("reference").exits(0).out();
        Path file = Path.of("../../docs/reference/language.md");
        if (Boolean.getBoolean("reference.update")) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, says);
        }
        assertThat(says)
                .as("write it anew with -Dreference.update=true")
                .isEqualTo(Files.readString(file));
    }
}
