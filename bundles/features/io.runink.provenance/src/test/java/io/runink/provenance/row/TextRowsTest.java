package io.runink.provenance.row;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TextRowsTest {

    @TempDir Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("rows"), text);
    }

    @Test
    void aCsvRowSpansQuotedLineBreaks() throws IOException {
        Path file = file("id,note\r\n1,\"a \"\"b\"\"\nc\r\nd\"\r\n2,\"\"\r\n");

        long[] rows = {0, 1, 1, 1, 2, -1, -1};
        for (int line = 1; line <= rows.length; line++) {
            assertThat(TextRows.row(file, true, line))
                    .as("line %s", line)
                    .isEqualTo(rows[line - 1]);
        }
    }

    @Test
    void aRowMapsToItsFirstLine() throws IOException {
        Path file = file("id\n\"a\nb\"\nc\n");

        assertThat(TextRows.line(file, true, 1)).isEqualTo(2);
        assertThat(TextRows.line(file, true, 2)).isEqualTo(4);
        assertThat(TextRows.line(file, true, 3)).isEqualTo(-1);
        assertThat(TextRows.line(file, false, 2)).isEqualTo(3);
    }

    @Test
    void severalRowsAreFoundInOnePass() throws IOException {
        Path file = file("id\n\"a\nb\"\nc\n");

        assertThat(TextRows.lines(file, true, Set.of(0L, 1L, 2L, 9L)))
                .isEqualTo(Map.of(0L, 1L, 1L, 2L, 2L, 4L));
        assertThat(TextRows.rows(file, true, Set.of(2L, 3L, 4L, 9L)))
                .isEqualTo(Map.of(2L, 1L, 3L, 1L, 4L, 2L));
    }

    @Test
    void otherFormatsHaveOneRowPerLine() throws IOException {
        Path file = file("{\"a\":\"\\\"\"}\n{}\n".repeat(50_000));

        assertThat(TextRows.row(file, false, 1)).isZero();
        assertThat(TextRows.row(file, false, 100_000)).isEqualTo(99_999);
        assertThat(TextRows.row(file, false, 100_001)).isEqualTo(-1);
    }

    @Test
    void anEmptyFileHasNoRows() throws IOException {
        assertThat(TextRows.row(file(""), true, 1)).isEqualTo(-1);
    }
}
