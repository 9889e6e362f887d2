package io.runink.slice.digest;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.run.RunReport;
import io.runink.slice.source.SourceFiles;
import io.runink.support.Sha256;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DigestedFilesTest {

    @TempDir Path folder;

    private static DigestedFiles digested(List<Path> files) {
        Deque<Path> left = new ArrayDeque<>(files);
        return new DigestedFiles(
                "rows",
                () -> {
                    Path next = left.poll();
                    return next == null
                            ? Optional.empty()
                            : Optional.of(
                                    new SourceFiles.Opened(
                                            "csv://" + next, new FileInputStream(next.toFile())));
                });
    }

    private static String sha256(byte[] bytes) {
        return HexFormat.of().formatHex(Sha256.create().digest(bytes));
    }

    @Test
    void theBytesOfAFileAreDigestedHoweverItIsRead() throws IOException {
        byte[] random = new byte[700_000];
        new Random(1).nextBytes(random);
        Path small = Files.writeString(folder.resolve("small"), "a,b\n");
        Path whole = Files.write(folder.resolve("whole"), random);
        Path begun = folder.resolve("begun");
        // Larger than the distance that a digest reads ahead of its reader.
        try (RandomAccessFile sparse = new RandomAccessFile(begun.toFile(), "rw")) {
            sparse.setLength(70L << 20);
        }
        DigestedFiles files = digested(List.of(small, whole, begun));
        try (var input = files.next().orElseThrow().input()) {
            assertThat(input.readAllBytes()).hasSize(4);
        }
        try (var input = files.next().orElseThrow().input()) {
            assertThat(input.readAllBytes()).isEqualTo(random);
        }
        try (var input = files.next().orElseThrow().input()) {
            assertThat(input.read()).isZero();
        }
        assertThat(files.next()).isEmpty();
        assertThat(files.input().files())
                .containsExactly(
                        new RunReport.InputFile(
                                small.toString(),
                                4,
                                sha256("a,b\n".getBytes(StandardCharsets.UTF_8))),
                        new RunReport.InputFile(whole.toString(), random.length, sha256(random)),
                        new RunReport.InputFile(
                                begun.toString(), 70L << 20, sha256(Files.readAllBytes(begun))));
    }

    @Test
    void whatIsNotListedIsInTheDigestOfAll() throws IOException {
        List<Path> paths = new ArrayList<>();
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < RunReport.Input.FILES_MAX + 3; i++) {
            Path file = Files.writeString(folder.resolve("f" + i), "row " + i);
            paths.add(file);
            byte[] bytes = Files.readAllBytes(file);
            lines.append(sha256(bytes)).append("  ").append(file).append('\n');
        }
        DigestedFiles files = digested(paths);
        for (Path _ : paths) {
            files.next().orElseThrow().input().close();
        }
        RunReport.Input input = files.input();
        assertThat(input.files()).hasSize(RunReport.Input.FILES_MAX);
        assertThat(input.more()).isEqualTo(3);
        assertThat(input.sha256())
                .isEqualTo(sha256(lines.toString().getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aFileThatIsNotReadIsNotListed() throws IOException {
        DigestedFiles files =
                digested(List.of(Files.writeString(folder.resolve("a"), "1"), folder.resolve("b")));
        files.next().orElseThrow().input().close();
        assertThat(files.input().files()).hasSize(1);
        assertThat(digested(List.of()).input())
                .satisfies(none -> {
                    assertThat(none.files()).isEmpty();
                    assertThat(none.sha256()).isEmpty();
                });
    }
}
