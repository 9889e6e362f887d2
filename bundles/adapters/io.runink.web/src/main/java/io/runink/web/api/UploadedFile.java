package io.runink.web.api;

import io.runink.api.command.FileAccess;
import io.runink.service.InputFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** An uploaded file. It is received when it is first needed, and deleted on close. */
final class UploadedFile implements AutoCloseable {

    /** Writes the upload to a new file. */
    interface Content {
        void save(Path file) throws IOException;
    }

    private final Path parent;
    private final String name;
    private final Content content;
    private @Nullable Path file;

    /**
     * Creates an upload that has not been received yet.
     *
     * @param parent the directory in which it gets a separate subdirectory
     * @param name the name by which the request refers to it
     */
    UploadedFile(Path parent, String name, Content content) {
        this.parent = parent;
        this.name = name;
        this.content = content;
    }

    /** Returns access to this file and no other. */
    FileAccess access() {
        return FileAccess.upload(name, this::received);
    }

    InputFile input() {
        return new InputFile(name, this::received);
    }

    private Path received() {
        if (file != null) {
            return file;
        }
        try {
            Path target = Files.createTempDirectory(parent, "sent-").resolve(name);
            try {
                content.save(target);
            } catch (IOException | RuntimeException e) {
                delete(target);
                throw e;
            }
            file = target;
            return target;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to the home directory", e);
        }
    }

    private static void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
        Files.deleteIfExists(file.resolveSibling(""));
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to the home directory", e);
        }
    }
}
