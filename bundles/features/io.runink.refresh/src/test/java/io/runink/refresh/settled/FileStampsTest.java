package io.runink.refresh.settled;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileStampsTest {
    private static final int FILES = 8;

    @TempDir Path root;

    private int lookups;

    private Path file(int number) {
        lookups++;
        return root.resolve("current/in/" + number + ".csv");
    }

    private List<Optional<FileStamps.Stamp>> read(FileStamps stamps) {
        stamps.begin();
        FileStamps.Sequence files = stamps.sequence("in", this::file);
        return IntStream.range(0, FILES).mapToObj(it -> Optional.ofNullable(files.of(it))).toList();
    }

    @Test
    void keptStampsEqualNewOnesDirectlyAfterEachChange() throws IOException {
        Random random = new Random(1);
        Files.createDirectories(root.resolve("current/in"));
        try (FileStamps kept = new FileStamps(0);
                FileStamps direct = new FileStamps(Integer.MAX_VALUE)) {
            for (int step = 0; step < 300; step++) {
                int kind = random.nextInt(12);
                change(kind, file(random.nextInt(FILES)), root.resolve("other" + step));
                assertThat(read(kept)).as("step %d, kind %d", step, kind).isEqualTo(read(direct));
            }
        }
    }

    @Test
    void unchangedFilesAreReadAgainOnlyIfThereAreFew() throws IOException {
        Files.createDirectories(root.resolve("current/in"));
        Files.writeString(file(0), "x");
        for (int unwatchedMax : List.of(FILES - 1, FILES)) {
            try (FileStamps stamps = new FileStamps(unwatchedMax)) {
                assertThat(read(stamps)).isEqualTo(read(stamps));
                lookups = 0;
                assertThat(read(stamps)).hasSize(FILES);
                assertThat(lookups).isEqualTo(unwatchedMax < FILES ? 0 : FILES);
            }
        }
    }

    @Test
    void filesBeyondTheLimitOfWatchesAreAlwaysRead() throws IOException {
        int count = FileStamps.WATCHES_MAX + FILES;
        for (int i = 0; i < count; i++) {
            Files.createDirectory(root.resolve("day" + i));
        }
        try (FileStamps stamps = new FileStamps(0)) {
            for (int round = 0; round < 3; round++) {
                lookups = 0;
                stamps.begin();
                FileStamps.Sequence files =
                        stamps.sequence(
                                "in",
                                it -> {
                                    lookups++;
                                    return root.resolve("day" + it + "/rows.csv");
                                });
                IntStream.range(0, count).forEach(files::of);
            }
            assertThat(lookups).isEqualTo(FILES);
        }
    }

    private void change(int kind, Path file, Path other) throws IOException {
        Path directory = root.resolve("current/in");
        switch (kind) {
            case 0 -> Files.deleteIfExists(file);
            case 1 ->
                    Files.move(
                            Files.writeString(other, "moved"),
                            file,
                            StandardCopyOption.ATOMIC_MOVE);
            case 2 -> {
                Files.deleteIfExists(file);
                Files.createSymbolicLink(file, Files.writeString(other, "target"));
            }
            case 3 -> {
                Files.move(root.resolve("current"), other);
                Files.createDirectories(directory);
            }
            case 4 -> {
                // More events than a watch retains.
                for (int i = 0; i < 300; i++) {
                    Files.delete(Files.createFile(directory.resolve("burst")));
                }
                Files.writeString(file, other.toString());
            }
            case 5 -> {
                Files.deleteIfExists(file);
                Files.createLink(file, Files.writeString(other, "shared"));
            }
            default ->
                    Files.writeString(
                            file, "x", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }
}
