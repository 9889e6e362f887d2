package io.runink.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class Sha256Test {

    @Test
    void stringsAndFilesHaveTheStandardDigest(@TempDir Path directory) throws IOException {
        assertThat(Sha256.hex("abc"))
                .isEqualTo("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
        String text = "é".repeat(100_000);
        assertThat(Sha256.hex(Files.writeString(directory.resolve("file"), text)))
                .isEqualTo(Sha256.hex(text));
    }
}
