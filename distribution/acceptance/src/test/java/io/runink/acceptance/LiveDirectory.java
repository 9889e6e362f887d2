package io.runink.acceptance;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads a folder in which a running server may delete files at any time. */
final class LiveDirectory {

    private LiveDirectory() {}

    /** Returns the folder and everything in it. Symbolic links are not followed. */
    static List<Path> entries(Path folder) throws IOException {
        List<Path> entries = new ArrayList<>(List.of(folder));
        if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> children = Files.list(folder)) {
                for (Path child : children.toList()) {
                    entries.addAll(entries(child));
                }
            } catch (NoSuchFileException e) {
                return List.of();
            }
        }
        return List.copyOf(entries);
    }

    /** Returns the regular files whose content matches. */
    static List<Path> matching(Path folder, Predicate<byte[]> content) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path file : entries(folder)) {
            try {
                if (Files.isRegularFile(file) && content.test(Files.readAllBytes(file))) {
                    found.add(file);
                }
            } catch (NoSuchFileException e) {
                // Deleted since it was listed.
            }
        }
        return found;
    }

    /** Returns the regular files that contain an ASCII string. */
    static List<Path> containing(Path folder, String text) throws IOException {
        return matching(folder, it -> new String(it, StandardCharsets.ISO_8859_1).contains(text));
    }
}
