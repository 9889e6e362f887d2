package io.runink.observe;

import io.runink.api.error.PlainText;
import io.runink.json.Json;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON Lines file that rotates by size: {@code runink.jsonl}, then {@code runink.1.jsonl} to
 * {@code runink.4.jsonl}, oldest last. Lines are written whole but are not synced to disk.
 */
final class RotatingLogFile implements AutoCloseable {

    /** Number of rotated files to retain. */
    static final int KEPT = 4;

    private final Path folder;
    private final long bytesMax;

    /** Not a channel, which an interrupt of one logging thread would close for all threads. */
    private @Nullable FileOutputStream stream;

    private boolean failed;

    /**
     * Creates a log in a directory, which is created when the first line is written.
     *
     * @param bytesMax the maximum size of one file
     */
    RotatingLogFile(Path folder, long bytesMax) {
        this.folder = folder;
        this.bytesMax = bytesMax;
    }

    /** Writes one line. A failure is reported on standard error, once. */
    synchronized void write(Map<String, Object> line) {
        // Logs are read in terminals, and JSON does not escape all terminal control characters.
        byte[] bytes = (PlainText.line(Json.text(line)) + "\n").getBytes(StandardCharsets.UTF_8);
        try {
            open(bytes.length).write(bytes);
            failed = false;
        } catch (IOException e) {
            // The next write reopens the file.
            close();
            if (!failed) {
                failed = true;
                System.err.println(
                        ObserveError.LOG_NOT_WRITTEN
                                .problem(
                                        "log '"
                                                + file(0)
                                                + "' cannot be written: "
                                                + e.getMessage(),
                                        "check that the directory is writable and the disk has"
                                                + " free space")
                                .text());
            }
        }
    }

    private FileOutputStream open(int more) throws IOException {
        long size = file(0).toFile().length();
        if (size > 0 && size + more > bytesMax) {
            close();
            rotate();
        }
        FileOutputStream now = stream;
        if (now == null) {
            Files.createDirectories(folder);
            now = new FileOutputStream(file(0).toFile(), true);
            stream = now;
        }
        return now;
    }

    private void rotate() throws IOException {
        for (int age = KEPT - 1; age >= 0; age--) {
            if (Files.exists(file(age))) {
                Files.move(file(age), file(age + 1), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private Path file(int age) {
        return folder.resolve(age == 0 ? "runink.jsonl" : "runink." + age + ".jsonl");
    }

    @Override
    public synchronized void close() {
        FileOutputStream now = stream;
        stream = null;
        if (now != null) {
            try {
                now.close();
            } catch (IOException e) {
                // No data remains to be written.
            }
        }
    }
}
