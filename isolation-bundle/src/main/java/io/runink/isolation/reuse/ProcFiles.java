package io.runink.isolation.reuse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads {@code /proc}. An unreadable file is an error, so that it never looks empty. */
final class ProcFiles {

    private ProcFiles() {}

    /** Returns the names in a directory. */
    static List<String> names(Path directory) throws IOException {
        String[] names = directory.toFile().list();
        if (names == null) {
            throw new IOException("'" + directory + "' cannot be listed");
        }
        return List.of(names);
    }

    /** Returns the lines of a file. Only a line feed ends a line, as in the kernel's output. */
    static List<String> lines(Path file) throws IOException {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        return text.isEmpty() ? List.of() : List.of(text.split("\n"));
    }
}
