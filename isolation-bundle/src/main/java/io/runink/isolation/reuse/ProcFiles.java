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

    static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    /** Returns the value of the line {@code KEY: VALUE}, or an empty string. */
    static String value(String text, String key) {
        String lines = "\n" + text + "\n";
        int at = lines.indexOf("\n" + key + ":");
        return at < 0
                ? ""
                : lines.substring(at + key.length() + 2, lines.indexOf('\n', at + 1)).strip();
    }

    /** Returns the lines of a file. Only a line feed ends a line, as in the kernel's output. */
    static List<String> lines(Path file) throws IOException {
        String text = text(file);
        return text.isEmpty() ? List.of() : List.of(text.split("\n"));
    }
}
