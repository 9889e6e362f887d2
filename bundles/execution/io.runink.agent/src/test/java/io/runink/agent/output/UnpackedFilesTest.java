package io.runink.agent.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.agent.error.AgentError;
import io.runink.api.run.RunRecord;
import io.runink.api.slice.PackedFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UnpackedFilesTest {

    @TempDir private Path folder;

    private List<RunRecord.Publication> unpack(ByteArrayOutputStream packed) throws IOException {
        Path target = folder.resolve("r1.csv");
        Path staged = StagedFiles.staged(target, "r1");
        Files.deleteIfExists(staged);
        Files.write(staged, packed.toByteArray());
        return UnpackedFiles.of(staged, target, "");
    }

    private static void add(ByteArrayOutputStream packed, int file, String text)
            throws IOException {
        PackedFiles.add(packed, file, text.getBytes(UTF_8), text.length());
    }

    @Test
    void filesThatTookTurnsAppearInTheirFoldersAtOnce() throws Exception {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        PackedFiles.begin(packed, 1, "day=1/region=a%20b/");
        add(packed, 1, "one ");
        PackedFiles.begin(packed, 2, "day=2/region=/");
        add(packed, 2, "two");
        add(packed, 1, "more");
        PackedFiles.begin(packed, 3, "day=2/region=/");
        List<RunRecord.Publication> files = unpack(packed);

        assertThat(folder.resolve("day=1")).doesNotExist();
        StagedFiles.publish(files);
        StagedFiles.publish(files);
        assertThat(folder.resolve("day=1/region=a%20b/r1.csv")).hasContent("one more");
        assertThat(folder.resolve("day=2/region=/r1.csv")).hasContent("two");
        assertThat(folder.resolve("day=2/region=/r1-2.csv")).isEmptyFile();
        try (var left = Files.list(folder)) {
            assertThat(left).hasSize(2);
        }
    }

    @Test
    void aRunThatFailsLeavesNone() throws Exception {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        PackedFiles.begin(packed, 1, "day=1/");
        unpack(packed);
        List<Path> staged = StagedFiles.staged(List.of("csv://" + folder + "/r1.csv"), "r1");
        assertThat(StagedFiles.discard(staged)).isEmpty();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void noSliceWritesBesideTheFolder() throws Exception {
        for (String name : List.of("../", "a=1/../../", "/etc/a=1/", "day=1", ".hidden/")) {
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            PackedFiles.begin(packed, 1, name);
            assertThatThrownBy(() -> unpack(packed)).hasMessageContaining(AgentError.OUTPUT.code());
        }
        ByteArrayOutputStream cut = new ByteArrayOutputStream();
        cut.write(new byte[5]);
        assertThatThrownBy(() -> unpack(cut)).hasMessageContaining(AgentError.OUTPUT.code());
    }
}
