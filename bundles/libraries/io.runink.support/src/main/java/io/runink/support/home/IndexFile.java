package io.runink.support.home;

import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Stores an index that can be rebuilt from other files. The first line is a checksum, so an index
 * counts as missing after a power failure has truncated it, or an erasure has masked a word in it.
 * The content must be text, in which an erasure can find such words.
 */
public record IndexFile(Path path) {

    /** The subdirectory that has the indexes of a kind of files. Each node has its own. */
    public static final String DIRECTORY = ".index";

    /** Returns the content; empty if the file is missing, unreadable or changed. */
    public Optional<byte[]> read() {
        try (InputStream in = new FileInputStream(path.toFile())) {
            byte[] header = in.readNBytes(header(new byte[0]).length);
            return Optional.of(in.readAllBytes()).filter(it -> Arrays.equals(header, header(it)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Replaces the content. The caller must not read or write the file concurrently. */
    public void write(byte[] content) throws IOException {
        Files.createDirectories(path.resolveSibling(""));
        // An erasure may have the old file open, and must not write to the new one.
        Files.deleteIfExists(path);
        try (OutputStream out = new FileOutputStream(path.toFile())) {
            out.write(header(content));
            out.write(content);
        }
    }

    private static byte[] header(byte[] content) {
        CRC32C checksum = new CRC32C();
        checksum.update(content);
        return "\"%08x\"\n".formatted(checksum.getValue()).getBytes(StandardCharsets.US_ASCII);
    }
}
