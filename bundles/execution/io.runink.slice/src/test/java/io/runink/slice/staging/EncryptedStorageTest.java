package io.runink.slice.staging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.spi.storage.StagedFile;
import io.runink.spi.storage.Storage;
import io.runink.spi.storage.StoredFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests the encryption of files in a staging bucket. */
final class EncryptedStorageTest {

    private static final byte[] ROWS = "user@example.org\n".repeat(300).getBytes(UTF_8);

    private final Map<String, ByteArrayOutputStream> objects = new HashMap<>();

    private final class MemoryStorage implements Storage {
        @Override
        public void list(String prefix, Consumer<StoredFile> found) {
            objects.forEach(
                    (name, it) -> found.accept(new StoredFile(name, it.size(), Instant.EPOCH, "")));
        }

        @Override
        public byte[] read(StoredFile file, long from, int length) {
            return Arrays.copyOfRange(
                    object(file.name()).toByteArray(), (int) from, (int) from + length);
        }

        @Override
        public StagedFile create(String name) {
            return new StagedFile() {
                @Override
                public void write(int value) {
                    object(name).write(value);
                }

                @Override
                public String prepare() {
                    return "";
                }
            };
        }

        @Override
        public void close() {}
    }

    private ByteArrayOutputStream object(String name) {
        return objects.computeIfAbsent(name, _ -> new ByteArrayOutputStream());
    }

    private Staging staging(int seed) {
        byte[] key = new byte[32];
        key[0] = (byte) seed;
        return new BucketStaging(new EncryptedStorage(new MemoryStorage(), key));
    }

    private Path write(String name) throws IOException {
        Path file = Path.of("/lake", name);
        try (OutputStream output = staging(1).create(file)) {
            output.write(ROWS[0]);
            output.write(ROWS, 1, ROWS.length - 1);
        }
        return file;
    }

    @Test
    void aFileIsReadFromAnyOffset() throws IOException {
        Path file = write("a");
        for (int from : List.of(0, 1, 15, 16, 17, 1025, ROWS.length - 1, ROWS.length)) {
            try (InputStream input = staging(1).open(file)) {
                input.skipNBytes(from);
                assertThat(input.readAllBytes())
                        .isEqualTo(Arrays.copyOfRange(ROWS, from, ROWS.length));
            }
        }
    }

    @Test
    void storedBytesDependOnTheKeyAndTheName() throws IOException {
        Path file = write("a");
        write("b");

        assertThat(object("lake/a").toString(UTF_8))
                .doesNotContain("example")
                .isNotEqualTo(object("lake/b").toString(UTF_8));
        assertThat(staging(2).read(file, 0, ROWS.length)).isNotEqualTo(ROWS);
    }

    @Test
    void aTaskCannotNameAFileOfAnotherRun() {
        for (String name : List.of("/lake/other/a", "/lake/run/..", "/lake/run/../other/a")) {
            assertThatThrownBy(() -> staging(1).within(Path.of("/lake/run"), name))
                    .hasMessageContaining("does not belong to this run");
        }
    }
}
