package io.runink.agent.grant;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.error.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InputChangeDetectorTest {

    @TempDir Path folder;

    /** A reader with the file open finishes the old one; engine tasks would open the new one. */
    @Test
    void aFileThatIsReplacedHasChangedForThoseWhoOpenItByItsName() throws IOException {
        Path file = Files.writeString(folder.resolve("a.csv"), "id\n1\n");
        InputChangeDetector slice = new InputChangeDetector();
        InputChangeDetector engine = new InputChangeDetector();
        assertThat(slice.record("s", file, false)).isEqualTo(5);
        engine.record("s", file, true);
        assertThat(engine.changed()).isEmpty();

        Path other = Files.writeString(folder.resolve("new"), "id\n1\n2\n");
        Files.move(other, file, StandardCopyOption.REPLACE_EXISTING);

        assertThat(slice.changed()).isEmpty();
        assertThat(engine.changed()).extracting(Problem::code).containsExactly("RNK-AGENT-021");
    }
}
