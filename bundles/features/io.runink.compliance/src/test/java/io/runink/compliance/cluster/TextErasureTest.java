package io.runink.compliance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.compliance.file.PersonalValues;
import io.runink.support.Sha256;
import io.runink.support.home.FileKind;
import io.runink.support.home.IndexFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TextErasureTest {
    private static final String TEXT = "[\"C-10001\",\"C-10002\"]";

    @TempDir Path home;

    private Path index(FileKind kind) throws IOException {
        Path directory = Files.createDirectories(kind.in(home).resolve(IndexFile.DIRECTORY));
        return Files.writeString(directory.resolve("202701"), TEXT);
    }

    @Test
    void indexesLoseOnlyThePersonAndLinksAreNotFollowed() throws IOException {
        Path history = index(FileKind.HISTORY);
        Path lineage = index(FileKind.LINEAGE);
        Path other = Files.writeString(home.resolve("other"), TEXT);
        Files.createSymbolicLink(history.resolveSibling("link"), other);
        byte[] digest = Sha256.create().digest("saltC-10001".getBytes(StandardCharsets.UTF_8));
        PersonalValues values =
                new PersonalValues("salt", Map.of(HexFormat.of().formatHex(digest, 0, 16), "id"));

        TextErasure.eraseIndexes(home, new OutputErasure.Request(values, Set.of()));

        assertThat(history).hasContent(TEXT.replace("C-10001", "*******"));
        assertThat(lineage).hasSameTextualContentAs(history);
        assertThat(other).hasContent(TEXT);
    }
}
